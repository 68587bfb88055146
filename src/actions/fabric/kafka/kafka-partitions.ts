import { withRuntime } from "../../../runtime/create-runtime.js";
import { shortReason } from "../../../runtime/exchange.js";
import type { Runtime } from "../../../runtime/runtime.js";
import { logProgress } from "../../../runtime/scope.js";
import { agreedPartitions, type Partition } from "../../../topology/fabric/health/quorums/brokers.js";
import { nextReassignment, type Reassignment } from "../../../topology/fabric/health/quorums/reassignment.js";
import { leaderOf } from "../../../topology/health/quorum/health.js";
import { unmetQuorumConditions } from "../../../topology/health/quorum/in-sync.js";
import type { Action } from "../../action.js";
import { type GateSecrets, withClient } from "../../gates/client-port.js";
import { observeMembers } from "../../gates/observe-members.js";
import { waitOrExplain } from "../../gates/wait-or-explain.js";
import type { GateMember, WatchedQuorum } from "../../specs.js";
import type { KafkaPartitionsSpec } from "../specs.js";
import { kafkaProbe, send } from "./kafka.js";
import { compactLength, encodeRequest, int32, type Reader, responseTo } from "./kafka-wire.js";

/**
 * Reassigns one replica at a time until the brokers are balanced. Kafka drops the old replica only when the new one is
 * in sync, and completes a reassignment by itself, so an interrupted run needs no cleanup.
 */
export const kafkaPartitions: Action<KafkaPartitionsSpec, GateSecrets> = {
  run: (spec, secrets) =>
    withRuntime(async (runtime) => {
      const quorum = withClient(spec.quorum, secrets);
      for (let moved = 0; ; moved += 1) {
        const { controller, partitions } = await waitForStableReplicas(quorum, runtime);
        const move = nextReassignment(spec.brokers, partitions);
        if (!move) return { moved };
        logProgress(`${move.topic}: moving a replica from broker ${move.from} to broker ${move.to}`);
        readReassigned(await send(await runtime.to(controller), controller, reassignRequest(1, move)), 1);
      }
    }),
};

interface Cluster {
  readonly controller: GateMember;
  readonly partitions: readonly Partition[];
}

/** Waits until all replicas are in sync and no reassignment is running. A growing replica counts as progress. */
async function waitForStableReplicas(quorum: WatchedQuorum, runtime: Runtime): Promise<Cluster> {
  let cluster: Cluster | undefined;
  const probe = async () => {
    const health = await observeMembers(kafkaProbe, quorum.members, runtime);
    const unmet = unmetQuorumConditions(quorum, health);
    if (unmet.length > 0) return unmet;
    const controller = quorum.members.find(({ name }) => name === leaderOf(quorum, health));
    if (!controller) return [{ member: quorum.name, condition: "has no controller" }];
    const before = cluster;
    const busy = await findOngoingReassignment(controller, runtime);
    cluster = busy === undefined ? { controller, partitions: agreedPartitions(quorum, health) } : undefined;
    // Require two consecutive probes, because brokers learn of a completed reassignment later than the controller.
    return before && cluster ? [] : [{ member: controller.name, condition: busy ?? "awaits a second probe" }];
  };
  await waitOrExplain(
    {
      title: "some partition replicas are out of sync or being reassigned",
      goal: "all partition replicas are assigned and in sync",
      deadlineSeconds: quorum.deadlineSeconds,
      probe: async () => ({ unmet: await probe(), restarts: {} }),
      watched: quorum.members,
    },
    runtime,
  );
  if (!cluster) throw new Error("the brokers were not queried");
  return cluster;
}

async function findOngoingReassignment(
  controller: GateMember,
  runtime: Runtime,
): Promise<string | undefined> {
  try {
    const moving = readReassignmentCount(
      await send(await runtime.to(controller), controller, listReassignmentsRequest(1)),
      1,
    );
    return moving === 0 ? undefined : "is still reassigning a replica";
  } catch (error) {
    return `cannot list reassignments (requires Kafka 2.4 or later): ${shortReason(error)}`;
  }
}

/** Both requests must be sent to the controller, and need Kafka 2.4 or later (KIP-455). */
const alterPartitionReassignments = { key: 45, version: 0 };
const listPartitionReassignments = { key: 46, version: 0 };

/** An empty list of tagged fields, which terminates the header and every structure of a request. */
const end = Buffer.from([0]);
const timeoutMs = int32(30_000);

/** Builds a length-prefixed request that starts a reassignment. */
export function reassignRequest(correlation: number, { topic, partition, replicas }: Reassignment): Buffer {
  const partitions = [
    compactLength(1),
    int32(partition),
    compactLength(replicas.length),
    ...replicas.map(int32),
    end,
  ];
  const topics = [compactLength(1), compactLength(topic.length), Buffer.from(topic), ...partitions, end];
  return encodeRequest(
    alterPartitionReassignments,
    correlation,
    Buffer.concat([end, timeoutMs, ...topics, end]),
  );
}

/** @throws Error when the reassignment was rejected, or the response is incomplete or belongs to another request */
export function readReassigned(bytes: Buffer, correlation: number): void {
  const read = topicsIn(bytes, correlation);
  read.compactLength(); // one topic
  read.compactString();
  read.compactLength(); // one partition
  read.int32();
  throwOnError(read);
}

/** Builds a length-prefixed request that lists all ongoing reassignments. */
function listReassignmentsRequest(correlation: number): Buffer {
  return encodeRequest(
    listPartitionReassignments,
    correlation,
    Buffer.concat([end, timeoutMs, compactLength(-1), end]),
  );
}

/** Returns the number of topics with an ongoing reassignment. @throws Error like {@link readReassigned} */
export function readReassignmentCount(bytes: Buffer, correlation: number): number {
  return topicsIn(bytes, correlation).compactLength();
}

function topicsIn(bytes: Buffer, correlation: number): Reader {
  const read = responseTo(correlation, bytes);
  read.int8(); // end of the header
  read.int32(); // throttle time
  throwOnError(read);
  return read;
}

function throwOnError(read: Reader): void {
  const code = read.int16();
  const message = read.compactString();
  if (code !== 0) throw new Error(`Kafka returned error ${code} (${message ?? "no reason given"})`);
}
