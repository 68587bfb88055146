import type { BftOrderingSettings } from "../../../../config/fabric/ordering.js";
import type { Consensus } from "../consensus.js";
import { planEmbeddedConsensus } from "../embedded-consensus.js";
import { bftRules } from "./quorum-rules.js";

/**
 * Plans BFT ordering, in which a quorum of orderers signs each block. Its WAL format differs from Raft's, so it uses a
 * separate directory.
 */
export function planBftConsensus({ options }: BftOrderingSettings): Consensus {
  return planEmbeddedConsensus({
    quorumKind: bftRules.kind,
    env: (data) => ({ ORDERER_CONSENSUS_WALDIR: `${data}/smartbft/wal` }),
    plan: () => ({ type: "BFT", options }),
  });
}
