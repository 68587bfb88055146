import { isDeepStrictEqual } from "node:util";
import { requestedKey } from "../../../protocols/fisco/certificate.js";
import { type CertificateSummary, fingerprintOf } from "../../../protocols/formats/certificate-summary.js";
import { restoreIn } from "../../../state/in-progress.js";
import type { StoredMember } from "../../../state/quorums.js";
import type { Status } from "../../../state/status.js";
import { ledgerMoves } from "../../changes/ledger-moves.js";
import type { Plan } from "../../plan/model/plan.js";
import type { PlannedService } from "../../plan/model/service.js";
import { byName } from "../../plan/names.js";
import { allNamed } from "../../plan/services-on.js";
import { networkFiles, sealerQuorum } from "../plan/node.js";
import { chainDigest } from "../plan/partners/files.js";
import { invitationOf, partnerNodes } from "../plan/partners/plan.js";
import type { FiscoNode, FiscoPlan, NodeEndpoint, PartnerNode } from "../plan/types.js";
import type {
  ChainRecord,
  RecordedCertificate,
  RecordedFile,
  RecordedNode,
  RecordedPartnerNode,
} from "../state.js";
import { deployedChain } from "../state.js";
import { free } from "./membership.js";

/** Returns the record that an update with this plan stores. */
export function nextRecord(fisco: FiscoPlan, status: Status): ChainRecord {
  const { version, nodes, rotatedKeys } = fisco;
  const { record: last, waitingNodes } = deployedChain(status);
  const revision = (last?.revision ?? 0) + 1;
  const withChanged = (name: string, node: Omit<RecordedNode, "changed">): [string, RecordedNode] => {
    const { changed = revision, ...was } = last?.nodes[name] ?? {};
    return [name, { ...node, changed: isDeepStrictEqual(was, node) ? changed : revision }];
  };
  const current = nodes.map(({ name, agency, server, role, weight, dataDirectory: directory }) => {
    const was = last?.nodes[name];
    const joined = was && !was.removed && was.server === server ? was.joined : revision;
    const keys = rotatedKeys?.[name];
    const optional = { ...(directory ? { directory } : {}), ...(keys ? { keys } : {}) };
    return withChanged(name, { agency, server, joined, role, weight, ...optional });
  });
  const former = Object.entries(last?.nodes ?? {})
    .filter(([name]) => nodes.every((node) => node.name !== name))
    .map(([name, { changed: _, ...was }]) => withChanged(name, { ...was, ...free, removed: true }));
  const others = {
    partnerNodes: nextPartnerNodes(fisco, last?.partnerNodes ?? {}, waitingNodes, revision),
    files: recordedFiles(fisco),
  };
  const next = {
    version,
    nodes: Object.fromEntries<RecordedNode>([...current, ...former]),
    ...Object.fromEntries(Object.entries(others).filter(([, entries]) => Object.keys(entries).length > 0)),
  };
  return last && isDeepStrictEqual(last, { ...next, revision: last.revision }) ? last : { revision, ...next };
}

/** A node that is still waiting counts as changed, so that the next update runs the membership action again. */
function nextPartnerNodes(
  fisco: FiscoPlan,
  last: Readonly<Record<string, RecordedPartnerNode>>,
  waiting: readonly string[],
  revision: number,
): Record<string, RecordedPartnerNode> {
  const next: Record<string, RecordedPartnerNode> = {};
  const store = (id: string, node: Omit<RecordedPartnerNode, "changed">) => {
    const { changed = revision, ...was } = last[id] ?? {};
    const isSettled = isDeepStrictEqual(was, node) && (node.removed || !waiting.includes(node.name));
    next[id] = { ...node, changed: isSettled ? changed : revision };
  };
  for (const [id, { changed: _, ...was }] of Object.entries(last))
    store(id, { ...was, ...free, removed: true });
  // A node keeps its place in the order even if its address changes, because its owner's invitation has that order.
  for (const { id, ...node } of partnerNodes(fisco))
    store(id, { ...node, joined: last[id]?.joined ?? revision });
  return next;
}

/** Returns the record of each file of another owner in a plan. */
export function recordedFiles(fisco: FiscoPlan): Record<string, RecordedFile> {
  const invitation = invitationOf(fisco);
  const files = invitation
    ? [{ ...invitation, identity: chainDigest(invitation) }]
    : (fisco.partners ?? []).map(({ request }) => ({
        ...request,
        identity: fingerprintOf(requestedKey(request.csr)),
      }));
  return Object.fromEntries(
    files.map(({ agency, fingerprint, created, identity }) => [agency, { fingerprint, created, identity }]),
  );
}

/** Returns the names of the deployed nodes that get a new ID in this update. */
export function rekeyedNodes({ nodes, rotatedKeys = {} }: FiscoPlan, status: Status): string[] {
  const { completed, appliedKeys, record } = deployedChain(status);
  if (!completed || !record) return [];
  return nodes
    .map(({ name }) => name)
    .filter((name) => name in record.nodes && rotatedKeys[name] !== appliedKeys[name]);
}

