import { fabricNetworkType } from "./fabric/network-type.js";
import { fiscoNetworkType } from "./fisco/network-type.js";
import { monitoringClient } from "./health/exports.js";
import type { QuorumRules } from "./health/quorum/rules.js";
import type { NetworkType, PlannedExport } from "./network-type.js";
import { type EngineRange, oldestEngine, threadsDenied } from "./plan/engine-range.js";
import { registryPhase, registryRole, registryTraits } from "./plan/images/registry-role.js";
import { defaultLifetime, type Lifetime } from "./plan/model/lifetime.js";
import type { Plan } from "./plan/model/plan.js";
import type { RoleTraits } from "./plan/model/role-traits.js";
import { monitoringPhase, monitoringRoles } from "./plan/monitoring/roles.js";
import { wefeNetworkType } from "./wefe/network-type.js";

/** The registry of network types, in planning order. */
export const networkTypes: readonly NetworkType[] = [fabricNetworkType, fiscoNetworkType, wefeNetworkType];

/** The start phases of the first `pulumi up`. A phase starts when all services of the previous phase are ready. */
export const phases: readonly string[] = [
  registryPhase,
  ...networkTypes.flatMap((network) => network.phases),
  monitoringPhase,
];

const traits = new Map<string, RoleTraits>([
  [registryRole, registryTraits],
  ...networkTypes.flatMap(({ roles }) => Object.entries(roles)),
  ...Object.entries(monitoringRoles),
]);

/** Every role that a service of a plan may have. */
export const knownRoles: ReadonlySet<string> = new Set(traits.keys());

/** Returns the traits of a role. @throws Error for an unknown role */
export function traitsOf(role: string): RoleTraits {
  const found = traits.get(role);
  if (!found) throw new Error(`no network type defines the role ${role}`);
  return found;
}

/** Returns the roles of other networks that connect to a role's port, each with the host entry it uses. */
export function rolesThatDial(
  role: string,
  port: string,
): readonly { readonly role: string; readonly host: string }[] {
  return [...traits].flatMap(([caller, { dialsAs = [] }]) =>
    dialsAs
      .filter((one) => one.role === role && one.port === port)
      .map(({ host }) => ({ role: caller, host })),
  );
}

/** Returns the rules of a quorum type. @throws Error for an unknown type */
export function quorumRulesOf(kind: string): QuorumRules {
  const found = networkTypes.flatMap(({ quorums }) => quorums).find((rules) => rules.kind === kind);
  if (!found) throw new Error(`no network type defines the quorum type ${kind}`);
  return found;
}

/** Returns the supported Docker Engine versions, from the first network type that restricts them. */
export function enginesOf(plan: Plan): EngineRange {
  const own = networkTypes
    .map((network) => network.requirements?.engines?.(plan))
    .find((range) => range !== undefined);
  // `reason` is part of the preflight action's input. Changing it reruns the action.
  return own ?? { minimum: oldestEngine, reason: "the oldest that networks were run on" };
}

/** Returns the explanation for a log that matches a known exit cause. */
export function explainExitLog(log: string): string | undefined {
  const reasons = [threadsDenied, ...networkTypes.flatMap(({ exitReasons = [] }) => exitReasons)];
  return reasons.find(({ pattern }) => pattern.test(log))?.explanation;
}

/** Returns the validity of the leaf certificates that `pulumi up` renews. */
export function leafLifetime(plan: Plan): Lifetime {
  return (
    networkTypes.flatMap((network) => network.certificates?.lifetime?.(plan) ?? [])[0] ?? defaultLifetime
  );
}

/** Returns the identities that `sdk` and `monitoring export` hand out. */
export function exportables(plan: Plan): PlannedExport[] {
  const isScrapedByOthers =
    plan.servers.length > 0 && plan.services.every(({ role }) => role !== "prometheus");
  const scraper = {
    certificate: monitoringClient,
    command: "monitoring export DIRECTORY --with-key",
    ...(isScrapedByOthers && { resource: "monitoring-client-cert" }),
  };
  return [
    ...networkTypes.flatMap(({ certificates }) => certificates?.exportables(plan) ?? []),
    ...(plan.monitoring ? [scraper] : []),
  ];
}
