import { secretPlaceholder } from "../../config/errors/redact.js";
import { formatPath, suggestion } from "../../config/findings.js";
import type { StackSettings } from "../../config/schema.js";
import { hasRow, limitsFor } from "../../config/tiers.js";
import { formatMiB, formatSize } from "../../config/units.js";
import { knownRoles, traitsOf } from "../networks.js";
import type { ReservedEnv } from "../plan/model/role-traits.js";
import type { PlannedService } from "../plan/model/service.js";
import { effective, type Override } from "../plan/overrides.js";
import { groupedBy } from "../plan/services-on.js";
import type { Rule } from "./rule.js";

/** A stack's services as their planners return them, each with the overrides that apply to it. */
export interface Overridden {
  readonly settings: Pick<StackSettings, "overrides" | "servers" | "cluster">;
  readonly services: readonly { readonly service: PlannedService; readonly overrides: readonly Override[] }[];
}

export const overrideTarget: Rule<Overridden> = {
  id: "override-target",
  severity: "error",
  holds: "each key of `overrides` must be a role or the name of a service of the stack",
  source: "project rule: a misspelt key would have no effect",
  check({ settings, services }, at) {
    const roles = [...new Set(services.map(({ service }) => service.role))];
    const names = services.map(({ service }) => service.stableName ?? service.name);
    return Object.keys(settings.overrides)
      .filter((key) => !knownRoles.has(key) && !names.includes(key))
      .map((key) =>
        at(["overrides", key], {
          message: "neither a role nor a service of this stack",
          found: key,
          allowed: `a role (${roles.join(", ")}), or a service name such as ${names.find((name) => name.includes(key)) ?? names[0]}`,
          remedy: suggestion(key, [...roles, ...names]) ?? "correct the key, or remove the entry",
        }),
      );
  },
};

const reservedEverywhere: readonly ReservedEnv[] = [
  { pattern: /^PATH=/, reason: "the start command and the gates depend on the image's search path" },
];

/** Returns why a service must not get a variable, or undefined if it may. */
function reservation(service: PlannedService, name: string, value: string) {
  const { reservedEnv = [], tunableEnv, packaged } = traitsOf(service.role);
  const listed = [...reservedEnv, ...reservedEverywhere].find(({ pattern }) =>
    pattern.test(`${name}=${value}`),
  );
  if (listed) return listed;
  if (value === secretPlaceholder && reservedEnv.some(({ validated }) => validated?.test(name)))
    return { reason: "its options must be validated, and a secret cannot be", alternative: "a plain value" };
  if (Object.hasOwn(service.secrets?.env ?? {}, name))
    return {
      reason: "it holds a credential that the package's other services also use",
      alternative: undefined,
    };
  if (Object.hasOwn(service.env, name) && !packaged && !tunableEnv?.test(name))
    return { reason: "the stack sets it to the value that the plan shows", alternative: undefined };
  return undefined;
}

const overrideEnv: Rule<Overridden> = {
  id: "override-env",
  severity: "error",
  holds: "`env` must not set a variable that the stack manages or that endangers data or gates",
  source: "project rule: gates, certificates and volumes depend on the managed values",
  check: ({ services }, at) =>
    services.flatMap(({ service, overrides }) =>
      overrides.flatMap(({ path: base, settings: { env = {} } }) =>
        Object.entries(env).flatMap(([name, value]) => {
          const reserved = reservation(service, name, value);
          if (!reserved) return [];
          return at([...base, "env", name], {
            message: `this variable is reserved, because ${reserved.reason}`,
            found: name,
            allowed: "variables that the stack does not manage",
            remedy: `remove the variable${reserved.alternative === undefined ? "" : `, and set ${reserved.alternative} instead`}`,
          });
        }),
      ),
    ),
};

const overrideCpus: Rule<Overridden> = {
  id: "override-cpus",
  severity: "error",
  holds: "`cpuLimit` must be at least `cpus`, and at most the number of the server's CPUs",
  source: "Docker and Kubernetes reject such a container, after its predecessor has stopped",
  check: ({ settings, services }, at) =>
    services.flatMap(({ service: { server, limits }, overrides }) => {
      const reserved = effective(overrides, "cpus");
      const limit = effective(overrides, "cpuLimit");
      const available = settings.servers?.[server]?.cpus ?? Number.POSITIVE_INFINITY;
      if (limit && limit.value > available)
        return at(limit.path, {
          message: `server ${server} has fewer CPUs`,
          found: String(limit.value),
          allowed: `at most ${available}`,
          remedy: "lower cpuLimit, or remove it to let the service use all CPUs",
        });
      const most = limit?.value ?? limits.cpuLimit;
      if (!reserved || most === undefined || reserved.value <= most) return [];
      return at(reserved.path, {
        message: "the reservation exceeds the CPU limit",
        found: String(reserved.value),
        allowed: `at most ${most}, the limit in ${limit ? formatPath(limit.path) : "the vendor's package"}`,
        remedy: `lower cpus, or add cpuLimit: ${reserved.value} beside it`,
      });
    }),
};

const overrideOpenFiles: Rule<Overridden> = {
  id: "override-open-files",
  severity: "error",
  holds: "`openFiles` must not be set on a cluster",
  source: "Kubernetes API: a pod has no process limits; its node's container runtime sets them",
  check: ({ settings, services }, at) =>
    services.flatMap(({ overrides }) => {
      const limit = effective(overrides, "openFiles");
      if (!limit || !settings.cluster) return [];
      return at(limit.path, {
        message: "Kubernetes cannot set the limit of open files",
        found: String(limit.value),
        allowed: "no value",
        remedy: "remove openFiles, and set the limit in the container runtime of the nodes",
      });
    }),
};

const overrideMemory: Rule<Overridden> = {
  id: "override-memory",
  severity: "warning",
  holds: "`memory` must be at least the role's limit in the trial tier",
  source: "project rule: no smaller limit was tested",
  check: ({ services }, at) =>
    services.flatMap(({ service: { role }, overrides }) => {
      const memory = effective(overrides, "memory");
      const least = hasRow(role) ? limitsFor("trial", role).memoryMiB : 0;
      if (!memory || memory.value >= least * 1024 ** 2) return [];
      return at(memory.path, {
        message: "the service may run out of memory",
        found: formatSize(memory.value),
        allowed: `${formatMiB(least)} or more`,
        remedy: "raise memory, or add override-memory to consortium:accept",
      });
    }),
};

/** Rules about overrides. An override of a role is reported once, not for each service. */
export const overrideRules: readonly Rule<Overridden>[] = [
  overrideTarget,
  overrideEnv,
  overrideCpus,
  overrideOpenFiles,
  overrideMemory,
].map((rule) => ({
  ...rule,
  check: (subject, at) =>
    [...groupedBy([rule.check(subject, at)].flat(), ({ path }) => path).values()].flatMap((same) =>
      same.slice(0, 1),
    ),
}));