/** Returns the current certificates, followed by all earlier ones with the date of their retirement. */
export function withRetired(
  current: readonly CertificateSummary[],
  earlier: readonly RecordedCertificate[],
  now: Date,
): RecordedCertificate[] {
  const retired = earlier.filter(
    ({ serial, key }) => !current.some((one) => one.serial === serial && one.key === key),
  );
  return [...current, ...retired.map((one) => ({ date: now.toISOString(), ...one }))];
}

/** Returns the nodes as they were last applied, by name. A node is listed until its container is deleted. */
export function appliedNodes({ deployedMembers }: Status): ReadonlyMap<string, StoredMember> {
  return new Map(
    deployedMembers
      .filter(({ quorum }) => quorum === sealerQuorum)
      .map(({ member }) => [member.name, member]),
  );
}

/** Returns the nodes whose container is on another server or disk than planned. */
export function movingNodes(plan: Plan, status: Status): PlannedService[] {
  return ledgerMoves(plan, status)
    .filter(({ service, pending }) => pending.includes("container") && appliedNodes(status).has(service.name))
    .map(({ service }) => service);
}

/** Returns the nodes of all owners in the order in which they joined. An agency takes it from its invitation. */
export function joinOrder(fisco: FiscoPlan, record: ChainRecord): NodeEndpoint[] {
  const joined = (node: FiscoNode | PartnerNode) =>
    ("id" in node ? record.partnerNodes?.[node.id] : record.nodes[node.name])?.joined ?? 0;
  const known = [...fisco.nodes, ...partnerNodes(fisco)].sort(
    (a, b) => joined(a) - joined(b) || byName(a.name, b.name),
  );
  const invitation = invitationOf(fisco);
  const invited = invitation?.nodes.flatMap((node) =>
    node.agency === invitation.agency
      ? known.filter(({ name }) => name === node.name)
      : { ...node, name: `${node.agency}/${node.name}` },
  );
  return [...new Set([...(invited ?? []), ...known])];
}

/**
 * Adapts a plan to the chain's history. A node that was added or moved dials all nodes that were there before it, so it
 * is connected without a restart of any of them. Such nodes are also updated first, so that a connection is never
 * dropped by one node before the other dials it.
 */
export function withHistory(plan: Plan, planned: FiscoPlan, status: Status): Plan {
  const fisco = withPossibleKeys(planned, status);
  const record = nextRecord(fisco, status);
  const joined = ({ name }: { readonly name: string }) => record.nodes[name]?.joined ?? 0;
  const order = joinOrder(fisco, record);
  const dialledBy = (node: FiscoNode) => order.slice(0, order.indexOf(node));
  const withDials = (service: PlannedService): PlannedService => {
    const [node] = allNamed(fisco.nodes, service.name);
    const files = node ? networkFiles(fisco, node, dialledBy(node)) : [];
    return {
      ...service,
      files: service.files.map((file) => files.find(({ path }) => path === file.path) ?? file),
    };
  };
  const nodes = fisco.nodes.map((node) => ({ ...node, dials: dialledBy(node).map(({ name }) => name) }));
  return {
    ...plan,
    services: plan.services.map(withDials),
    quorums: plan.quorums.map((quorum) =>
      quorum.name === sealerQuorum
        ? { ...quorum, members: quorum.members.map(withDials).sort((a, b) => joined(b) - joined(a)) }
        : quorum,
    ),
    networks: { ...plan.networks, fisco: { ...fisco, nodes } },
  };
}

/** Returns the sealers that stay sealers with their current IDs. */
export function stayingSealers(fisco: FiscoPlan, status: Status): FiscoNode[] {
  const last = deployedChain(status).record;
  const rekeyed = rekeyedNodes(fisco, status);
  return fisco.nodes.filter(
    ({ name, role }) => role === "sealer" && last?.nodes[name]?.role === "sealer" && !rekeyed.includes(name),
  );
}

/**
 * Postpones the key rotations that this update cannot apply. Only a running chain can remove an old ID, so the restore of
 * a whole network postpones all of them. Otherwise, one sealer must keep its key.
 */
export function withPossibleKeys(fisco: FiscoPlan, status: Status): FiscoPlan {
  if (!fisco.rotatedKeys) return fisco;
  const restore = restoreIn(status);
  const { appliedKeys: applied, record: last } = deployedChain(status);
  if (restore?.isOfNetwork && restore.isBeforeStart) return { ...fisco, rotatedKeys: applied };
  const rekeyed = rekeyedNodes(fisco, status);
  const sealers = fisco.nodes.filter(({ name, role }) => role === "sealer" && rekeyed.includes(name));
  // A sealer whose rotation has started cannot be the one.
  const held = sealers.findLast(
    ({ name }) => last?.nodes[name]?.role === "sealer" && last.nodes[name].keys === applied[name],
  );
  if (!held || sealers.length < 2 || stayingSealers(fisco, status).length > 0) return fisco;
  const { [held.name]: _postponed, ...others } = fisco.rotatedKeys;
  const kept = applied[held.name];
  return { ...fisco, rotatedKeys: kept === undefined ? others : { ...others, [held.name]: kept } };
}
