import type { ReachedService } from "../../hosts/reach.js";
import {
  type ConsenterView,
  type RaftAnswer,
  raftRules,
} from "../../topology/fabric/ordering/raft/quorum-rules.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import { tlsExpiry } from "../gates/client-port.js";
import type { GateMember } from "../specs.js";
import { askNode, byLabel, readHeights, silent } from "./ledger.js";

/** Queries a Raft orderer for its heights and the channels in which it is a consenter. Never throws. */
export function askConsenter(service: ReachedService, member: GateMember): Promise<OwnAnswer<RaftAnswer>> {
  return askNode(service, member, async (metrics) => ({
    heights: readHeights(metrics),
    consents: readConsents(metrics),
  }));
}

/** Parses an orderer's metrics for the channels in which it is a consenter. Omits channels that it has left. */
export function readConsents(metrics: string): Record<string, ConsenterView> {
  const of = (name: string) => byLabel(metrics, `consensus_etcdraft_${name}`, "channel");
  const [leads, active, sizes] = [of("is_leader"), of("active_nodes"), of("cluster_size")];
  // Reset at each start, and absent until the first leader change.
  const leaders = of("leader_changes");
  return Object.fromEntries(
    Object.entries(sizes)
      .filter(([, size]) => size > 0)
      .map(([channel, size]) => [
        channel,
        {
          leads: leads[channel] === 1,
          hasSeenLeader: (leaders[channel] ?? 0) > 0,
          active: active[channel] ?? 0,
          size,
        },
      ]),
  );
}

/** Probes Raft orderers through their operations endpoint. */
export const raftAsker: QuorumAsker<RaftAnswer> = {
  rules: raftRules,
  silent,
  ask: askConsenter,
  expiry: tlsExpiry,
};
