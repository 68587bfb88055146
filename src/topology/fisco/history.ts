import { isDeepStrictEqual } from "node:util";
import type { CaRotation } from "../../config/ca-rotation.js";
import type { Finding, RuleDescription } from "../../config/findings.js";
import { appliedResources, commandSpecs } from "../../state/applied.js";
import { restoreIn } from "../../state/in-progress.js";
import type { StoredResource } from "../../state/stored-resource.js";
import { phaseOutOfOrder, phaseValues } from "../ca-rotation.js";
import { type CertificateSummary, fingerprintOf } from "../formats/certificate-summary.js";
import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { byName, volumeName } from "../names.js";
import { requestedKey } from "./certificates/certificate.js";
import type { FiscoGenesisSettings } from "./genesis-record.js";
import { free } from "./membership.js";
import { networkFiles, sealerQuorum } from "./node.js";
import { chainDigest } from "./partners/files.js";
import { invitationOf, partnerNodes } from "./partners/plan.js";
import { highestCompatibility, isAir, isOlder, newestTested, securityFixes } from "./release.js";
import type { FiscoNode, FiscoPlan, Invitation, NodeEndpoint, PartnerNode, Standing } from "./types.js";

/** The nodes that a chain has ever had. Each update stores this record in the state before it changes a node. */
export interface ChainRecord {
  /** Increases with every change of the record, so that reverting a failed update also reconciles the membership. */
  readonly revision: number;
  readonly version: string;
  readonly nodes: Readonly<Record<string, RecordedNode>>;
  /** The nodes that partners have ever had, by ID. */
  readonly partnerNodes?: Readonly<Record<string, RecordedPartnerNode>>;
  /** The requests or the invitation in use, by agency. */
  readonly files?: Readonly<Record<string, RecordedFile>>;
}

type RecordedPartnerNode = Omit<PartnerNode, "id"> & Pick<RecordedNode, "joined" | "changed" | "removed">;

/** A file of another owner in the {@link ChainRecord}. */
export interface RecordedFile {
  readonly fingerprint: string;
  readonly created: string;
  /** What a later file must keep: the CA key of a request, or the chain of an invitation. */
  readonly identity: string;
}

/** A node in the {@link ChainRecord}. */
export interface RecordedNode extends Standing {
  readonly agency: string;
  readonly server: string;
  /** The revision in which it was added or last changed servers. */
  readonly joined: number;
  /** The last revision that changed its role, weight, keys, server or disk. 0 for the nodes of a chain without a record. */
  readonly changed: number;
  /** The directory of its ledger, if it has its own. */
  readonly directory?: string;
  /** The generation of its keys, if they were rotated. */
  readonly keys?: number;
  /** Set if it is no longer in the stack file. */
  readonly removed?: true;
}

/** The location of a node's container and ledger. */
interface NodeLocation {
  readonly name: string;
  readonly server: { readonly name: string };
  readonly volumes: readonly string[];
}

/** Rejects changes that a running chain cannot apply safely. */
export const fiscoChangeRule = {
  id: "fisco-change",
  severity: "error",
  holds:
    "an update must not create a chain of 3.2.0 to 3.2.6 outside the trial tier, downgrade the nodes, raise `compatibilityVersion` beyond 3.2.7 on a chain that was created with 3.2 and has permission control, skip or revert a phase of a CA rotation, return to a rotated key, rotate the key of the only sealer, change a node's agency, move more than one node or a node that is not deployed, or move or delete a member of another owner's chain",
  source: "FISCO BCOS operation manual: nodes are upgraded and moved one at a time; project rule",
} as const satisfies RuleDescription;

type State = readonly StoredResource[];

function storedGenesis(state: State): FiscoGenesisSettings | undefined {
  type Spec = { readonly genesisSettings: FiscoGenesisSettings };
  return appliedResources<Spec>(state, "fisco:GenesisRecord")[0]?.spec.genesisSettings;
}

/**
 * Returns the highest `compatibility_version` of a deployed chain. Only a block 0 of 3.3.0 or later stores
 * `auth_check_status`. From that version on, 3.16.4 reads a missing value as "off" (LedgerMethods.cpp), and it cannot be set before.
 */
function compatibilityLimit({ version, genesis }: FiscoPlan, state: State): string {
  const highest = highestCompatibility(version);
  const created = storedGenesis(state)?.version ?? highest;
  return genesis.permissionControl && isOlder(created, "3.3.0") && isOlder("3.2.7", highest)
    ? "3.2.7"
    : highest;
}

