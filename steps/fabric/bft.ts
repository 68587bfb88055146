import type { ReachedService } from "../../hosts/reach.js";
import { type BftAnswer, type BftView, bftRules } from "../../topology/fabric/ordering/bft/quorum-rules.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import { tlsExpiry } from "../gates/client-port.js";
import type { GateMember } from "../specs.js";
import { askNode, byLabel, readHeights, silent } from "./ledger.js";

/** Queries a BFT orderer for its heights and the channels in which it is a consenter. Never throws. */
function askBftConsenter(service: ReachedService, member: GateMember): Promise<OwnAnswer<BftAnswer>> {
  return askNode(service, member, async (metrics) => ({
    heights: readHeights(metrics),
    consents: readBftConsents(metrics),
  }));
}

/**
 * Parses an orderer's metrics for the channels in which it is a consenter. `consensus_BFT` reports the leader at the
 * time of the last block, `consensus_smartbft` the current leader.
 */
export function readBftConsents(metrics: string): Record<string, BftView> {
  const of = (name: string) => byLabel(metrics, `consensus_${name}`, "channel");
  const [sizes, led, lastLeader] = [of("BFT_cluster_size"), of("BFT_is_leader"), of("BFT_leader_id")];
  const [views, leaders] = [of("smartbft_view_number"), of("smartbft_view_leader_id")];
  return Object.fromEntries(
    Object.entries(sizes)
      .filter(([, size]) => size > 0)
      .map(([channel]) => [
        channel,
        {
          leads: led[channel] === 1 && lastLeader[channel] === leaders[channel],
          view: views[channel] ?? 0,
        },
      ]),
  );
}

/** Probes BFT orderers through their operations endpoint. */
export const bftAsker: QuorumAsker<BftAnswer> = {
  rules: bftRules,
  silent,
  ask: askBftConsenter,
  expiry: tlsExpiry,
};
