import type { Alarms } from "../../status/alarms.js";

/** Fabric alarms. Source: Huawei BCS guide, table 2-9 and chapters 3.1.1.2.5 and 3.1.1.4.2. */
export const fabricAlarms = {
  "orderer-unreachable": {
    cause: "the orderers are down, or a firewall or policy blocks them; the peer receives no new blocks",
    action:
      "start the orderers or restore connectivity; if their disks are lost, do not restore a backup, which can fork the chain, but follow docs/guides/recover-quorum.md; after a long outage, ./consortium restart PEER reconnects at once",
  },
  "state-database": {
    cause: "its CouchDB is down, or the files of its state database are damaged",
    action:
      "./consortium restart 'couchdb-PEER'; if it is damaged, ./consortium restart PEER --rebuild-state",
  },
  "ledger-behind": {
    cause:
      "it is catching up, or receives no blocks from the orderers; peers do not get blocks through gossip",
    action: "check again; if its height does not increase, ./consortium restart SERVICE",
  },
} as const satisfies Alarms;
