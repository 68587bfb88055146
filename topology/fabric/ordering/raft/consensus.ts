import type { RaftOrderingSettings } from "../../../../config/fabric/ordering.js";
import { amongOrderers } from "../among-orderers.js";
import type { Consensus } from "../consensus.js";
import { raftRules } from "./quorum-rules.js";

/** Plans Raft ordering, in which each channel has its own log. */
export function planRaftConsensus({ options }: RaftOrderingSettings): Consensus {
  return amongOrderers({
    quorumKind: raftRules.kind,
    env: (data) => ({
      ORDERER_CONSENSUS_WALDIR: `${data}/etcdraft/wal`,
      ORDERER_CONSENSUS_SNAPDIR: `${data}/etcdraft/snapshot`,
    }),
    plan: () => ({ type: "etcdraft", options }),
  });
}
