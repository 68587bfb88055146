import { X509Certificate } from "node:crypto";
import { httpPost, shortReason } from "../../runtime/exchange.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import type { FiscoNodeState } from "../../topology/fisco/health/readings.js";
import {
  type AnyMethod,
  type Method,
  methods,
  parseNodeState,
  parseRpcResult,
  requestBody,
} from "../../topology/fisco/health/rpc.js";
import { nodeDirectory } from "../../topology/fisco/node.js";
import type { SealerResponse } from "../../topology/fisco/quorum/consensus.js";
import { sealerRules } from "../../topology/fisco/quorum/sealer.js";
import type { MemberResponse, QuorumProbe } from "../gates/observe-members.js";
import type { GateMember } from "../specs.js";

/** Each node's first response after it started or became reachable. Progress is measured against this baseline. */
const baselineResponses = new Map<string, FiscoNodeState>();

/**
 * Queries a FISCO BCOS node through its JSON-RPC port, from its own server. A node has made progress if its height or
 * PBFT view has changed since the first probe, so at least two probes are needed. Never throws: an unresponsive node is
 * reported in `problem`.
 */
async function querySealer(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<SealerResponse>> {
  const key = keyOf(member);
  try {
    const last = await queryFiscoNode(service, member);
    const known = baselineResponses.get(key);
    const before = known === undefined || wasRestarted(known, last) ? last : known;
    baselineResponses.set(key, before);
    return {
      heights: { [`group ${groupOf(member)}`]: last.height },
      connected: last.peers.filter((id) => last.sealers.includes(id)).length,
      moving: last.height !== before.height || last.view !== before.view,
      readings: { first: before, last },
    };
  } catch (error) {
    forgetSealer(member);
    return { heights: {}, problem: shortReason(error) };
  }
}

/** Discards a stopped node's first responses, which are not a valid baseline after its next start. */
function forgetSealer(member: GateMember): void {
  baselineResponses.delete(keyOf(member));
}

/** Detects a restart. The view only increases while a node runs, and is reset by a restart. */
function wasRestarted(before: FiscoNodeState, last: FiscoNodeState): boolean {
  return last.height === before.height && last.view < before.view;
}

function keyOf({ server, container }: GateMember): string {
  return `${server.name} ${container}`;
}

/** Queries a node. @throws Error when it does not respond or its response is malformed */
export async function queryFiscoNode(service: ServiceHandle, member: GateMember): Promise<FiscoNodeState> {
  const responses = await Promise.all(
    methods.map(async (method) => [method, await call(service, member, method)]),
  );
  return parseNodeState(Object.fromEntries(responses) as Record<Method, string>);
}

/** Queries the hash of a node's block, in hex. @throws like {@link queryFiscoNode} */
export async function queryBlockHash(
  service: ServiceHandle,
  member: GateMember,
  number: number,
): Promise<string> {
  const method = "getBlockHashByNumber";
  return parseRpcResult(method, await call(service, member, method, `0x${number.toString(16)}`));
}

async function call(
  service: ServiceHandle,
  member: GateMember,
  method: AnyMethod,
  ...more: string[]
): Promise<string> {
  if (!member.operations) throw new Error(`${member.name}: the health check requires an RPC port`);
  const { host, port } = member.operations;
  const request = requestBody(method, groupOf(member), ...more);
  const { status, body } = await httpPost(await service.dial(host, port), host, "/", request);
  if (status !== 200) throw new Error(`${method} returned status ${status}`);
  return body;
}

/** Returns the ID of the chain's only group, which is stored in the member's `id`. */
function groupOf({ name, id }: GateMember): number {
  if (id === undefined) throw new Error(`${name}: the health check requires a group ID`);
  return id;
}

/** Probes FISCO BCOS sealers over JSON-RPC. */
export const sealerProbe: QuorumProbe<SealerResponse> = {
  rules: sealerRules,
  silent: { heights: {} },
  query: querySealer,
  // The certificate is read from its file, because a TLS handshake would require a client certificate.
  async expiry(service) {
    const { stdout } = await service.run(["cat", `${nodeDirectory}/conf/node.crt`]);
    return new Date(new X509Certificate(stdout).validTo);
  },
  stopped: forgetSealer,
};
