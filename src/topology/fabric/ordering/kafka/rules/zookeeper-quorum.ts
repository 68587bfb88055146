import type { Rule } from "../../../../rules/rule.js";
import type { KafkaStack } from "../context.js";

const path = ["fabric", "ordering", "zookeeper"];

/**
 * A ZooKeeper ensemble has 3, 5 or 7 servers: an even number survives no more failures than one less (Fabric docs,
 * kafka.rst).
 */
export const zookeeperQuorum: Rule<KafkaStack> = {
  id: "zookeeper-quorum",
  severity: "error",
  holds: "a ZooKeeper ensemble must have 3, 5 or 7 servers (the trial tier also allows 1)",
  source: "Fabric docs, kafka.rst: an even size tolerates no more failures than the odd size below it",
  check({ tier, fabric: { ordering } }, at) {
    const count = Object.keys(ordering.zookeeper).length;
    if ([3, 5, 7].includes(count) || (tier === "trial" && count === 1)) return [];
    return [
      at(path, {
        message: "not a valid size for a fault-tolerant ensemble",
        found: `${count} ZooKeeper servers`,
        allowed: tier === "trial" ? "1, 3, 5 or 7" : "3, 5 or 7",
        remedy: "define 3 ZooKeeper servers, each on a separate machine",
      }),
    ];
  },
};

/** A single ZooKeeper server has no fault tolerance and is suitable for the trial tier only. */
export const zookeeperSingle: Rule<KafkaStack> = {
  id: "zookeeper-single",
  severity: "warning",
  holds: "a ZooKeeper ensemble must tolerate the loss of one server",
  source: "ZooKeeper docs",
  check({ tier, fabric: { ordering } }, at) {
    if (tier !== "trial" || Object.keys(ordering.zookeeper).length !== 1) return [];
    return [
      at(path, {
        message: "ordering stops when this server is down",
        found: "1 ZooKeeper server",
        allowed: "3, to survive the loss of a server",
        remedy: "define 3 servers, or accept zookeeper-single",
      }),
    ];
  },
};
