import type { ReachedService } from "../../hosts/reach.js";
import { type BftAnswer, type BftView, bftRules } from "../../topology/fabric/ordering/bft/quorum-rules.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import { tlsExpiry } from "../gates/client-port.js";
import type { GateMember } from "../specs.js";
import { askNode, byLabel, readHeights, silent } from "./ledger.js";

/** Asks an orderer on BFT for its heights and for the channels of which it is a consenter. Never throws. */
function askBftConsenter(service: ReachedService, member: GateMember): Promise<OwnAnswer<BftAnswer>> {
  return askNode(service, member, async (metrics) => ({
    heights: readHeights(metrics),
    consents: readBftConsents(metrics),
  }));
}

/**
 * The channels of which an orderer is a consenter, from its metrics. `consensus_BFT` tells who led when the last block
 * was made, `consensus_smartbft` whom the orderer follows now.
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

/** Asks orderers on BFT through their operations endpoint. */
export const bftAsker: QuorumAsker<BftAnswer> = {
  rules: bftRules,
  silent,
  ask: askBftConsenter,
  expiry: tlsExpiry,
};
