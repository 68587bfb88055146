import type { Alarms } from "../../status/alarms.js";

/** Fabric alarms. Source: Huawei BCS guide, table 2-9 and chapters 3.1.1.2.5 and 3.1.1.4.2. */
export const fabricAlarms = {
  "orderer-unreachable": {
    cause: "the orderers are down, or a firewall or policy blocks them; the peer receives no new blocks",
    action:
      "start the orderers or restore connectivity. If their disks are lost, follow docs/guides/recover-quorum.md. Do not restore a backup, because that can fork the chain. After a long outage, run ./consortium restart PEER to reconnect immediately",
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
