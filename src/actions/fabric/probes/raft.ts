import {
  type ConsenterView,
  type RaftResponse,
  raftRules,
} from "../../../topology/fabric/health/quorums/raft.js";
import { tlsCertificate } from "../../gates/client-port.js";
import type { QuorumProbe } from "../../gates/observe-members.js";
import { byLabel, queryFabricNode, unreachableResponse } from "./ledger.js";

/** Parses an orderer's metrics and returns its view of each channel in which it is currently a consenter. */
export function readConsents(metrics: string): Record<string, ConsenterView> {
  const of = (name: string) => byLabel(metrics, `consensus_etcdraft_${name}`, "channel");
  const leads = of("is_leader");
  const active = of("active_nodes");
  const sizes = of("cluster_size");
  // This counter is reset when the orderer starts, and is absent until the first leader change.
  const leaders = of("leader_changes");
  // A removed consenter keeps its Raft metrics until it restarts. Relation 1 is a consenter, and higher ones only follow.
  const relations = byLabel(metrics, "participation_consensus_relation", "channel");
  const isRemoved = (channel: string) => (relations[channel] ?? 0) > 1 && !active[channel];
  return Object.fromEntries(
    Object.entries(sizes)
      .filter(([channel, size]) => size > 0 && !isRemoved(channel))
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
export const raftProbe: QuorumProbe<RaftResponse> = {
  rules: raftRules,
  silent: unreachableResponse,
  query: (service, member) =>
    queryFabricNode(service, member, (metrics) => ({ consents: readConsents(metrics) })),
  certificate: tlsCertificate,
};
