import type { Rule } from "../../../rules/rule.js";
import type { KafkaStack } from "../../plan/ordering/kafka/context.js";
import { placementsOf } from "../../plan/placements.js";

const clusters = [
  { role: "zookeeper", title: "ZooKeeper" },
  { role: "kafka", title: "Kafka" },
] as const;

/** Returns the zones of a role's services, one entry per service. */
function zonesOf({ servers, fabric }: KafkaStack, role: "zookeeper" | "kafka"): (string | undefined)[] {
  return placementsOf(fabric)
    .filter((placement) => placement.role === role)
    .map(({ server }) => servers[server]?.zone);
}

const known = (zones: readonly (string | undefined)[]) =>
  [...new Set(zones.filter((zone) => zone !== undefined))].sort();

/** ZooKeeper and Kafka are each spread over 3 zones, so that the loss of one zone leaves two thirds of each. */
export const singleZone: Rule<KafkaStack> = {
  id: "single-zone",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, ZooKeeper and Kafka must each span at least 3 zones",
  source: "Kafka docs, broker.rack; project rule: each block is replicated to 3 zones",
  check(stack, at) {
    if (stack.tier === "trial") return [];
    const few = clusters
      .map(({ role, title }) => ({ title, zones: zonesOf(stack, role) }))
      .filter(({ zones }) => zones.length > 0 && known(zones).length < 3);
    if (few.length === 0) return [];
    const shown = few.map(({ title, zones }) => `${title} in ${known(zones).join(", ") || "no zone"}`);
    return at(["servers"], {
      message: "the loss of one zone may stop ordering",
      found: shown.join("; "),
      allowed: "3 zones or more each for ZooKeeper and Kafka",
      remedy:
        "spread the services over 3 zones and set each server's zone, or add single-zone to consortium:accept",
    });
  },
};

/** No zone may hold half or more of an ensemble, because ZooKeeper would lose its majority with that zone. */
export const zoneMajority: Rule<KafkaStack> = {
  id: "zone-majority",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, ZooKeeper must keep its majority when any one zone is lost",
  source: "ZooKeeper docs: an ensemble is available while a majority is up",
  check(stack, at) {
    const zones = zonesOf(stack, "zookeeper");
    // The rule single-zone reports fewer than 3 zones.
    if (stack.tier === "trial" || known(zones).length < 3) return [];
    return known(zones)
      .map((zone) => ({ zone, count: zones.filter((one) => one === zone).length }))
      .filter(({ count }) => (zones.length - count) * 2 <= zones.length)
      .map(({ zone, count }) =>
        at(["fabric", "ordering", "zookeeper"], {
          message: `ordering stops when zone ${zone} is lost`,
          found: `${count} of ${zones.length} ZooKeeper servers in zone ${zone}`,
          allowed: `at most ${Math.ceil(zones.length / 2) - 1} in one zone`,
          remedy: "move a ZooKeeper server to another zone, or add zone-majority to consortium:accept",
        }),
      );
  },
};

/** Either every broker's server has a zone or none has one: otherwise Kafka does not spread replicas. */
export const zonePartial: Rule<KafkaStack> = {
  id: "zone-partial",
  severity: "warning",
  holds: "the brokers' servers must either all have a zone or all omit it",
  source: "Kafka docs, broker.rack: replicas are not spread if some brokers have no rack",
  check({ servers, fabric }, at) {
    const brokers = placementsOf(fabric).filter(({ role }) => role === "kafka");
    const without = [...new Set(brokers.map(({ server }) => server))].filter(
      (name) => servers[name] !== undefined && servers[name].zone === undefined,
    );
    const some = brokers.some(({ server }) => servers[server]?.zone !== undefined);
    if (!some) return [];
    return without.map((name) =>
      at(["servers", name, "zone"], {
        message: "Kafka does not spread replicas across zones unless every broker has a zone",
        found: "no zone, while other brokers' servers have one",
        allowed: "a zone for the server of every broker",
        remedy: "set the server's zone, or add zone-partial to consortium:accept",
      }),
    );
  },
};