/** Returns the record in a state. If the first update failed before the record, the chain has the nodes of its genesis block. */
function storedRecord(state: State): ChainRecord | undefined {
  const [record] = appliedResources<ChainRecord>(state, "fisco:ChainRecord");
  if (record) return record.spec;
  const genesis = storedGenesis(state);
  if (!genesis) return undefined;
  const { version, nodes } = genesis;
  const recorded = Object.entries(nodes).map(([name, { agency, server, weight = 1 }]) => [
    name,
    { agency, server, joined: 0, changed: 0, role: weight > 0 ? "sealer" : "free", weight },
  ]);
  return { revision: 0, version, nodes: Object.fromEntries(recorded) };
}

/** Returns the record that an update with this plan stores. */
export function nextRecord(fisco: FiscoPlan, state: State): ChainRecord {
  const { version, nodes, rotatedKeys } = fisco;
  const last = storedRecord(state);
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
    partnerNodes: nextPartnerNodes(fisco, last?.partnerNodes ?? {}, waitingNodes(state), revision),
    files: recordedFiles(fisco),
  };
  const next = {
    version,
    nodes: Object.fromEntries<RecordedNode>([...current, ...former]),
    ...Object.fromEntries(Object.entries(others).filter(([, entries]) => Object.keys(entries).length > 0)),
  };
  return last && isDeepStrictEqual(last, { ...next, revision: last.revision }) ? last : { revision, ...next };
}

/** A node that is still waiting counts as changed, so that the next update runs the membership step again. */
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

/** Returns the names of the partners' nodes that the last completed update could not give their roles. */
export function waitingNodes(state: readonly Partial<Pick<StoredResource, "outputs">>[]): readonly string[] {
  return appliedResources(state, "fisco:ConsensusMembership")[0]?.result.waiting ?? [];
}

/** Returns the revision and version of the last update that completed all membership changes. */
export function completedUpdate(
  state: readonly Partial<Pick<StoredResource, "outputs">>[],
): Pick<ChainRecord, "revision" | "version"> | undefined {
  type Spec = { readonly revision: number; readonly chain: { readonly version: string } };
  const [step] = appliedResources<Spec>(state, "fisco:ConsensusMembership");
  return step && { revision: step.spec.revision, version: step.spec.chain.version };
}

/** Returns the last phase of a CA rotation that has reached every node. */
export function appliedRotation(
  state: readonly Partial<Pick<StoredResource, "outputs">>[],
): CaRotation | undefined {
  return appliedResources<Pick<FiscoPlan, "caRotation">>(state, "fisco:ConsensusMembership")[0]?.spec
    .caRotation;
}

/** Returns the key generations of the last completed update. */
export function appliedKeys(
  state: readonly Partial<Pick<StoredResource, "outputs">>[],
): Readonly<Record<string, number>> {
  return (
    appliedResources<Pick<FiscoPlan, "rotatedKeys">>(state, "fisco:ConsensusMembership")[0]?.spec
      .rotatedKeys ?? {}
  );
}

/** Returns the names of the deployed nodes that get a new ID in this update. */
export function rekeyedNodes({ nodes, rotatedKeys = {} }: FiscoPlan, state: State): string[] {
  const [applied, deployed] = [appliedKeys(state), storedRecord(state)?.nodes ?? {}];
  return nodes
    .map(({ name }) => name)
    .filter((name) => completedUpdate(state) && name in deployed && rotatedKeys[name] !== applied[name]);
}

/** A certificate that a chain has, or had. */
export interface RecordedCertificate extends CertificateSummary {
  /** When an update replaced or removed it, ISO 8601. */
  readonly date?: string;
}

/** Returns the certificates in the outputs of the chain's component. */
export function recordedCertificates(
  state: readonly { readonly type: string; readonly outputs?: unknown }[],
): readonly RecordedCertificate[] {
  return Object(state.find(({ type }) => type === "consortium:fisco:Chain")?.outputs).certificates ?? [];
}

/** The public values that `org export` reads from the outputs of the chain's component. */
export interface ExchangedOutputs {
  readonly csr?: string;
  readonly nodeIds?: Readonly<Record<string, string>>;
  /** By partner, each with the fingerprint of the request that it answers. */
  readonly invitations?: Readonly<
    Record<string, { readonly request: string; readonly invitation: Invitation }>
  >;
}

