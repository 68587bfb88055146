import type { Alarms } from "../../status/alarms.js";

/** The alarms of Fabric. Source: BCS guide, table 2-9 and chapters 3.1.1.2.5 and 3.1.1.4.2. */
export const fabricAlarms = {
  "orderer-unreachable": {
    cause: "the orderers are down, or a firewall or policy is in the way; the peer gets no new blocks",
    action:
      "start the orderers or restore connectivity; if their disks are lost, restore no backup, which can fork the chain, and follow docs/guides/recover-quorum.md; after a long outage, ./consortium restart PEER reconnects at once",
  },
  "state-database": {
    cause: "its CouchDB is down, or the files of its state database are damaged",
    action:
      "./consortium restart 'couchdb-PEER'; if it is damaged, ./consortium restart PEER --rebuild-state",
  },
  "ledger-behind": {
    cause: "it is catching up, or gets no blocks from the orderers; no peer depends on gossip for them",
    action: "ask again; if its height does not rise, ./consortium restart SERVICE",
  },
} as const satisfies Alarms;
