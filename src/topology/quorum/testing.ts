import type { ContainerState } from "../../runtime/docker/container-state.js";
import { brokerRules, type KafkaResponse } from "../fabric/ordering/kafka/broker-rules.js";
import { type ZooKeeperResponse, zookeeperRules } from "../fabric/ordering/kafka/zookeeper-rules.js";
import {
  type LedgerResponse,
  type OrdererResponse,
  ordererRules,
  type PeerResponse,
  peerRules,
} from "../fabric/quorums/ledgers.js";
import type { FiscoNodeState } from "../fisco/health/readings.js";
import type { SealerHealth, SealerResponse } from "../fisco/quorum/consensus.js";
import { sealerRules } from "../fisco/quorum/sealer.js";
import type { Health, Quorum } from "./rules.js";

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

/**
 * Builds sealers from letters: `m` progresses and is connected to all live sealers; `i` is like `m` but stalled; `a`
 * runs but is disconnected; `b` is connected and 11 blocks behind; `s` is starting; `x` has no container. All others
 * have the given height.
 */
export function sealers(letters: string, height = 5): SealerHealth {
  const connected = [...letters].filter((letter) => "mib".includes(letter)).length - 1;
  const members = [...letters].map((letter, i): [string, SealerResponse] => {
    const name = String(i + 1);
    const heights = { "group 1": height };
    const responses: Record<string, SealerResponse> = {
      m: { container: running, heights, connected, moving: true },
      i: { container: running, heights, connected, moving: false },
      a: { container: running, heights, connected: 0, moving: false },
      b: { container: running, heights: { "group 1": height - 11 }, connected, moving: true },
      s: { container: running, heights: {}, problem: "connection refused" },
      x: { container: absentContainer, heights: {} },
    };
    const response = responses[letter];
    if (response === undefined) throw new Error(`no such letter: ${letter}`);
    return [name, response];
  });
  return { rules: sealerRules, members: Object.fromEntries(members) };
}

/** Overrides the sealer and peer lists that members of {@link sealers} report. A member's node ID is its name. */
export function withReadings(
  health: SealerHealth,
  says: Readonly<Record<string, Pick<FiscoNodeState, "sealers" | "peers">>>,
): SealerHealth {
  const members = Object.entries(health.members).map(([name, response]): [string, SealerResponse] => {
    const own = says[name];
    if (!own) return [name, response];
    const last: FiscoNodeState = {
      ...own,
      nodeId: name,
      version: "2.9.1",
      supportedVersion: "2.9.1",
      height: response.heights["group 1"] ?? 0,
      view: 1,
      genesisHash: "0",
    };
    const connected = own.peers.filter((id) => own.sealers.includes(id)).length;
    return [name, { ...response, connected, readings: { first: last, last } }];
  });
  return { rules: sealerRules, members: Object.fromEntries(members) };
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
