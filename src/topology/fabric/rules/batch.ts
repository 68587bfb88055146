import type { OrderingSettings } from "../../../config/fabric/ordering.js";
import { formatSize } from "../../../config/units.js";
import type { Rule } from "../../rules/rule.js";
import { clustersOf } from "../plan/ordering/clusters.js";

const MiB = 1024 ** 2;

/** The largest `preferredMaxBytes` that Fabric recommends (Fabric docs, kafka.rst). */
const largestPreferred = 1 * MiB;

/** The schema limits each size. */
export const batchSizes: Rule<OrderingSettings> = {
  id: "message-size",
  severity: "error",
  holds: "`preferredMaxBytes` must not exceed `absoluteMaxBytes`",
  source: "Fabric source, common/channelconfig/orderer.go",
  check({ batch: { absoluteMaxBytes, preferredMaxBytes } }, at) {
    if (preferredMaxBytes <= absoluteMaxBytes) return [];
    return at(["batch", "preferredMaxBytes"], {
      message: "the preferred block size is larger than the maximum",
      found: formatSize(preferredMaxBytes),
      allowed: `at most absoluteMaxBytes (${formatSize(absoluteMaxBytes)})`,
      remedy: `use a value such as "${formatSize(Math.min(absoluteMaxBytes, MiB / 2))}", or raise absoluteMaxBytes`,
    });
  },
};

/** With Kafka, blocks are cut at 1 MiB or less: larger ones use more memory without more throughput. */
export const batchPreferred: Rule<OrderingSettings> = {
  id: "preferred-size",
  severity: "warning",
  holds: "with Kafka, `preferredMaxBytes` must be 1 MiB or less",
  source: "Fabric docs, kafka.rst",
  check(ordering, at) {
    const { preferredMaxBytes } = ordering.batch;
    if (clustersOf(ordering).length === 0 || preferredMaxBytes <= largestPreferred) return [];
    return at(["batch", "preferredMaxBytes"], {
      message: "the preferred block size is larger than Fabric recommends for Kafka",
      found: formatSize(preferredMaxBytes),
      allowed: "at most 1MiB",
      remedy: "lower preferredMaxBytes, or add preferred-size to consortium:accept",
    });
  },
};

/** A transaction has about 1 KiB, and as much for each endorsement (Fabric docs, performance.md). */
const smallestTransaction = 2 * 1024;

/** A block is cut at whichever limit comes first. */
export const batchPair: Rule<OrderingSettings> = {
  id: "batch-pair",
  severity: "warning",
  holds: "`preferredMaxBytes` must hold `maxMessageCount` transactions of 2 KiB",
  source: "Fabric docs, performance.md",
  check({ batch: { maxMessageCount, preferredMaxBytes } }, at) {
    const fitting = Math.max(1, Math.floor(preferredMaxBytes / smallestTransaction));
    if (maxMessageCount <= fitting) return [];
    return at(["batch", "maxMessageCount"], {
      message: "no block reaches this count, because preferredMaxBytes cuts it earlier",
      found: `${maxMessageCount}, with ${formatSize(preferredMaxBytes)}`,
      allowed: `at most ${fitting} for this size`,
      remedy: `lower the count, or raise preferredMaxBytes to ${Math.ceil((maxMessageCount * smallestTransaction) / MiB)}MiB, and absoluteMaxBytes if it is smaller`,
    });
  },
};
