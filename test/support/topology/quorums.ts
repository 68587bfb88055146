import type { ContainerState } from "../../../src/runtime/docker/container-state.js";
import { brokerRules, type KafkaResponse } from "../../../src/topology/fabric/health/quorums/brokers.js";
import {
  type LedgerResponse,
  type OrdererResponse,
  ordererRules,
  type PeerResponse,
  peerRules,
} from "../../../src/topology/fabric/health/quorums/ledgers.js";
import {
  type ZooKeeperResponse,
  zookeeperRules,
} from "../../../src/topology/fabric/health/quorums/zookeeper.js";
import type { SealerHealth } from "../../../src/topology/fisco/health/quorum/consensus.js";
import type { Health, Quorum } from "../../../src/topology/health/quorum/rules.js";
import { type Observed, observedChain } from "./fisco/health.js";

/** Builders of healthy and broken quorums for the tests in this directory. */

export const running: ContainerState = { status: "running", restarts: 0 };
const absentContainer: ContainerState = { status: "absent", restarts: 0 };

/** Builds a quorum whose members have the names and IDs 1 to `size`. */
export function quorumOf(size: number, minInSync?: number): Quorum {
  const members = Array.from({ length: size }, (_, i) => ({ name: String(i + 1), id: i + 1 }));
  return minInSync === undefined ? { members } : { members, minInSync };
}

/**
 * Builds an ensemble from letters: `L` leader, `F` follower, `S` standalone, `s` starting, `x` container absent, `?`
 * server unreachable.
 */
export function ensemble(modes: string, syncedFollowers?: number): Health {
  const responses: Record<string, ZooKeeperResponse> = {
    L: {
      container: running,
      mode: "leader",
      ...(syncedFollowers === undefined ? {} : { syncedFollowers }),
    },
    F: { container: running, mode: "follower" },
    S: { container: running, mode: "standalone" },
    s: { container: running, problem: "connection refused" },
    x: { container: absentContainer },
    "?": { container: { status: "unknown", restarts: 0 } },
  };
  return { rules: zookeeperRules, members: byPosition(modes, responses) };
}

/**
 * Builds Kafka brokers from the IDs that are up and from partitions written as `topic: replicas/in-sync IDs`, e.g.
 * `ch: 123/12`. All brokers report the same partitions. The first broker that is up is the controller.
 */
export function brokers(size: number, up: string, ...partitions: string[]): Health<KafkaResponse> {
  const digits = (text: string) => [...text].map(Number);
  const view = {
    ...(up === "" ? {} : { controller: Number(up[0]) }),
    brokers: digits(up).map((id) => ({ id, host: String(id), port: 9092 })),
    partitions: partitions.map((text) => {
      const [topic = "", copies = ""] = text.split(": ");
      const [replicas = "", isr = ""] = copies.split("/");
      return { topic, partition: 0, replicas: digits(replicas), isr: digits(isr) };
    }),
  };
  const members: Record<string, KafkaResponse> = {};
  for (let id = 1; id <= size; id++)
    members[String(id)] = up.includes(String(id))
      ? { container: running, view }
      : { container: absentContainer };
  return { rules: brokerRules, members };
}

/**
 * Builds orderers or peers from their heights by channel. `undefined` is a member that is down. `starting` is an
 * orderer that has not posted to channel `ch` yet.
 */
export function ledgers(
  kind: "orderer" | "peer",
  ...heights: (Record<string, number> | "starting" | undefined)[]
): Health {
  const members: Record<string, LedgerResponse & OrdererResponse> = {};
  heights.forEach((of, i) => {
    members[String(i + 1)] =
      of === undefined
        ? { container: absentContainer, serves: false, heights: {} }
        : of === "starting"
          ? { container: running, serves: true, heights: { ch: 9 }, starting: ["ch"] }
          : { container: running, serves: true, heights: of };
  });
  return { rules: kind === "orderer" ? ordererRules : peerRules, members };
}

/**
 * Builds peers on channel `ch` at height 5, given how many peers each has discovered by gossip (`undefined`: not
 * reported).
 */
export function gossiping(...known: (number | undefined)[]): Health {
  const members = known.map((count, i): [string, PeerResponse] => [
    String(i + 1),
    {
      container: running,
      serves: true,
      heights: { ch: 5 },
      ...(count === undefined ? {} : { peersKnown: { ch: count } }),
    },
  ]);
  return { rules: peerRules, members: Object.fromEntries(members) };
}

/** Builds a 2.9 chain with one letter per sealer: `m` if it is healthy, or one of the faults of {@link observedChain}. */
export function sealers(letters: string, height = 5, but: Observed["but"] = {}): SealerHealth {
  const words = [...letters].map((letter) => `1${letter.replace("m", "")}`);
  return observedChain(words.join(" "), { version: "2.9.1", height, but });
}

function byPosition<T>(letters: string, responses: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(
    [...letters].map((letter, i) => {
      const response = responses[letter];
      if (response === undefined) throw new Error(`no such letter: ${letter}`);
      return [String(i + 1), response];
    }),
  );
}
