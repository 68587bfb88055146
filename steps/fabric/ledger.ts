import { httpGet, shortReason } from "../../hosts/exchange.js";
import type { ReachedService } from "../../hosts/reach.js";
import {
  type LedgerAnswer,
  type OrdererAnswer,
  ordererRules,
  type PeerAnswer,
  peerRules,
} from "../../topology/fabric/quorums/ledgers.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import { tlsExpiry } from "../gates/client-port.js";
import type { GateMember } from "../specs.js";
import { answersTls } from "../tls-over.js";

/**
 * Asks an orderer: whether its client port accepts connections, its heights, and to which channels it has not posted on
 * Kafka since it started. An orderer listens before its chains are connected, and refuses their messages until then.
 * Never uses `/healthz`: on Kafka an orderer writes to the topic at each such call. Never throws: an orderer that does
 * not answer is a finding.
 */
export function askOrderer(service: ReachedService, member: GateMember): Promise<OwnAnswer<OrdererAnswer>> {
  return askNode(service, member, async (metrics) => {
    const waiting = notPosted(metrics);
    // These metrics are updated once a minute; until then the log since this start shows it.
    const done = waiting.length === 0 ? [] : readStarted(await service.logged(started));
    return {
      heights: readHeights(metrics),
      starting: waiting.filter((channel) => !done.includes(channel)),
    };
  });
}

/**
 * Asks a peer: whether it serves, its heights, and how many peers its gossip knows. A peer listens, reports heights and
 * answers `/healthz` while it still fills its state database from its blocks. Only then it answers TLS.
 */
export async function askPeer(service: ReachedService, member: GateMember): Promise<OwnAnswer<PeerAnswer>> {
  try {
    await answersTls(await service.dial(member.server.address, member.port), "h2");
  } catch (error) {
    return { ...silent, problem: shortReason(error) };
  }
  return askNode(service, member, async (metrics) => ({
    heights: readHeights(metrics),
    peersKnown: byLabel(metrics, "gossip_membership_total_peers_known", "channel"),
  }));
}

/** Whether a node's client port accepts connections, and what `read` finds in its metrics. Never throws. */
export async function askNode<Read extends Pick<LedgerAnswer, "heights">>(
  service: ReachedService,
  member: GateMember,
  read: (metrics: string) => Promise<Read>,
): Promise<OwnAnswer<LedgerAnswer> | (Read & Pick<LedgerAnswer, "serves">)> {
  if (!member.operations) throw new Error(`${member.name}: its gate needs the operations endpoint`);
  const { host, port } = member.operations;
  try {
    (await service.dial(member.server.address, member.port)).destroy();
    const { status, body } = await httpGet(await service.dial(host, port), host, "/metrics");
    if (status !== 200)
      return {
        serves: false,
        heights: {},
        problem: `/metrics answers ${status}; is the metrics provider prometheus?`,
      };
    return { serves: true, ...(await read(body)) };
  } catch (error) {
    return { serves: false, heights: {}, problem: shortReason(error) };
  }
}

/** Heights by channel from Prometheus text, e.g. `ledger_blockchain_height{channel="mychannel"} 5`. */
export function readHeights(metrics: string): Record<string, number> {
  return byLabel(metrics, "ledger_blockchain_height", "channel");
}

/**
 * Channels that an orderer runs on Kafka and to which it has sent nothing since it started. A chain first posts a
 * CONNECT message. The Kafka client counts messages by topic, and the topic has the channel's name. Other kinds of
 * consensus have no such chains.
 */
export function notPosted(metrics: string): string[] {
  const posted = byLabel(metrics, "consensus_kafka_records_per_request", "topic");
  return Object.keys(byLabel(metrics, "consensus_kafka_last_offset_persisted", "channel")).filter(
    // In metric names the client writes the dots of a topic as underscores.
    (channel) => !(channel.replaceAll(".", "_") in posted),
  );
}

/** What an orderer logs when a chain has started. Not logged when its log level is above info. */
const started = "Start phase completed successfully";

/** The started channels, from an orderer's log. */
export function readStarted(log: string): string[] {
  return [...log.matchAll(/\[channel: ([^\]]+)\] Start phase completed successfully/g)].flatMap(
    ([, channel]) => channel ?? [],
  );
}

/** A metric's values by one of its labels, from Prometheus text. */
export function byLabel(metrics: string, name: string, label: string): Record<string, number> {
  const lines = metrics.matchAll(new RegExp(`^${name}\\{(?:[^}]*,)?${label}="([^"]+)"[^}]*\\} (\\S+)`, "gm"));
  const values: Record<string, number> = {};
  for (const [, value, figure] of lines) if (value !== undefined) values[value] = Number(figure);
  return values;
}

/** The answer of a node that was not reached. */
export const silent: OwnAnswer<LedgerAnswer> = { serves: false, heights: {} };

/** Asks orderers through their operations endpoint. */
export const ordererAsker: QuorumAsker<OrdererAnswer> = {
  rules: ordererRules,
  silent,
  ask: askOrderer,
  expiry: tlsExpiry,
};

/** Asks peers through their operations endpoint. */
export const peerAsker: QuorumAsker<PeerAnswer> = {
  rules: peerRules,
  silent,
  expiry: tlsExpiry,
  // If the chaincodes cannot be listed, the peer's state is unknown. It must not count as down, which would let it be stopped.
  async ask(service, member) {
    const answer = await askPeer(service, member);
    if (!answer.serves) return answer;
    const [containers, databases] = await Promise.all([
      service.guests("chaincode"),
      service.guests("couchdb"),
    ]);
    const chaincodes = containers.map(({ ready, env }) => ({
      packageId: env.find((entry) => entry.startsWith("CHAINCODE_ID="))?.split("=")[1] ?? "",
      ready: ready && databases.every((database) => database.ready),
    }));
    return { ...answer, chaincodes };
  },
};
