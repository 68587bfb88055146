import { conditionOf, type Reason } from "../../../runtime/condition.js";
import { httpGet, shortReason } from "../../../runtime/exchange.js";
import type { ServiceHandle } from "../../../runtime/runtime.js";
import {
  type LedgerResponse,
  type OrdererResponse,
  ordererRules,
  type PeerResponse,
  peerRules,
} from "../../../topology/fabric/health/quorums/ledgers.js";
import { peerDataPath, progressFile } from "../../../topology/fabric/plan/peer-start.js";
import type { ObservedTrust } from "../../../topology/plan/monitoring/trust.js";
import type { ValidationCounters } from "../../../topology/plan/monitoring/validations.js";
import { tlsCertificate } from "../../gates/client-port.js";
import type { MemberResponse, QuorumProbe } from "../../gates/observe-members.js";
import type { GateMember } from "../../specs.js";
import { probeTls } from "../../tls-over.js";
import { queryTrust } from "./trust.js";

/**
 * Returns an orderer's reachability, its block heights, and the channels that have not connected to Kafka yet. An
 * orderer opens its port before its channels connect to Kafka, and rejects a channel's transactions until that channel
 * is connected. Avoids `/healthz`, because on Kafka each such call writes to the topic. Never throws: an unresponsive
 * orderer is reported as a finding.
 */
function queryOrderer(service: ServiceHandle, member: GateMember): Promise<MemberResponse<OrdererResponse>> {
  return queryFabricNode(service, member, async (metrics) => {
    const waiting = channelsNotConnected(metrics);
    // These metrics are updated only once a minute, so also check the log since the last start.
    const done = waiting.length === 0 ? [] : readStarted(await service.searchLog(started));
    return { starting: waiting.filter((channel) => !done.includes(channel)) };
  });
}

/**
 * Returns a peer's readiness, block heights and gossip membership count. Readiness is tested with a TLS handshake,
 * because a peer already listens, reports heights and responds to `/healthz` while it rebuilds its state database.
 */
export async function queryPeer(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<PeerResponse>> {
  let isListening = false;
  try {
    const socket = await service.dial(member.server.address, member.port);
    isListening = true;
    await probeTls(socket, "h2");
  } catch (error) {
    const queryProgress = async () =>
      (await queryAwaited(service)) || (isListening && (await queryReplay(service, member)));
    const replay = !member.quiet && (await queryProgress().catch(() => undefined));
    return { ...unreachableResponse, problem: shortReason(error), ...(replay && { replay }) };
  }
  return queryFabricNode(service, member, (metrics) => ({
    peersKnown: byLabel(metrics, "gossip_membership_total_peers_known", "channel"),
    ...(member.quiet && { validations: readValidations(metrics) }),
  }));
}

/** Parses a peer's counters of validation codes, which also have labels for the chaincode and the transaction's type. */
export function readValidations(metrics: string): ValidationCounters {
  const stored = byLabel(metrics, "ledger_blockstorage_commit_time_count", "channel");
  const applied = byLabel(metrics, "ledger_block_processing_time_count", "channel");
  const channels = new Map(
    Object.entries(readHeights(metrics)).map(([channel, height]) => {
      const codes: Record<string, number> = {};
      return [channel, { height, stored: stored[channel] ?? 0, applied: applied[channel] ?? 0, codes }];
    }),
  );
  // A client chooses the chaincode's name, so the labels are matched from the end.
  const counts =
    /^ledger_transaction_count\{.*,channel="([^"]+)",transaction_type="\w+",validation_code="(\w+)"\} (\S+)$/gm;
  for (const [, channel = "", code = "", count] of metrics.matchAll(counts)) {
    const { codes } = channels.get(channel) ?? {};
    if (codes) codes[code] = (codes[code] ?? 0) + Number(count);
  }
  const [, started] = /^process_start_time_seconds (\S+)/m.exec(metrics) ?? [];
  // Without it, a restart would look like a difference.
  return {
    process: Number(started ?? 0),
    atMs: Date.now(),
    channels: started === undefined ? {} : Object.fromEntries(channels),
  };
}

/** Returns the progress of a peer that fetches blocks before it serves clients. Empty for any other peer. */
async function queryAwaited(service: ServiceHandle): Promise<Reason> {
  const { stdout } = await service.run(["cat", `${peerDataPath}/${progressFile}`]);
  // The format of the peer's start script, whose change would replace every peer.
  const [, text = "", at, of] =
    /^(serves no client [\w .:-]{1,400}?)(?:height (\d+) of (\d+))?$/m.exec(stdout) ?? [];
  return at === undefined ? text : conditionOf(text, { at: Number(at), of: Number(of) });
}

/** A peer has no metric for a replay. It logs every 1,000th block at the level info, so its reads are the finer measure. */
async function queryReplay(service: ServiceHandle, member: GateMember): Promise<Reason | undefined> {
  const node = await queryFabricNode(service, member, (metrics) => ({
    isStarting: !/^grpc_comm_conn_opened/m.test(metrics),
  }));
  if (!("isStarting" in node && node.isStarting)) return undefined;
  const [log, io] = await Promise.all([
    service.searchLog("Recommitt", { tail: 50_000 }),
    service.run(["cat", "/proc/1/io"]),
  ]);
  return describeReplay(log, Number(/^rchar: (\d+)/m.exec(io.stdout)?.[1] ?? 0));
}

/** Reads are counted in such steps, which the probes of an idle peer do not reach within a gate's deadline. */
const readStepMiB = 8;

