import type { RaftOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { Rule } from "../../../../rules/rule.js";

/** The heartbeat interval is shorter than the election timeout. */
export const raftTicks: Rule<RaftOrderingSettings> = {
  id: "raft-ticks",
  severity: "error",
  holds: "the election timeout must be longer than the heartbeat interval",
  source:
    "Fabric: orderer/consensus/etcdraft rejects electionTick <= heartbeatTick; raft_configuration.md recommends a ratio of 10",
  check({ options: { electionTick, heartbeatTick } }, at) {
    if (electionTick > heartbeatTick) return [];
    return [
      at(["options", "electionTick"], {
        message: "a new leader would be elected before the current one sends a heartbeat",
        found: `${electionTick}, with heartbeatTick ${heartbeatTick}`,
        allowed: `more than ${heartbeatTick}`,
        remedy: `set electionTick: ${heartbeatTick * 10}`,
      }),
    ];
  },
};
