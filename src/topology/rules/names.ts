import type { Path } from "../../config/findings.js";
import type { LoadedSettings } from "../../config/load.js";
import { networkKeys } from "../../config/networks.js";
import { networkTypes } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService } from "../plan/model/service.js";
import { named, type Rule, repeated } from "./rule.js";

/** DNS and some file systems do not distinguish `Kafka1` from `kafka1`. */
export const nameTwice: Rule<LoadedSettings> = {
  id: "name-twice",
  severity: "error",
  holds: "names used in host names, container names or certificates must be unique, ignoring case",
  source: "DNS is case-insensitive",
  check(settings, at) {
    const spaces = [
      named(["servers"], settings.servers),
      ...networkTypes.flatMap((network) => network.names?.(settings) ?? []),
    ];
    return spaces
      .flatMap((space) => repeated(space, ({ name }) => name.toLowerCase()))
      .flatMap(([first, ...others]) =>
        others.map(({ name, path }) =>
          at(path, {
            message: "duplicate name",
            found: name,
            allowed: `names that are unique, ignoring case; ${first?.name} already exists`,
            remedy: "rename one of the two",
          }),
        ),
      );
  },
};

/** Generated names can collide: `mycc` on channel `a-b` and `mycc-a` on channel `b` would be one container. */
export const serviceTwice: Rule<Plan> = {
  id: "service-twice",
  severity: "error",
  holds: "generated service names must be unique",
  source: "project rule: the name is used for the container, its volumes and its host entry",
  check({ services }, at) {
    return repeated(services, ({ name }) => name.toLowerCase()).map((group) =>
      at(networkPath(group), {
        message: "two services would have the same name",
        found: group.map(({ name, role, server }) => `${role} ${name} on ${server}`).join(" and "),
        allowed: "a unique name for each service",
        remedy: "rename one of the services, or the setting that its name is generated from",
      }),
    );
  },
};

/** Returns the path of the first network that defines one of these services. */
function networkPath(services: readonly PlannedService[]): Path {
  const owner = networkTypes.find(({ roles }) => services.some(({ role }) => Object.hasOwn(roles, role)));
  return [owner?.key ?? "config"];
}

/** A stack with only servers has nothing to deploy. */
export const networkMissing: Rule<LoadedSettings> = {
  id: "network-missing",
  severity: "error",
  holds: "the stack must define at least one network",
  source: "project rule",
  check(settings, at) {
    if (networkKeys.some((key) => settings[key] !== undefined)) return [];
    return [
      at(["config"], {
        message: "the stack defines no network",
        found: "nothing",
        allowed: `at least one of ${networkKeys.map((key) => `consortium:${key}`).join(", ")}`,
        remedy: "start from Pulumi.prod.yaml",
      }),
    ];
  },
};
