import { X509Certificate } from "node:crypto";
import { httpPost, shortReason } from "../../hosts/exchange.js";
import type { ReachedService } from "../../hosts/reach.js";
import type { NodeAnswers } from "../../topology/fisco/health/readings.js";
import {
  type AnyMethod,
  answersOf,
  type Method,
  methods,
  requestBody,
  resultOf,
} from "../../topology/fisco/health/rpc.js";
import { nodeFolder } from "../../topology/fisco/node.js";
import type { SealerAnswer } from "../../topology/fisco/quorum/consensus.js";
import { sealerRules } from "../../topology/fisco/quorum/sealer.js";
import type { OwnAnswer, QuorumAsker } from "../gates/asker.js";
import type { GateMember } from "../specs.js";

/** Each node's first responses since it last became responsive. Progress is measured against them. */
const first = new Map<string, NodeAnswers>();

/**
 * Queries a FISCO BCOS node through its JSON-RPC port, from its own server. A node makes progress when its height or
 * view differs from the first probe, so detecting it takes two probes. Never throws: an unresponsive node is reported
 * as a finding.
 */
export async function askSealer(
  service: ReachedService,
  member: GateMember,
): Promise<OwnAnswer<SealerAnswer>> {
  const key = keyOf(member);
  try {
    const last = await askNode(service, member);
    const known = first.get(key);
    const before = known === undefined || beganAnew(known, last) ? last : known;
    first.set(key, before);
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
export function forgetSealer(member: GateMember): void {
  first.delete(keyOf(member));
}

/** Detects a restart. The view only increases while a node runs, and is reset by a restart. */
function beganAnew(before: NodeAnswers, last: NodeAnswers): boolean {
  return last.height === before.height && last.view < before.view;
}

function keyOf({ server, container }: GateMember): string {
  return `${server.name} ${container}`;
}

/** Queries a node. @throws Error when it does not respond, AnswerError when its response is malformed */
export async function askNode(service: ReachedService, member: GateMember): Promise<NodeAnswers> {
  const answers = await Promise.all(
    methods.map(async (method) => [method, await call(service, member, method)]),
  );
  return answersOf(Object.fromEntries(answers) as Record<Method, string>);
}

/** Queries the hash of a node's block, in hex. @throws like {@link askNode} */
export async function askBlockHash(
  service: ReachedService,
  member: GateMember,
  number: number,
): Promise<string> {
  const method = "getBlockHashByNumber";
  return resultOf(method, await call(service, member, method, `0x${number.toString(16)}`));
}

async function call(
  service: ReachedService,
  member: GateMember,
  method: AnyMethod,
  ...more: string[]
): Promise<string> {
  if (!member.operations) throw new Error(`${member.name}: its gate needs the RPC port`);
  const { host, port } = member.operations;
  const request = requestBody(method, groupOf(member), ...more);
  const { status, body } = await httpPost(await service.dial(host, port), host, "/", request);
  if (status !== 200) throw new Error(`${method} returned status ${status}`);
  return body;
}

/** Returns the chain's only group, whose number is the member's ID. */
function groupOf({ name, id }: GateMember): number {
  if (id === undefined) throw new Error(`${name}: its gate needs the ID of its group`);
  return id;
}

/** Probes FISCO BCOS sealers over JSON-RPC. */
export const sealerAsker: QuorumAsker<SealerAnswer> = {
  rules: sealerRules,
  silent: { heights: {} },
  ask: askSealer,
  // Read from the file, because a TLS handshake requires a client certificate of the chain.
  async expiry(service) {
    const { stdout } = await service.run(["cat", `${nodeFolder}/conf/node.crt`]);
    return new Date(new X509Certificate(stdout).validTo);
  },
  stopped: forgetSealer,
};
