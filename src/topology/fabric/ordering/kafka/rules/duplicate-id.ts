import type { KafkaOrderingSettings } from "../../../../../config/fabric/ordering.js";
import { type Rule, repeated } from "../../../../rules/rule.js";

/** `myid` and `broker.id` are unique in their cluster: a second member with the same id is refused. */
export const duplicateId: Rule<KafkaOrderingSettings> = {
  id: "id-twice",
  severity: "error",
  holds: "`myid` and `broker.id` must be unique in their cluster",
  source: "ZooKeeper and Kafka docs",
  check(ordering, at) {
    return (["zookeeper", "kafka"] as const).flatMap((cluster) =>
      repeated(Object.entries(ordering[cluster]), ([, { id }]) => String(id)).flatMap(([first, ...others]) =>
        others.map(([name, { id }]) =>
          at([cluster, name, "id"], {
            message: "duplicate member id",
            found: `${id}, which is also used by ${first?.[0]}`,
            allowed: `a unique id; taken: ${Object.values(ordering[cluster])
              .map((member) => member.id)
              .sort((a, b) => a - b)
              .join(", ")}`,
            remedy: "give the newer member an unused id; a member with data must keep its id",
          }),
        ),
      ),
    );
  },
};
