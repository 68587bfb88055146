import type { HeightsByService } from "../topology/heights.js";
import type { Plan } from "../topology/model/plan.js";
import type { PlannedService, ReadyCheck } from "../topology/model/service.js";
import { fabricSteps } from "./fabric/index.js";
import { fiscoSteps } from "./fisco/index.js";
import type { QuorumAsker } from "./gates/asker.js";
import type { KindSteps } from "./kind.js";
import type { Facts } from "./preflight/facts.js";
import type { PreflightRow } from "./preflight/report.js";
import type { PreflightSpec } from "./specs.js";
import { wefeSteps } from "./wefe/index.js";

/** The steps of each network type. */
const kinds: readonly KindSteps[] = [fabricSteps, fiscoSteps, wefeSteps];

/** The steps of all network types, by name. */
export const networkSteps: KindSteps["steps"] = Object.assign({}, ...kinds.map(({ steps }) => steps));

const askers: NonNullable<KindSteps["quorums"]> = Object.assign({}, ...kinds.map(({ quorums }) => quorums));
const checks: NonNullable<KindSteps["checks"]> = Object.assign({}, ...kinds.map((kind) => kind.checks));

/** Runs the preflight checks of all network types for a server. */
export function checkedByKinds(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  return kinds.flatMap((kind) => kind.preflight?.(spec, facts) ?? []);
}

/** Loads the probe for a quorum type. @throws Error for an unknown type */
export function askerOf(kind: string): Promise<QuorumAsker> {
  const load = askers[kind];
  if (!load) throw new Error(`unknown quorum type "${kind}"; one of: ${Object.keys(askers).join(", ")}`);
  return load();
}

/** Returns the ready checks of a service outside a quorum, beyond its container state; undefined when it has none. */
export function askedOf(service: PlannedService): readonly ReadyCheck[] | undefined {
  return checks[service.role]?.(service) ?? service.ready;
}

/** Runs {@link KindSteps.checkStart} of every network type. */
export async function checkStart(
  plan: Plan,
  services: readonly PlannedService[],
  recorded: HeightsByService = {},
): Promise<void> {
  for (const kind of kinds) await kind.checkStart?.(plan, services, recorded);
}

/** Runs {@link KindSteps.prepareStart} of every network type. */
export async function prepareStart(
  plan: Plan,
  services: readonly PlannedService[],
  recorded: HeightsByService = {},
): Promise<void> {
  for (const kind of kinds) await kind.prepareStart?.(plan, services, recorded);
}
