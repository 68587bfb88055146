import type { OrderingSettings } from "../../../config/fabric/ordering.js";
import { formatSize } from "../../../config/units.js";
import type { Rule } from "../../rules/rule.js";
import { clustersOf } from "../ordering/clusters.js";

const MiB = 1024 ** 2;

/** The recommended maximum block size, given the 100 MiB gRPC limit (sampleconfig/configtx.yaml, performance.md). */
const largestBlock = 49 * MiB;

/** The largest `preferredMaxBytes` that Fabric recommends (Fabric docs, kafka.rst). */
const largestPreferred = 1 * MiB;

/**
 * Block sizes are bounded by gRPC's limit: preferred <= absolute, and absolute + 1 MiB = replica.fetch.max.bytes =
 * message.max.bytes, which stays under Kafka's 100 MiB request size (Fabric docs, kafka.rst). Also checks the timeout.
 */
export const batchSizes: Rule<OrderingSettings> = {
  id: "message-size",
  severity: "error",
  holds:
    "block sizes must satisfy `preferredMaxBytes` <= `absoluteMaxBytes` <= 49 MiB, to stay within the 100 MiB limit of Kafka requests and gRPC messages",
  source: "Fabric docs, kafka.rst and performance.md; sampleconfig/configtx.yaml",
  check({ batch: { absoluteMaxBytes, preferredMaxBytes, timeout } }, at) {
    const findings = [];
    if (absoluteMaxBytes === 0 || absoluteMaxBytes > largestBlock)
      findings.push(
        at(["batch", "absoluteMaxBytes"], {
          message: "the block size is outside the gRPC and Kafka limits",
          found: formatSize(absoluteMaxBytes),
          allowed: "more than 0, at most 49MiB (Kafka's message limit is set 1MiB higher, for headers)",
          remedy:
            "use the default of 10MiB; raise it to at most 49MiB only if single transactions are that large",
        }),
      );
    if (preferredMaxBytes === 0 || preferredMaxBytes > absoluteMaxBytes)
      findings.push(
        at(["batch", "preferredMaxBytes"], {
          message: "must be positive and at most the maximum block size",
          found: formatSize(preferredMaxBytes),
          allowed: `more than 0, at most absoluteMaxBytes (${formatSize(absoluteMaxBytes)})`,
          remedy: "use the default of 512KiB",
        }),
      );
    if (timeout === 0)
      findings.push(
        at(["batch", "timeout"], {
          message: "Fabric rejects a batch timeout of 0",
          found: "0",
          allowed: "more than 0",
          remedy: "use the default of 2s",
        }),
      );
    return findings;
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
