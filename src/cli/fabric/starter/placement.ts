import { limitsFor } from "../../../config/tiers.js";
import { AnswerError, numbered } from "../../starter/answers.js";
import type { Answers } from "./answers.js";

type OrderingRole = "zookeeper" | "kafka" | "orderer";
type Role = OrderingRole | "peer";
type Counts = Readonly<Record<OrderingRole, number>>;

/**
 * Returns the smallest ordering service that survives the loss of a server: on Kafka 3 ZooKeeper servers, 4 brokers and
 * 3 orderers (Fabric docs, kafka.rst), on Raft 3 orderers. In production with at least 5 servers, Raft gets 5 orderers,
 * so one can fail while another is replaced.
 */
function countsFor({ topology, tier }: Answers, servers: number): Counts {
  if (topology === "kafka") return { zookeeper: 3, kafka: 4, orderer: 3 };
  return { zookeeper: 0, kafka: 0, orderer: tier === "production" && servers >= 5 ? 5 : 3 };
}

/** The server of each service, and the servers' names in order. */
export interface StarterPlacement {
  readonly servers: readonly string[];
  /** Empty on Raft, like `kafka`. */
  readonly zookeeper: readonly string[];
  readonly kafka: readonly string[];
  readonly orderers: readonly string[];
  /** Servers of each organisation's peers, peer0 first. */
  readonly peers: Readonly<Record<string, readonly string[]>>;
}

/**
 * Assigns services to servers. It spreads each role over the servers first, then prefers the most free memory.
 * If each service has its own server, servers are named after their roles (zk1, k1, o1, p1), otherwise s1, s2, …
 * @throws AnswerError if there are more servers than services
 */
export function placeStarter(answers: Answers): StarterPlacement {
  const { tier, servers } = answers;
  // With one peer, an organisation's private data has no replica.
  const organizations = answers.organizations.map(({ name, peers }) => ({
    name,
    peers: peers ?? (tier === "trial" ? 1 : 2),
  }));
  const counts = countsFor(
    answers,
    servers.kind === "listed" ? servers.servers.length : Object.keys(servers.memoryMiB).length,
  );
  const peerCount = organizations.reduce((sum, { peers }) => sum + peers, 0);
  const total = counts.zookeeper + counts.kafka + counts.orderer + peerCount;
  if (servers.kind === "listed" && servers.servers.length > total)
    throw new AnswerError(`${servers.servers.length} servers for ${total} services; give ${total} or fewer`);
  const dedicated = servers.kind === "listed" && servers.servers.length === total;
  const names =
    servers.kind === "inventory" ? Object.keys(servers.memoryMiB) : numbered("s", servers.servers.length);

  const load = names.map((name) => ({
    name,
    free: servers.kind === "inventory" ? (servers.memoryMiB[name] ?? 0) : 0,
    roles: [] as Role[],
  }));
  /** Places the replicas of one service, such as the peers of one organisation. */
  const place = (role: Role, count: number): string[] => {
    const placed: string[] = [];
    return Array.from({ length: count }, () => {
      const [best] = [...load].sort(
        (a, b) =>
          occurrences(placed, a.name) - occurrences(placed, b.name) ||
          occurrences(a.roles, role) - occurrences(b.roles, role) ||
          b.free - a.free,
      );
      if (!best) throw new AnswerError("the inventory has no servers");
      placed.push(best.name);
      best.roles.push(role);
      best.free -= limitsFor(tier, role).memoryMiB;
      // Each peer will run a chaincode.
      if (role === "peer") best.free -= limitsFor(tier, "chaincode").memoryMiB;
      return best.name;
    });
  };
  if (dedicated) return dedicatedPlacement(organizations, peerCount, counts);
  // Place the largest services first, so that the smaller ones even out the memory usage.
  const kafka = place("kafka", counts.kafka);
  const peers = organizations.map(({ name, peers: count }) => [name, place("peer", count)] as const);
  return {
    servers: names,
    kafka,
    peers: Object.fromEntries(peers),
    zookeeper: place("zookeeper", counts.zookeeper),
    orderers: place("orderer", counts.orderer),
  };
}

function dedicatedPlacement(
  organizations: readonly { readonly name: string; readonly peers: number }[],
  peerCount: number,
  counts: Counts,
): StarterPlacement {
  const zookeeper = numbered("zk", counts.zookeeper);
  const kafka = numbered("k", counts.kafka);
  const orderers = numbered("o", counts.orderer);
  const peerServers = numbered("p", peerCount);
  const servers = [...zookeeper, ...kafka, ...orderers, ...peerServers];
  const peers = organizations.map(({ name, peers: count }) => [name, peerServers.splice(0, count)] as const);
  return { servers, zookeeper, kafka, orderers, peers: Object.fromEntries(peers) };
}

function occurrences(list: readonly string[], item: string): number {
  return list.filter((one) => one === item).length;
}
