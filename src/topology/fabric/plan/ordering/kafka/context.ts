import type { KafkaOrderingSettings } from "../../../../../config/fabric/ordering.js";
import type { FabricSettings } from "../../../../../config/fabric/schema.js";
import type { FabricStack } from "../../../rules/stack.js";
import type { FabricContext } from "../../context.js";

/** Settings of a network whose orderers write to Kafka. */
export type KafkaSettings = FabricSettings & { readonly ordering: KafkaOrderingSettings };

/** The planner context of a Kafka-based network. */
export interface KafkaContext extends FabricContext {
  readonly fabric: KafkaSettings;
}

/** A stack with a Kafka-based network. */
export type KafkaStack = FabricStack & { readonly fabric: KafkaSettings };

/** Checks whether the ordering service uses Kafka. */
export function onKafka<T extends { readonly fabric: FabricSettings }>(
  stack: T,
): stack is T & { readonly fabric: KafkaSettings } {
  return stack.fabric.ordering.type === "kafka";
}
