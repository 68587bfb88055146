import { secretPlaceholder } from "../../config/errors/redact.js";
import { formatPath, type Path } from "../../config/findings.js";
import type { OverrideSettings } from "../../config/overrides.js";
import type { StackSettings } from "../../config/schema.js";
import { limitsOf, sharesPerCpu } from "./context.js";
import type { Limits, PlannedService } from "./model/service.js";
import { sortedEntries } from "./names.js";

/** An entry of the stack file that may override a service's resources and environment. */
export interface Override {
  readonly path: Path;
  readonly settings: OverrideSettings;
}

const MiB = 1024 ** 2;

/** Prefix of the material that holds a secret environment value of the stack file. */
export const secretEnvPrefix = "config/";

/** Returns the name of the material that holds the secret at a path of the stack file. */
export function secretEnvName(path: Path): string {
  return `${secretEnvPrefix}${formatPath(path)}`;
}

/**
 * Returns a service's overrides, in ascending precedence: by role, in its own entry, and by name.
 * @param own the entry that declares the service, if there is one
 */
export function overridesOf(
  { overrides }: Pick<StackSettings, "overrides">,
  { name: current, stableName: name = current, role }: Pick<PlannedService, "name" | "stableName" | "role">,
  own?: Override,
): Override[] {
  const keyed = (key: string): Override[] => {
    const settings = Object.hasOwn(overrides, key) ? overrides[key] : undefined;
    return settings ? [{ path: ["overrides", key], settings }] : [];
  };
  return [...keyed(role), ...(own ? [own] : []), ...(name === role ? [] : keyed(name))];
}

/** Returns the effective value of a size with the path that sets it, or undefined if it is not overridden. */
export function effective(overrides: readonly Override[], key: Exclude<keyof OverrideSettings, "env">) {
  return overrides
    .flatMap(({ path, settings: { [key]: value } }) =>
      value === undefined ? [] : [{ path: [...path, key], value }],
    )
    .at(-1);
}

function overriddenLimits(defaults: Limits, overrides: readonly Override[]): Limits {
  const [reserved, limit, memory, disk] = (["cpus", "cpuLimit", "memory", "disk"] as const).map(
    (key) => effective(overrides, key)?.value,
  );
  if ([reserved, limit, memory, disk].every((value) => value === undefined)) return defaults;
  const cpus = reserved ?? Math.min(defaults.cpus, limit ?? defaults.cpus);
  const memoryMiB = memory === undefined ? defaults.memoryMiB : Math.floor(memory / MiB);
  const { heapMiB, cpuWeight = defaults.cpus * sharesPerCpu } = defaults;
  return {
    ...defaults,
    cpus,
    // Weights are relative, and networks scale them differently. Docker accepts 2 to 262144.
    cpuWeight: Math.min(262_144, Math.max(2, Math.round((cpuWeight * cpus) / defaults.cpus))),
    memoryMiB,
    ...(limit === undefined ? {} : { cpuLimit: limit }),
    // A multiple of 4, so that an initial heap of a quarter is a whole number.
    ...(heapMiB === undefined
      ? {}
      : { heapMiB: 4 * Math.floor((heapMiB * memoryMiB) / defaults.memoryMiB / 4) }),
    ...(disk === undefined ? {} : { diskMiB: Math.ceil(disk / MiB) }),
    defaults: { cpus: defaults.cpus, memoryMiB: defaults.memoryMiB },
  };
}

/** Returns the heap size of a JVM, which follows the service's memory limit. @param own the service's entry */
export function heapMiBOf(
  settings: Pick<StackSettings, "tier" | "overrides">,
  service: Pick<PlannedService, "name" | "role">,
  own: OverrideSettings = {},
): number {
  const overrides = overridesOf(settings, service, { path: [], settings: own });
  const { heapMiB } = overriddenLimits(limitsOf(settings, service.role), overrides);
  if (heapMiB === undefined) throw new Error(`the tier sets no heap size for ${service.role}`);
  return heapMiB;
}

/**
 * Applies overrides to a service. A secret variable becomes a reference to its material.
 * @param rejected the paths of findings. Such variables are left out, so that they cause no further findings
 */
export function withOverrides<Service extends PlannedService>(
  service: Service,
  overrides: readonly Override[],
  rejected: readonly string[],
): Service {
  const variables = new Map(
    overrides.flatMap(({ path, settings: { env = {} } }) =>
      sortedEntries(env).map(([name, value]) => [name, { value, path: [...path, "env", name] }] as const),
    ),
  );
  const env = new Map(Object.entries(service.env));
  const secret = new Map(Object.entries(service.secrets?.env ?? {}));
  for (const [name, { value, path }] of variables) {
    if (rejected.includes(formatPath(path))) continue;
    if (value === secretPlaceholder) {
      env.delete(name);
      secret.set(name, secretEnvName(path));
    } else env.set(name, value);
  }
  return {
    ...service,
    env: Object.fromEntries(env),
    limits: {
      ...overriddenLimits(service.limits, overrides),
      openFiles: effective(overrides, "openFiles")?.value ?? service.limits.openFiles,
    },
    ...(secret.size > 0 ? { secrets: { ...service.secrets, env: Object.fromEntries(secret) } } : {}),
  };
}
