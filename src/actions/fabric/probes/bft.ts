import { type BftResponse, type BftView, bftRules } from "../../../topology/fabric/health/quorums/bft.js";
import { tlsCertificate } from "../../gates/client-port.js";
import type { QuorumProbe } from "../../gates/observe-members.js";
import { byLabel, queryFabricNode, unreachableResponse } from "./ledger.js";

/**
 * Parses an orderer's metrics and returns its view of each channel in which it is a consenter. The `consensus_BFT`
 * metrics report the leader at the time of the last block, and the `consensus_smartbft` metrics the current leader.
 */
function readBftConsents(metrics: string): Record<string, BftView> {
  const of = (name: string) => byLabel(metrics, `consensus_${name}`, "channel");
  const sizes = of("BFT_cluster_size");
  const led = of("BFT_is_leader");
  const lastLeader = of("BFT_leader_id");
  const views = of("smartbft_view_number");
  const leaders = of("smartbft_view_leader_id");
  const current = of("smartbft_viewchange_current_view");
  const next = of("smartbft_viewchange_next_view");
  return Object.fromEntries(
    Object.entries(sizes)
      .filter(([, size]) => size > 0)
      .map(([channel]) => [
        channel,
        {
          leads: led[channel] === 1 && lastLeader[channel] === leaders[channel],
          view: views[channel] ?? 0,
          requestsViewChange: (next[channel] ?? 0) > (current[channel] ?? 0),
        },
      ]),
  );
}

/** Probes BFT orderers through their operations endpoint. */
export const bftProbe: QuorumProbe<BftResponse> = {
  rules: bftRules,
  silent: unreachableResponse,
  query: (service, member) =>
    queryFabricNode(service, member, (metrics) => ({ consents: readBftConsents(metrics) })),
  certificate: tlsCertificate,
};
