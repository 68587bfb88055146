import { type Finding, hasErrors } from "../config/findings.js";
import type { LoadedSettings } from "../config/load.js";
import { locate } from "../config/servers.js";
import { appliedResources } from "../state/applied.js";
import { hasOwnParent } from "../state/component.js";
import { nameIn } from "../state/export.js";
import { channelBeingDeleted, restoreIn } from "../state/in-progress.js";
import type { State } from "../state/records.js";
import type { StoredResource } from "../state/stored-resource.js";
import type { Packages } from "./context.js";
import { currentGenesisSettings, type Transition } from "./genesis-settings.js";
import {
  type Identity,
  identityChanges,
  inRestore,
  memberTrait,
  type PlannedIdentity,
  targetIdentities,
} from "./identities.js";
import type { Plan } from "./model/plan.js";
import { byName } from "./names.js";
import { networkTypes } from "./networks.js";
import { sshTarget } from "./plan.js";

/** The record of the last update that passed preflight. It is stored in the state. */
export interface DeploymentRecord {
  /** Digest of the plan and its images. */
  readonly digest: string;
  readonly identities: readonly Identity[];
  /** The image IDs used for planning. */
  readonly imageIds: ImageIds;
}

/** Short image IDs by image name. */
type ImageIds = Readonly<Record<string, string>>;

/**
 * Validates a plan against the state before an update, and adds the network's history to it. Stops after the first stage
 * with an error, because a renamed organisation or broker would also count as a removed one.
 * @throws StatusError
 */
export function checkChanges(
  settings: LoadedSettings,
  planned: Plan,
  state: readonly StoredResource[],
  now: Date,
): { readonly plan: Plan; readonly findings: readonly Finding[] } {
  const identities = plannedIdentities(settings, planned);
  const findings = [
    ...identityChanges(
      deployedIdentities(state),
      restoreIn(state)?.isBeforeStart ? inRestore(identities) : identities,
    ),
    ...networkTypes.flatMap((kind) => kind.unsafeChanges?.(planned, state) ?? []),
  ].map((one) => ({ ...one, path: locate(one.path, settings.inventory) }));
  if (!hasErrors(findings))
    findings.push(...networkTypes.flatMap((kind) => kind.refusals?.(planned, state) ?? []));
  let plan = planned;
  for (const kind of networkTypes) {
    if (hasErrors(findings)) break;
    const reconciled = kind.reconcile?.(plan, state, now);
    findings.push(...(reconciled?.findings ?? []));
    plan = reconciled?.plan ?? plan;
  }
  return { plan: ignoringLedger(plan, channelBeingDeleted(state)), findings };
}

/** Returns errors for the genesis settings that differ from a state's. Only the transitions in that state count. */
export function genesisConflicts(plan: Plan, state: State): Finding[] {
  return genesisHistories(plan, state)
    .flatMap(({ genesis, history, desired }) => genesis.compare(history, desired))
    .filter(({ severity }) => severity === "error");
}

/** Like {@link genesisConflicts}, but also counts the migrations that the next update records. */
export function genesisRefusals(plan: Plan, state: State): Finding[] {
  return genesisHistories(plan, state)
    .flatMap(({ genesis, history, desired }) => {
      const { transitions = [], findings = [] } =
        genesis.pendingTransitions?.(currentGenesisSettings(history), desired, state) ?? {};
      return [
        ...findings,
        ...genesis.compare({ ...history, transitions: [...history.transitions, ...transitions] }, desired),
      ];
    })
    .filter(({ severity }) => severity === "error");
}

function genesisHistories(plan: Plan, state: State) {
  return networkTypes.flatMap(({ key, genesis }) => {
    const own = state.filter(({ urn }) => urn?.includes(`consortium:${key}:Genesis$`));
    const [first, ...later] = own
      .flatMap((one) =>
        appliedResources<{ genesisSettings: unknown }, Transition<unknown>>(
          [one],
          one.type?.replace("consortium:", "") ?? "",
        ),
      )
      .sort((a, b) => byName(a.name, b.name));
    const desired = genesis?.of(plan);
    if (!genesis || !first || desired === undefined) return [];
    const history = {
      initialValues: first.spec.genesisSettings,
      transitions: later.map(({ result }) => result),
    };
    return { genesis, history, desired };
  });
}

/** Returns the image IDs of the running services. The archives may be missing or contain other builds. */
export function servingBuilds(archived: ImageIds, state: readonly Partial<StoredResource>[]): ImageIds {
  const [last] = appliedResources<DeploymentRecord>(state, "index:Revision");
  if (!last) return archived;
  return Object.assign(
    { ...archived, ...last.spec.imageIds },
    ...networkTypes.map((kind) => kind.servingBuilds?.(state)),
  );
}

