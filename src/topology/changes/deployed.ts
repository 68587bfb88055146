import { isDeepStrictEqual } from "node:util";
import { type Finding, hasErrors } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { locate } from "../../config/servers.js";
import { isPod } from "../../runtime/pod.js";
import type { Identity } from "../../state/deployment.js";
import { restoreIn } from "../../state/in-progress.js";
import type { QuorumStatus } from "../../state/quorums.js";
import type { Status } from "../../state/status.js";
import type { CheckedUpdate } from "../network-type.js";
import { networkTypes } from "../networks.js";
import { quorumOfService, savedServices } from "../plan/backup.js";
import type { Packages } from "../plan/context.js";
import type { Plan } from "../plan/model/plan.js";
import { appliedPlan } from "../plan/model/plan.js";
import { sshTarget } from "../plan/plan.js";
import { allNamed } from "../plan/services-on.js";
import { newImageRefusals } from "../rules/index.js";
import type { GenesisHistory } from "./genesis-settings.js";
import { currentGenesisSettings } from "./genesis-settings.js";
import {
  identityChanges,
  identityRule,
  inRestore,
  memberTrait,
  type PlannedIdentity,
  targetIdentities,
} from "./identities.js";

/** Short image IDs by image name. */
type ImageIds = Readonly<Record<string, string>>;

const histories = networkTypes.flatMap(({ key, history }) => (history ? { key, ...history } : []));

/** After `pulumi stack rename`, every other check would report its own symptom. */
function renamedStack({ stack }: Plan, { teardown, namespace }: Status): Finding | undefined {
  const deployed = (teardown ?? namespace)?.stack;
  if (deployed === undefined || deployed === stack) return undefined;
  return {
    path: "stack",
    rule: identityRule.id,
    severity: identityRule.severity,
    message: "a deployed stack cannot be renamed, because its containers and volumes have its name",
    found: stack,
    allowed: deployed,
    remedy: `run pulumi stack rename ${deployed}. With Consortium.create, you can instead pass the option stack: "${deployed}"`,
  };
}

/**
 * Validates a plan against the status before an update, and adds the networks' history to it. Stops after the first stage
 * with an error, because a renamed organisation or broker would also count as a removed one.
 * @throws StatusError
 */
export function checkChanges(
  settings: LoadedSettings,
  planned: Plan,
  status: Status,
  now: Date,
): CheckedUpdate {
  const renamed = renamedStack(planned, status);
  if (renamed) return { plan: planned, findings: [renamed] };
  const identities = plannedIdentities(settings, planned);
  const findings = identityChanges(
    deployedIdentities(status),
    restoreIn(status)?.isBeforeStart ? inRestore(identities) : identities,
  );
  findings.push(...newImageRefusals(settings, Object(status.settings?.settings).images?.references ?? {}));
  let plan = planned;
  for (const history of histories) {
    if (hasErrors(findings)) break;
    const checked = history.checkUpdate(plan, status, now);
    findings.push(...checked.findings);
    plan = checked.plan;
  }
  return {
    plan: ignoringLedger(plan, ignoredLedger(status)),
    findings: findings.map((one) => ({ ...one, path: locate(one.path, settings.inventory) })),
  };
}

/** Returns the ledger that an unfinished operation deletes. */
export const ignoredLedger = (status: Status) =>
  histories.flatMap((one) => one.ignoredLedger?.(status) ?? [])[0];

/** Returns errors for the genesis settings that differ from a state's. Only the transitions in that state count. */
export function genesisConflicts(plan: Plan, status: Status): Finding[] {
  return genesisHistories(plan, status)
    .flatMap(({ genesis, history, desired }) => genesis.compare(history, desired))
    .filter(({ severity }) => severity === "error");
}

