import { exchange, shortReason } from "../../runtime/exchange.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import {
  type BrokerView,
  brokerRules,
  type KafkaResponse,
} from "../../topology/fabric/ordering/kafka/broker-rules.js";
import { mutualTlsExpiry, openClientPort } from "../gates/client-port.js";
import type { MemberResponse, QuorumProbe } from "../gates/quorum-probe.js";
import type { GateMember } from "../specs.js";
import { logDirsRequest, outOfSyncReplicas, readLogDirs } from "./kafka-log-dirs.js";
import { metadataRequest, readMetadata } from "./kafka-metadata.js";
import { responseLength } from "./kafka-wire.js";

/**
 * Queries a broker for its own view, over a connection from its own server. Never throws: an unresponsive broker is
 * reported as a finding.
 */
async function queryBroker(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<KafkaResponse>> {
  const correlation = 1;
  try {
    const view = readMetadata(await send(service, member, metadataRequest(correlation)), correlation);
    const own = view.brokers.find(({ id }) => id === member.id);
    if (own && (own.host !== member.host || own.port !== member.port))
      return { problem: `advertises ${own.host}:${own.port}, expected ${member.host}:${member.port}` };
    return { view: { ...view, ...(await queryReplicaSizes(service, member, view)) } };
  } catch (error) {
    return { problem: shortReason(error) };
  }
}

/** Queries the sizes of the broker's out-of-sync replicas, if there are any. */
async function queryReplicaSizes(
  service: ServiceHandle,
  member: GateMember,
  view: BrokerView,
): Promise<Pick<BrokerView, "copied">> {
  const behind = member.id === undefined ? [] : outOfSyncReplicas(view, member.id);
  if (behind.length === 0) return {};
  const correlation = 2;
  // The sizes only show progress. The replica is already known to be behind, so a failure is ignored.
  const response = await send(service, member, logDirsRequest(correlation, behind)).catch(() => undefined);
  return response === undefined ? {} : { copied: readLogDirs(response, correlation) };
}

/** Sends one request to a broker. @returns the length-prefixed response */
export async function send(service: ServiceHandle, member: GateMember, request: Buffer): Promise<Buffer> {
  return exchange(await openClientPort(service, member), request, responseLength);
}

/** Probes brokers for their metadata. */
export const kafkaProbe: QuorumProbe<KafkaResponse> = {
  rules: brokerRules,
  silent: {},
  query: queryBroker,
  expiry: mutualTlsExpiry,
};
