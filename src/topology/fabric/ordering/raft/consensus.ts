import type { RaftOrderingSettings } from "../../../../config/fabric/ordering.js";
import type { Consensus } from "../consensus.js";
import { planEmbeddedConsensus } from "../embedded-consensus.js";
import { raftRules } from "./quorum-rules.js";

/** Plans Raft ordering, in which each channel has its own log. */
export function planRaftConsensus({ options }: RaftOrderingSettings): Consensus {
  return planEmbeddedConsensus({
    quorumKind: raftRules.kind,
    env: (data) => ({
      ORDERER_CONSENSUS_WALDIR: `${data}/etcdraft/wal`,
      ORDERER_CONSENSUS_SNAPDIR: `${data}/etcdraft/snapshot`,
    }),
    plan: () => ({ type: "etcdraft", options }),
  });
}