/** Like {@link genesisConflicts}, but also counts the migrations that the next update records. */
export function genesisRefusals(plan: Plan, status: Status): Finding[] {
  return genesisHistories(plan, status)
    .flatMap(({ genesis, history, desired }) => {
      const { transitions = [], findings = [] } =
        genesis.pendingTransitions?.(currentGenesisSettings(history), desired, status) ?? {};
      return [
        ...findings,
        ...genesis.compare({ ...history, transitions: [...history.transitions, ...transitions] }, desired),
      ];
    })
    .filter(({ severity }) => severity === "error");
}

function genesisHistories(plan: Plan, status: Status) {
  return histories.flatMap(({ key, genesis }) => {
    const history = status.genesis.get(key) as GenesisHistory<unknown> | undefined;
    const desired = genesis?.of(plan);
    return genesis && history && desired !== undefined ? { genesis, history, desired } : [];
  });
}

/** Returns the image IDs of the running services. The archives may be missing or contain other builds. */
export function servingBuilds(archived: ImageIds, status: Status): ImageIds {
  if (!status.revision) return archived;
  const serving = histories.map((one) => one.servingBuilds?.(status));
  return Object.assign({ ...archived, ...status.revision.spec.imageIds }, ...serving);
}

/** Returns the planning inputs that all network types read from the status. */
export function networkHistory(status: Status): Packages {
  return Object.assign({}, ...histories.map((one) => one.planningInputs?.(status)));
}

/** Returns all identities defined by a stack file. */
export function plannedIdentities(settings: LoadedSettings, plan: Plan): PlannedIdentity[] {
  return [...targetIdentities(plan), ...histories.flatMap((one) => one.identities(settings, plan))];
}

/**
 * Returns all deployed identities. The deployment record can be incomplete after a failed removal, so any identities that
 * it lacks are read from the quorums and the keys.
 */
export function deployedIdentities(status: Status): Identity[] {
  const members = bootstrappedMembers(status);
  const all = [
    ...members,
    ...(members.length > 0 ? histories.flatMap((one) => one.storedIdentities?.(status) ?? []) : []),
    ...(status.revision?.spec.identities ?? []),
  ];
  const servers = new Set(status.servers.map((name) => `server ${name}`));
  // A server that `consortium recover server` removed holds no data. Its services may move, but must keep their endpoints.
  return [...new Map(all.map((one) => [one.id, one])).values()]
    .filter(({ id }) => !id.startsWith("server ") || servers.has(id))
    .map((one) => {
      const { server, ...fixed } = one.fixed;
      return server === undefined || servers.has(`server ${server}`) ? one : { ...one, fixed, traits: [] };
    });
}

function bootstrappedMembers({ quorums, preflight }: Status): Identity[] {
  const services = preflight?.servers.flatMap((one) => one.services) ?? [];
  const portsOf = (member: string) => allNamed(services, member)[0]?.ports ?? [];
  return quorums.flatMap((quorum) =>
    quorum.applied.map(({ name, port, server }) => ({
      id: `node ${name}`,
      fixed: {
        ...(isPod(server) ? {} : { server: server.name, address: server.address }),
        port: String(port),
        ...Object.fromEntries(portsOf(name).map((one) => [`${one.name}Port`, String(one.port)])),
      },
      traits: [memberTrait(quorum, isPod(server) ? undefined : server.name)],
    })),
  );
}

/**
 * Returns the quorums and services whose data only this server has.
 * @returns undefined if the server has volumes, but the status does not say whose they are
 */
