import type { Finding } from "../config/findings.js";
import type { LoadedSettings } from "../config/load.js";
import { locate } from "../config/servers.js";
import { plannedIdentities } from "./deployed.js";
import { type Identity, identityChanges, type PlannedIdentity } from "./identities.js";
import type { Plan } from "./model/plan.js";
import { networkTypes } from "./networks.js";

/**
 * The values that a running network does not allow to change, as committed with its plan. The state holds the same
 * values, but a pull request cannot read the state. Contains no secret and nothing that depends on a key.
 */
export interface GenesisLock {
  /** Genesis settings by network type. */
  readonly networks: Readonly<Record<string, unknown>>;
  readonly identities: readonly Identity[];
}

interface PlannedStack {
  readonly settings: LoadedSettings;
  readonly plan: Plan;
}

/** Returns the lock of a planned stack. */
export function genesisLockOf(stack: PlannedStack): GenesisLock {
  const networks = networkTypes.map(({ key, genesis }) => [key, genesis?.of(stack.plan)]);
  return {
    networks: Object.fromEntries(networks.filter(([, values]) => values !== undefined)),
    identities: identitiesOf(stack).map(({ id, fixed, traits }) => ({ id, fixed, traits })),
  };
}

/** Returns the findings that `pulumi preview` would report for a network that was deployed from the lock. */
export function compareWithLock(lock: GenesisLock, stack: PlannedStack): Finding[] {
  const changed = identityChanges(lock.identities, identitiesOf(stack));
  // The genesis settings list the members too, so they would report the same change again.
  if (changed.length > 0)
    return changed.map((one) => ({ ...one, path: locate(one.path, stack.settings.inventory) }));
  return networkTypes.flatMap(({ key, genesis }) => {
    const [initialValues, desired] = [lock.networks[key], genesis?.of(stack.plan)];
    if (!genesis || initialValues === undefined || desired === undefined) return [];
    const { transitions = [], findings = [] } = genesis.assumeTransitions?.(initialValues, desired) ?? {};
    return [...findings, ...genesis.compare({ initialValues, transitions }, desired)];
  });
}

function identitiesOf({ settings, plan }: PlannedStack): PlannedIdentity[] {
  return [
    ...plannedIdentities(settings, plan),
    ...networkTypes.flatMap((kind) => kind.ledgerIdentities?.(plan) ?? []),
  ];
}
