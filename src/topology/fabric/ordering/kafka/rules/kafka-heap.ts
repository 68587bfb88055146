import { limitsFor, rowName } from "../../../../../config/tiers.js";
import { formatSize } from "../../../../../config/units.js";
import type { Rule } from "../../../../rules/rule.js";
import type { KafkaStack } from "../context.js";

const MiB = 1024 ** 2;

/**
 * The number of maximum-size messages that a broker's heap must hold. A broker holds one for the producer, one per
 * follower and, because orderers use an older message format, a converted copy per reading orderer. With 3 replicas and
 * 7 orderers that is 11; the rest is for the broker itself. This is an estimate: the Fabric documentation only
 * recommends a 1 GiB heap for 10 MiB messages.
 */
const messagesInHeap = 16;

/** A broker's heap fits all maximum-size messages that it may hold at a time. */
export const kafkaHeap: Rule<KafkaStack> = {
  id: "kafka-heap",
  severity: "warning",
  holds: "a broker's heap must fit 16 maximum-size messages",
  source: "project rule; Fabric docs, kafka.rst: 1 GiB for messages of 10 MiB",
  check({ tier, fabric: { ordering } }, at) {
    const heapMiB = limitsFor(tier, "kafka").heapMiB ?? 0;
    const { absoluteMaxBytes } = ordering.batch;
    if ((absoluteMaxBytes + MiB) * messagesInHeap <= heapMiB * MiB) return [];
    return [
      at(["fabric", "ordering", "batch", "absoluteMaxBytes"], {
        message: "a few concurrent blocks of this size would exhaust a broker's heap",
        found: `${formatSize(absoluteMaxBytes)} with a heap of ${heapMiB} MiB (${rowName(tier, "kafka")})`,
        allowed: `at most ${Math.floor(heapMiB / messagesInHeap) - 1}MiB in this tier`,
        remedy: "lower it, use a higher tier, or accept kafka-heap",
      }),
    ];
  },
};