export function unreplicatedOn(status: Status, server: string): string[] | undefined {
  // The `recover server` of 0.2.0 kept no gates, so the last applied plan fills in for them.
  const plan = appliedPlan(status) ?? { quorums: [], services: [] };
  const replicas = new Map<string, readonly string[]>([
    ...plan.quorums.map(({ name, members }) => [name, members.map((one) => one.server)] as const),
    ...savedServices(plan).flatMap((one) =>
      quorumOfService(plan, one) ? [] : [[one.name, [one.server]] as const],
    ),
    ...status.quorums.flatMap(({ name, started }) =>
      started.length > 0 ? [[name, started.map((one) => one.server.name)] as const] : [],
    ),
    ...[...status.servicesWithData].map(([name, on]) => [name, [on]] as const),
  ]);
  if (replicas.size === 0 && status.volumes.some((one) => one.server === server)) return undefined;
  // A failed destroy has removed the other servers from the state, but not from the teardown.
  const known = status.isPartlyDestroyed
    ? (status.teardown?.servers.map(({ name }) => name) ?? [])
    : status.servers;
  const hasData = (name: string) => known.includes(name) && !status.forgottenServers.includes(name);
  return [...replicas]
    .filter(
      ([, servers]) => servers.includes(server) && servers.every((one) => one === server || !hasData(one)),
    )
    .map(([name]) => name);
}

/** Returns a stored plan with the SSH targets or the kubeconfig context of the local settings. */
export function withLocalAccess(stored: Plan, settings: LoadedSettings | undefined): Plan {
  const { servers, services, quorums, cluster } = stored;
  const target = cluster && {
    ...cluster.target,
    context: settings?.cluster?.context ?? cluster.target.context,
  };
  return {
    ...stored,
    ...(cluster &&
      target && {
        cluster: { ...cluster, target, pods: cluster.pods.map((pod) => ({ ...pod, cluster: target })) },
      }),
    servers: servers.map((one) => {
      const ssh = settings && one.name in settings.servers ? sshTarget(settings, one.name) : one.ssh;
      // With another host and another key, it is a replacement that is not deployed yet.
      return ssh.host === one.ssh.host || ssh.hostKey === one.ssh.hostKey ? { ...one, ssh } : one;
    }),
    quorums: withMembers(quorums, services),
  };
}

/** Returns the deployed containers and workloads that a plan lacks. An update deletes them last. */
export function unplannedWorkloads({ services }: Plan, { workloads }: Status): string[] {
  const planned = new Set(services.flatMap(({ container, server }) => [container, server]));
  return [...workloads.keys()].filter((name) => !planned.has(name));
}

/** Checks whether the last update has stopped inside a rolling update, or before it has deleted what it replaces. */
export function isUpdateUnfinished(status: Status): boolean {
  const specsOf = (members: QuorumStatus["started"]) => members.map(({ spec }) => spec).sort();
  const plan = appliedPlan(status);
  return (
    status.quorums.some(({ started, applied }) => !isDeepStrictEqual(specsOf(started), specsOf(applied))) ||
    (plan !== undefined && unplannedWorkloads(plan, status).length > 0)
  );
}

/** Returns the settings of the last complete update, if the state has them. */
export function completedSettings(status: Status): unknown {
  return isUpdateUnfinished(status) ? status.settings?.preceding : status.settings?.settings;
}

/** Returns a plan whose gates do not wait for a ledger that is being deleted, and therefore loses its quorum. */
export function ignoringLedger<Planned extends Plan>(
  plan: Planned,
  ignoredLedger: string | undefined,
): Planned {
  if (!ignoredLedger) return plan;
  const services = plan.services.map((one) => ({ ...one, ignoredLedger }));
  return { ...plan, services, quorums: withMembers(plan.quorums, services) };
}

/** Returns a plan whose probes recognise the certificates that the state revokes. */
export function withRevokedCertificates(plan: Plan, status: Status): Plan {
  const services = plan.services.map((service) =>
    Object.assign({}, service, ...histories.map((one) => one.revocationOf?.(service, status))),
  );
  return { ...plan, services, quorums: withMembers(plan.quorums, services) };
}

/** Commands compare services by identity, which neither JSON nor a copy keeps. */
function withMembers(quorums: Plan["quorums"], services: Plan["services"]): Plan["quorums"] {
  return quorums.map((one) => ({
    ...one,
    members: one.members.flatMap(({ name }) => allNamed(services, name)),
  }));
}