/** Returns the planning inputs that all network types read from a Pulumi state. */
export function networkHistory(state: readonly Partial<StoredResource>[]): Packages {
  return Object.assign({}, ...networkTypes.map((kind) => kind.history?.(state)));
}

/** Returns all identities defined by a stack file. */
export function plannedIdentities(settings: LoadedSettings, plan: Plan): PlannedIdentity[] {
  return [
    ...targetIdentities(plan),
    ...networkTypes.flatMap((kind) => kind.identities?.(settings, plan) ?? []),
  ];
}

/**
 * Returns all identities in a Pulumi state. The deployment record can be incomplete after a failed
 * removal, so any identities that it lacks are read from the resources.
 */
export function deployedIdentities(state: readonly StoredResource[]): Identity[] {
  const members = bootstrappedMembers(state);
  const all = [
    ...members,
    ...(members.length > 0 ? networkTypes.flatMap((kind) => kind.storedIdentities?.(state) ?? []) : []),
    ...appliedResources<DeploymentRecord>(state, "index:Revision").flatMap(({ spec }) => spec.identities),
  ];
  const servers = state
    .filter(({ type }) => type === "consortium:server:Server")
    .map(({ name }) => `server ${name}`);
  // A server that `consortium recover server` removed holds no data. Its services may move, but must keep their endpoints.
  return [...new Map(all.map((one) => [one.id, one])).values()]
    .filter(({ id }) => !id.startsWith("server ") || servers.includes(id))
    .map((one) => {
      const { server, ...fixed } = one.fixed;
      return server === undefined || servers.includes(`server ${server}`)
        ? one
        : { ...one, fixed, traits: [] };
    });
}

type StoredPreflight = { readonly servers: readonly { readonly services: Plan["services"] }[] };

interface BootstrappedQuorum {
  readonly name: string;
  readonly kind: string;
  readonly members: readonly {
    readonly name: string;
    readonly port: number;
    readonly server: { readonly name: string; readonly address: string; readonly cluster?: unknown };
  }[];
}

function bootstrappedMembers(state: readonly StoredResource[]): Identity[] {
  const services = appliedResources<StoredPreflight>(state, "gate:Preflight").flatMap(({ spec }) =>
    spec.servers.flatMap((one) => one.services),
  );
  const portsOf = (member: string) => services.find(({ name }) => name === member)?.ports ?? [];
  return appliedResources<{ readonly quorum: BootstrappedQuorum }>(state, "gate:Healthy").flatMap(
    ({ spec: { quorum } }) =>
      quorum.members.map(({ name, port, server }) => ({
        id: `node ${name}`,
        fixed: {
          ...(server.cluster ? {} : { server: server.name, address: server.address }),
          port: String(port),
          ...Object.fromEntries(portsOf(name).map((one) => [`${one.name}Port`, String(one.port)])),
        },
        traits: [memberTrait(quorum, server.cluster ? undefined : server.name)],
      })),
  );
}

/** Returns a stored plan with the SSH targets or the kubeconfig context of the local settings. */
export function withLocalAccess(stored: Plan, settings: LoadedSettings): Plan {
  const { servers, services, quorums, cluster } = stored;
  const target = cluster && {
    ...cluster.target,
    context: settings.cluster?.context ?? cluster.target.context,
  };
  return {
    ...stored,
    ...(cluster &&
      target && {
        cluster: { ...cluster, target, pods: cluster.pods.map((pod) => ({ ...pod, cluster: target })) },
      }),
    servers: servers.map((one) => {
      const ssh = one.name in settings.servers ? sshTarget(settings, one.name) : one.ssh;
      // With another host and another key, it is a replacement that is not deployed yet.
      return ssh.host === one.ssh.host || ssh.hostKey === one.ssh.hostKey ? { ...one, ssh } : one;
    }),
    quorums: withMembers(quorums, services),
  };
}

/** Returns the containers and workloads in a state that a plan lacks. An update deletes them last. */
export function unplannedWorkloads(
  { services }: Plan,
  state: readonly Pick<StoredResource, "urn" | "type">[],
): string[] {
  const planned = new Set(services.flatMap(({ container, server }) => [container, server]));
  return state
    .filter((one) => /:(Container|StatefulSet|Deployment)$/.test(one.type) && hasOwnParent(one))
    .map(({ urn }) => nameIn(urn))
    .filter((name) => !planned.has(name));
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

/** Commands compare services by identity, which neither JSON nor a copy keeps. */
function withMembers(quorums: Plan["quorums"], services: Plan["services"]): Plan["quorums"] {
  return quorums.map((one) => ({
    ...one,
    members: one.members.flatMap(({ name }) => services.filter((service) => service.name === name)),
  }));
}
