import type { FabricContext } from "../context.js";
import { planBftConsensus } from "./bft/consensus.js";
import type { Consensus } from "./consensus.js";
import { planKafkaConsensus } from "./kafka/consensus.js";
import { planRaftConsensus } from "./raft/consensus.js";

/** Plans a network's consensus. */
export function planConsensus(context: FabricContext): Consensus {
  const { fabric } = context;
  const { ordering } = fabric;
  switch (ordering.type) {
    case "kafka":
      return planKafkaConsensus({ ...context, fabric: { ...fabric, ordering } });
    case "etcdraft":
      return planRaftConsensus(ordering);
    case "BFT":
      return planBftConsensus(ordering);
  }
}
