import type { Status } from "../state/status.js";
import type { HeightsByService } from "../topology/health/heights.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { PlannedService, ReadyCheck } from "../topology/plan/model/service.js";
import { fabricActions } from "./fabric/index.js";
import { fiscoActions } from "./fisco/index.js";
import type { NetworkActions, SignerCheck, Start } from "./network-type.js";
import type { Facts } from "./preflight/facts.js";
import type { PreflightRow } from "./preflight/report.js";
import type { PreflightSpec } from "./specs.js";
import { wefeActions } from "./wefe/index.js";

/** The actions of each network type. */
const kinds: readonly NetworkActions[] = [fabricActions, fiscoActions, wefeActions];

/** The actions of all network types, by name. */
export const networkActions = { ...fabricActions.actions, ...fiscoActions.actions, ...wefeActions.actions };

const checks: NonNullable<NetworkActions["checks"]> = Object.assign({}, ...kinds.map((kind) => kind.checks));

/** Runs the preflight checks of all network types for a server. */
export function runNetworkPreflights(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  return kinds.flatMap((kind) => kind.preflight?.(spec, facts) ?? []);
}

/** Returns the readiness checks of a service that is not a quorum member, or undefined if it has none. */
export function readyChecksOf(service: PlannedService): readonly ReadyCheck[] | undefined {
  return checks[service.role]?.(service) ?? service.ready;
}

/** Runs {@link NetworkActions.checkStart} of every network type. */
export async function checkStart(
  start: Start,
  services: readonly PlannedService[],
  recorded: HeightsByService = {},
): Promise<void> {
  for (const kind of kinds) await kind.checkStart?.(start, services, recorded);
}

/** Runs {@link NetworkActions.prepareStart} of every network type. */
export async function prepareStart(
  start: Start,
  services: readonly PlannedService[],
  recorded: HeightsByService = {},
): Promise<void> {
  for (const kind of kinds) await kind.prepareStart?.(start, services, recorded);
}

/** Runs {@link NetworkActions.checkSigners} of the network type that has signers. */
export async function checkSigners(plan: Plan, status: Status): Promise<SignerCheck> {
  const all = await Promise.all(kinds.map((kind) => kind.checkSigners?.(plan, status)));
  return all.find(Boolean) ?? { findings: [], unavailable: [] };
}

/** Returns {@link NetworkActions.removeUploads} of every network type, each in a subshell. */
export function removeUploadsCommands(stack: string, root: string): string[] {
  return kinds
    .flatMap((kind) => kind.removeUploads?.(stack, root) ?? [])
    .map((command) => `(\n${command}\n)`);
}
