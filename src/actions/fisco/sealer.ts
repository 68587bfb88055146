import { X509Certificate } from "node:crypto";
import type { FiscoNodeState } from "../../protocols/fisco/readings.js";
import { catTlsFiles, nodeDirectory } from "../../protocols/fisco/release.js";
import { type NodeRpc, rpc29, rpcAir, type Transport } from "../../protocols/fisco/rpc.js";
import { sm2ScalarIn } from "../../protocols/fisco/sm.js";
import { type HttpResponse, httpPost, persistentPost, shortReason } from "../../runtime/exchange.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { scopedCache } from "../../runtime/scope.js";
import { outputOf } from "../../runtime/shell.js";
import type { SealerResponse } from "../../topology/fisco/health/quorum/consensus.js";
import { sealerRules } from "../../topology/fisco/health/quorum/sealer.js";
import { trustId } from "../../topology/plan/monitoring/trust.js";
import type { MemberResponse, QuorumProbe } from "../gates/observe-members.js";
import type { GateMember } from "../specs.js";
import { type TlsClient, tlsOver } from "../tls-over.js";
import { smTlsOver } from "./sm-tls.js";

/** Each node's earlier responses since it started or became reachable. Progress is measured against the first. */
const baselines = scopedCache<readonly { readonly state: FiscoNodeState; readonly at: number }[]>();

/** A baseline is one to two such periods old, so that a long-running probe notices a later stall. */
const baselineMs = 60_000;

/** Each 3.x node's TLS files, which are cached because gates poll several times a second. */
const credentials = scopedCache<Promise<Required<TlsClient>>>();

/**
 * Queries a FISCO BCOS node through its JSON-RPC port, from its own server. Progress is measured since the first probe,
 * so it may take several probes to observe. Never throws: an unresponsive node is reported in `problem`.
 */
async function querySealer(
  service: ServiceHandle,
  member: GateMember,
): Promise<MemberResponse<SealerResponse>> {
  try {
    const last = await rpcOf(service, member).state();
    const known = baselines().get(keyOf(member));
    const now = { state: last, at: Date.now() };
    const earlier = known?.[0] && !wasRestarted(known[0].state, last) ? known : [];
    const kept = now.at - (earlier.at(-1)?.at ?? 0) > baselineMs ? [...earlier.slice(-1), now] : earlier;
    const [first = now] = kept;
    baselines().set(keyOf(member), kept);
    return {
      heights: { [`group ${last.group}`]: last.height },
      readings: { first: first.state, last, seconds: (Date.now() - first.at) / 1000 },
    };
  } catch (error) {
    forgetSealer(member);
    return { heights: {}, problem: shortReason(error) };
  }
}

/** Discards what is known about a stopped node, because its container may be replaced. */
function forgetSealer(member: GateMember): void {
  baselines().delete(keyOf(member));
  credentials().delete(keyOf(member));
}

/** Detects a restart. The view only increases while a node runs, and is reset by a restart. */
function wasRestarted(before: FiscoNodeState, last: FiscoNodeState): boolean {
  return last.height === before.height && last.view < before.view;
}

function keyOf({ server, container }: GateMember): string {
  return `${server.name} ${container}`;
}

/** Returns a node's RPC. Only a 2.9 node has a member ID, which is the ID of its group. */
export function rpcOf(service: ServiceHandle, member: GateMember): NodeRpc {
  const transport = transportOf(service, member);
  return member.id === undefined ? rpcAir(transport) : rpc29(transport, member.id);
}

/** Returns the connection to a node's RPC port. */
export function transportOf(service: ServiceHandle, member: GateMember): Transport {
  const { name, id, operations } = member;
  if (!operations) throw new Error(`${name}: the health check requires an RPC port`);
  const { host, port } = operations;
  const dial = () => service.dial(host, port);
  if (id !== undefined) return async (request) => bodyOf(await httpPost(await dial(), host, "/", request));
  const post = persistentPost(host, async () => {
    const client = member.client ?? (await credentialsOf(service, member));
    return (sm2ScalarIn(client.key ?? "") ? smTlsOver : tlsOver)(await dial(), name, client);
  });
  return async (request) => bodyOf(await post(request));
}

function bodyOf({ status, body }: HttpResponse): string {
  if (status !== 200) throw new Error(`the RPC port returned status ${status}`);
  return body;
}

/**
 * Reads a 3.x node's own TLS files, which its RPC port accepts as those of a client. Commands can therefore probe a
 * chain without access to the secrets in the Pulumi state.
 */
function credentialsOf(service: ServiceHandle, member: GateMember): Promise<Required<TlsClient>> {
  const read = async () => {
    const text = outputOf(
      member.server.name,
      "reading the node's TLS files",
      await service.run(catTlsFiles("ca.crt", "ssl.crt", "ssl.key")),
    );
    const blocks: string[] = text.match(/-----BEGIN [^-]+-----[^-]+-----END [^-]+-----/g) ?? [];
    const key = blocks.pop() ?? "";
    // ca.crt may have several CAs. The node's own chain starts with a leaf.
    const leaf = blocks.findIndex((pem, index) => index > 0 && !new X509Certificate(pem).ca);
    return { ca: blocks.slice(0, leaf).join("\n"), key, certificate: blocks.slice(leaf).join("\n") };
  };
  const known = credentials().get(keyOf(member)) ?? read();
  credentials().set(keyOf(member), known);
  known.catch(() => credentials().delete(keyOf(member)));
  return known;
}

/** Probes FISCO BCOS nodes over JSON-RPC. */
export const sealerProbe: QuorumProbe<SealerResponse> = {
  rules: sealerRules,
  silent: { heights: {} },
  query: querySealer,
  async trust(_service, _member, { heights, readings }) {
    const { sealers = {}, observers = [] } = readings?.last ?? {};
    const trusted = [...Object.keys(sealers), ...observers].map(trustId);
    return Object.fromEntries(Object.keys(heights).map((group) => [group, { revocations: {}, trusted }]));
  },
  // The certificate is read from its file, because a TLS handshake fails once it has expired.
  async certificate(service, member) {
    const pem =
      member.id === undefined
        ? (await credentialsOf(service, member)).certificate
        : (await service.run(["cat", `${nodeDirectory}/conf/node.crt`])).stdout;
    return new X509Certificate(pem);
  },
  stopped: forgetSealer,
};