/** Describes a starting peer's replay from its log (kvledger/kv_ledger.go) and the bytes that it has read. */
export function describeReplay(log: string, readBytes: number): Reason | undefined {
  const passes = log.split("Recommitting lost blocks");
  const pass = passes.at(-1) ?? "";
  const [, first, last] = /^ - firstBlockNum=(\d+), lastBlockNum=(\d+)/.exec(pass) ?? [];
  const readMiB = Math.floor(readBytes / 1024 ** 2 / readStepMiB) * readStepMiB;
  if (last === undefined || pass.includes("Recommitted lost blocks"))
    return readMiB > 0 ? `is opening its ledgers, and has read ${readMiB} MiB` : undefined;
  const at = [...pass.matchAll(/Recommitting block \[(\d+)\]/g)].at(-1)?.[1] ?? first;
  return conditionOf(
    `is replaying its blocks (pass ${passes.length - 1}): `,
    { at: Number(at), of: Number(last) + 1 },
    `, and has read ${readMiB} MiB`,
  );
}

/** Checks that a node's client port accepts connections, and parses its heights and, with `read`, other metrics. Never throws. */
export async function queryFabricNode<Read>(
  service: ServiceHandle,
  member: GateMember,
  read: (metrics: string) => Read | Promise<Read>,
): Promise<MemberResponse<LedgerResponse> | (Read & MemberResponse<LedgerResponse>)> {
  if (!member.operations)
    throw new Error(`${member.name} has no operations endpoint, which its gate requires`);
  const { host, port } = member.operations;
  try {
    if (!member.quiet) (await service.dial(member.server.address, member.port)).destroy();
    const { status, body } = await httpGet(await service.dial(host, port), host, "/metrics");
    if (status !== 200) throw new Error(`/metrics returned ${status}; is the metrics provider prometheus?`);
    const metrics = member.ignoredLedger ? body.replaceAll(`channel="${member.ignoredLedger}"`, "") : body;
    return { serves: true, heights: readHeights(metrics), ...(await read(metrics)) };
  } catch (error) {
    return { ...unreachableResponse, problem: shortReason(error) };
  }
}

/** Parses heights by channel from Prometheus text, e.g. `ledger_blockchain_height{channel="mychannel"} 5`. */
export function readHeights(metrics: string): Record<string, number> {
  return byLabel(metrics, "ledger_blockchain_height", "channel");
}

/**
 * Returns the Kafka channels to which an orderer has sent nothing since it started. An orderer posts a CONNECT message
 * as soon as it connects a channel to Kafka, and its metrics count messages per topic (named after the channel). The
 * result is empty for other consensus types.
 */
export function channelsNotConnected(metrics: string): string[] {
  const posted = byLabel(metrics, "consensus_kafka_records_per_request", "topic");
  return Object.keys(byLabel(metrics, "consensus_kafka_last_offset_persisted", "channel")).filter(
    // In metrics, the Kafka client replaces the dots in a topic name with underscores.
    (channel) => !(channel.replaceAll(".", "_") in posted),
  );
}

/** The message that an orderer logs when a channel has started. It is omitted at levels less verbose than info. */
const started = "Start phase completed successfully";

/** Parses the started channels from an orderer's log. */
export function readStarted(log: string): string[] {
  return [...log.matchAll(/\[channel: ([^\]]+)\] Start phase completed successfully/g)].flatMap(
    ([, channel]) => channel ?? [],
  );
}

/** Parses a metric's values from Prometheus text, keyed by one of its labels. */
export function byLabel(metrics: string, name: string, label: string): Record<string, number> {
  const lines = metrics.matchAll(new RegExp(`^${name}\\{(?:[^}]*,)?${label}="([^"]+)"[^}]*\\} (\\S+)`, "gm"));
  const values: Record<string, number> = {};
  for (const [, value, figure] of lines) if (value !== undefined) values[value] = Number(figure);
  return values;
}

/** The probe result of an unreachable node. */
export const unreachableResponse: MemberResponse<LedgerResponse> = { serves: false, heights: {} };

/** Probes orderers through their operations endpoint. */
export const ordererProbe: QuorumProbe<OrdererResponse> = {
  rules: ordererRules,
  silent: unreachableResponse,
  query: queryOrderer,
  certificate: tlsCertificate,
};

/** Probes peers through their operations endpoint. */
export const peerProbe: QuorumProbe<PeerResponse> = {
  rules: peerRules,
  silent: unreachableResponse,
  certificate: tlsCertificate,
  async trust(service, { server, port }, { heights }, requests) {
    const observed: Record<string, ObservedTrust> = {};
    for (const [channel, request] of Object.entries(requests).filter(([name]) =>
      Object.hasOwn(heights, name),
    ))
      try {
        observed[channel] = await queryTrust(
          await service.dial(server.address, port),
          Buffer.from(request, "base64"),
        );
      } catch {
        // The channel's policy may deny the request, and a peer that is down has its own alert.
      }
    return observed;
  },
  // If the chaincodes cannot be listed, the peer's state is unknown. Throw instead of reporting the peer as down,
  // because the quorum check allows a member that is down to be stopped.
  async query(service, member) {
    const response = await queryPeer(service, member);
    // An exporter cannot list containers, and probes each chaincode itself.
    if (!response.serves || member.quiet) return response;
    const [containers, databases] = await Promise.all([
      service.auxiliaryContainers("chaincode"),
      service.auxiliaryContainers("couchdb"),
    ]);
    const chaincodes = containers.map(({ ready, env }) => ({
      packageId: env.find((entry) => entry.startsWith("CHAINCODE_ID="))?.split("=")[1] ?? "",
      ready: ready && databases.every((database) => database.ready),
    }));
    return { ...response, chaincodes };
  },
};