/** Returns the {@link ExchangedOutputs} in a state. */
export function exchangedOutputs(
  state: readonly { readonly type: string; readonly outputs?: unknown }[],
): ExchangedOutputs {
  return Object(state.find(({ type }) => type === "consortium:fisco:Chain")?.outputs).exchanged ?? {};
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
export function appliedNodes<Member extends NodeLocation>(state: State): ReadonlyMap<string, Member> {
  const specs = commandSpecs<{ readonly quorum: string; readonly member: Member }>(state, "request-deletion");
  return new Map(
    specs.filter(({ quorum }) => quorum === sealerQuorum).map(({ member }) => [member.name, member]),
  );
}

/** Returns the nodes whose ledger is planned on another server or disk than it was last applied on. */
export function movingNodes({ services }: Plan, state: State): PlannedService[] {
  const applied = appliedNodes(state);
  return services.filter((service) => {
    const was = applied.get(service.name);
    return (
      was !== undefined && (was.server.name !== service.server || was.volumes[0] !== service.volumes[0]?.name)
    );
  });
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
export function withHistory(plan: Plan, planned: FiscoPlan, state: State): Plan {
  const fisco = withPossibleKeys(planned, state);
  const record = nextRecord(fisco, state);
  const joined = ({ name }: { readonly name: string }) => record.nodes[name]?.joined ?? 0;
  const order = joinOrder(fisco, record);
  const dialledBy = (node: FiscoNode) => order.slice(0, order.indexOf(node));
  const withDials = (service: PlannedService): PlannedService => {
    const node = fisco.nodes.find(({ name }) => name === service.name);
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
function stayingSealers(fisco: FiscoPlan, state: State): FiscoNode[] {
  const [last, rekeyed] = [storedRecord(state), rekeyedNodes(fisco, state)];
  return fisco.nodes.filter(
    ({ name, role }) => role === "sealer" && last?.nodes[name]?.role === "sealer" && !rekeyed.includes(name),
  );
}

/**
 * Postpones the key rotations that this update cannot apply. Only a running chain can remove an old ID, so the restore of
 * a whole network postpones all of them. Otherwise, one sealer must keep its key.
 */
function withPossibleKeys(fisco: FiscoPlan, state: State): FiscoPlan {
  if (!fisco.rotatedKeys) return fisco;
  const [restore, applied] = [restoreIn(state), appliedKeys(state)];
  if (restore?.isOfNetwork && restore.isBeforeStart) return { ...fisco, rotatedKeys: applied };
  const [last, rekeyed] = [storedRecord(state), rekeyedNodes(fisco, state)];
  const sealers = fisco.nodes.filter(({ name, role }) => role === "sealer" && rekeyed.includes(name));
  // A sealer whose rotation has started cannot be the one.
  const held = sealers.findLast(
    ({ name }) => last?.nodes[name]?.role === "sealer" && last.nodes[name].keys === applied[name],
  );
  if (!held || sealers.length < 2 || stayingSealers(fisco, state).length > 0) return fisco;
  const { [held.name]: _postponed, ...others } = fisco.rotatedKeys;
  const kept = applied[held.name];
  return { ...fisco, rotatedKeys: kept === undefined ? others : { ...others, [held.name]: kept } };
}

/** Returns the changes of a plan that violate {@link fiscoChangeRule}. */
export function unsupportedChanges(plan: Plan, planned: FiscoPlan, state: State): Finding[] {
  const fisco = withPossibleKeys(planned, state);
  const last = storedRecord(state);
  const { id: rule, severity } = fiscoChangeRule;
  const [{ since, defect }] = securityFixes;
  if (!last)
    return plan.tier !== "trial" && isAir(fisco) && isOlder(fisco.version, since)
      ? [
          {
            path: "fisco.version",
            rule,
            severity,
            message: `a new chain cannot use this release, in which ${defect}`,
            found: fisco.version,
            allowed: `${since} or later`,
            remedy: `use "${newestTested}"`,
          },
        ]
      : [];
  const findings: Omit<Finding, "rule" | "severity">[] = [];
  // The membership step runs after all nodes were updated, so an upgrade that failed can still be reverted.
  const running = (completedUpdate(state) ?? last).version;
  if (isAir(fisco) && isOlder(fisco.version, running))
    findings.push({
      path: "fisco.version",
      message:
        "nodes cannot be downgraded, because an older version may not read the data that a newer one wrote",
      found: fisco.version,
      allowed: `${running} or later`,
      remedy: `restore version ${running} and its image`,
    });
  const [limit, desired] = [compatibilityLimit(fisco, state), fisco.systemConfig?.compatibility_version];
  if (desired && isOlder(limit, desired))
    findings.push({
      path: "fisco.compatibilityVersion",
      message:
        "on a chain that was created with 3.2, this value disables permission control, so any account could remove the sealers",
      found: desired,
      allowed: `up to ${limit}`,
      remedy: `set it to "${limit}"; a higher value requires a new chain`,
    });
  const misplaced = completedUpdate(state) && phaseOutOfOrder(fisco.caRotation, appliedRotation(state));
  if (misplaced) findings.push({ path: "fisco.caRotation", ...misplaced, ...phaseValues(fisco.caRotation) });
  for (const { name, agency } of fisco.nodes) {
    const was = last.nodes[name]?.agency ?? agency;
    if (was !== agency)
      findings.push({
        path: `fisco.agencies.${agency}.nodes.${name}`,
        message: `node ${name} cannot change agencies, because its key and volume belong to its first agency`,
        found: agency,
        allowed: was,
        remedy: `list ${name} under ${was}, or use a new name for the node of ${agency}`,
      });
  }
  const applied = appliedNodes(state);
  for (const { name, agency, server, dataDirectory } of fisco.nodes) {
    const was = last.nodes[name];
    const ledger = volumeName(plan.stack, name, "data");
    // `consortium recover server` removes the volume of a lost server from the state.
    if (!was || applied.has(name) || state.every((one) => one.name !== ledger)) continue;
    const [before, now] = [
      [was.server, was.directory],
      [server, dataDirectory],
    ].map((at) => at.filter(Boolean).join(":"));
    if (before !== now)
      findings.push({
        path: `fisco.agencies.${agency}.nodes.${name}`,
        message: `node ${name} cannot move while it is not deployed, because its ledger would stay behind`,
        found: String(now),
        allowed: String(before),
        remedy: "restore its server and dataDirectory, run pulumi up, and then move it",
      });
  }
  const moving = movingNodes(plan, state).map(({ name }) => name);
  // Only the founder can take a node out of consensus.
  for (const name of fisco.invitation ? applied.keys() : []) {
    const [was, isKept] = [last.nodes[name], fisco.nodes.some((node) => node.name === name)];
    if (moving.includes(name) || (!isKept && was?.role !== "free"))
      findings.push({
        path: `fisco.agencies.${was?.agency}.nodes.${name}`,
        message: `node ${name} cannot ${isKept ? "move" : "be deleted"}, because only the founder can take it out of consensus`,
        found: isKept ? "another server or dataDirectory" : "no entry",
        allowed: isKept
          ? "its current server and dataDirectory"
          : "the deletion of a node with the role free",
        remedy: `restore its entry${isKept ? ", and add another node instead. To remove this one," : ","} set role: free, run pulumi up, and send a new request. Delete the entry after the founder has applied that`,
      });
  }
  // An unfinished rotation can be reverted.
  for (const [name, generation] of Object.entries(appliedKeys(state))) {
    const found = planned.rotatedKeys?.[name];
    if ((found ?? 1) < generation)
      findings.push({
        path: `fisco.rotatedKeys.${name}`,
        message: `${name} cannot return to a key that was rotated, because that key may be stolen`,
        found: String(found ?? "no entry"),
        allowed: `${generation} or more`,
        remedy: `set it to ${generation}`,
      });
  }
  const holders = [
    ...fisco.nodes.map(({ name }) => name),
    ...fisco.agencies.map(({ name }) => `sdk@${name}`),
  ];
  // The entry of a removed node stays, so that its name cannot return with the old key.
  for (const name of Object.keys(planned.rotatedKeys ?? {}))
    if (!holders.includes(name) && !(name in last.nodes) && !(name in appliedKeys(state)))
      findings.push({
        path: `fisco.rotatedKeys.${name}`,
        message: "no node or SDK has this name, so no key would be rotated",
        found: name,
        allowed: holders.join(", "),
        remedy: "correct the name, or remove the entry",
      });
  const rekeyed = rekeyedNodes(fisco, state).filter((name) => fisco.rotatedKeys?.[name]);
  if (rekeyed.length > 0 && (stayingSealers(fisco, state).length === 0 || moving.length > 0))
    findings.push({
      path: "fisco.rotatedKeys",
      message: "a node leaves consensus while its key is rotated",
      found: `new keys for ${rekeyed.join(", ")}`,
      allowed: "an update in which another sealer keeps its key, and no node moves",
      remedy: "split the change into several updates. If the chain has one sealer, add a second one first",
    });
  if (moving.length > 1)
    findings.push({
      path: "fisco.agencies",
      message: "an update can move only one node, because the node is stopped while its ledger is copied",
      found: moving.join(", "),
      allowed: "a new server or dataDirectory for one node",
      remedy: `move ${moving[0]} first and the others in later updates`,
    });
  const warnings = rekeyedNodes(planned, state)
    .filter((name) => planned.rotatedKeys?.[name] !== fisco.rotatedKeys?.[name])
    .map(
      (name): Finding => ({
        ...{ path: `fisco.rotatedKeys.${name}`, rule, severity: "warning" },
        message: `${name} keeps its old key in this update, because the chain needs it`,
        remedy: "run pulumi up again afterwards",
      }),
    );
  if (
    completedUpdate(state) &&
    isOlder(running, fisco.version) &&
    !fisco.invitation &&
    isOlder(desired ?? storedGenesis(state)?.version ?? running, limit)
  )
    warnings.push({
      path: "fisco.compatibilityVersion",
      rule,
      severity: "warning",
      message: `the upgrade leaves those fixes of ${fisco.version} off that change how transactions are executed`,
      remedy: `once the new version has run well, set it to "${limit}"; see docs/networks/fisco-3.md`,
    });
  return [...findings.map((finding) => ({ ...finding, rule, severity })), ...warnings];
}
