import { traitsOf } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";
import type { PlannedService, PlannedVolume } from "../plan/model/service.js";
import type { Rule } from "./rule.js";

/** Returns the paths of a service's persistent data. */
function dataPaths(service: PlannedService): readonly string[] {
  return traitsOf(service.role).dataPaths?.(service) ?? [];
}

/** Returns the volumes with persistent data. Other volumes, e.g. for logs, may be empty. */
export function persistentVolumes(service: PlannedService): PlannedVolume[] {
  const paths = dataPaths(service);
  return service.volumes.filter((volume) => paths.some((path) => holds(volume, path)));
}

function holds(volume: PlannedVolume, path: string): boolean {
  return path === volume.path || path.startsWith(`${volume.path}/`);
}

/** Persistent data must be on a volume, because every settings change replaces the container. */
export const dataVolume: Rule<Plan> = {
  id: "data-volume",
  severity: "error",
  holds: "every data path of a service must be on a volume, and services must not share a volume",
  source: "the default data paths of the images",
  check({ services }, at) {
    const owners = new Map<string, string>();
    return services.flatMap((service) => {
      const missing = dataPaths(service).filter(
        (path) => !service.volumes.some((volume) => holds(volume, path)),
      );
      const shared = service.volumes.flatMap(({ name }) => {
        const key = `${service.server} ${name}`;
        const owner = owners.get(key);
        owners.set(key, service.name);
        return owner === undefined ? [] : [`volume ${name}, which belongs to ${owner}`];
      });
      return [...missing.map((path) => `${path} in the container`), ...shared].map((found) =>
        at(["servers", service.server], {
          message: `${service.name} would lose its data when its container is replaced`,
          found,
          allowed: "a dedicated volume for each data path",
          remedy: "report this as a bug: the planner generated this value",
        }),
      );
    });
  },
};
