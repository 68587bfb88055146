import type { PlannedService } from "./model/service.js";
import { allNamed } from "./services-on.js";

/**
 * Returns the sidecars of a service: dedicated services that it needs to run, such as a peer's state database. A
 * service and its sidecars are updated as a unit. The service stops before its sidecars and starts after them. A
 * chaincode is not a sidecar, because the peer can run without it.
 */
export function sidecarsOf<Service extends PlannedService>(
  { name, after = [] }: Pick<PlannedService, "name" | "after">,
  services: readonly Service[],
): Service[] {
  return after.flatMap((one) => allNamed(services, one)).filter(({ belongsTo }) => belongsTo === name);
}

/** Adds the parent service of each selected sidecar, because they must stop together. */
export function withMembers(
  chosen: readonly PlannedService[],
  services: readonly PlannedService[],
): PlannedService[] {
  return services.filter((service) => chosen.includes(service) || sidecarsOf(service, chosen).length > 0);
}

/** Adds the sidecars of the selected services, because a service cannot start without its sidecars. */
export function withSidecars(
  chosen: readonly PlannedService[],
  services: readonly PlannedService[],
): PlannedService[] {
  const needed = chosen.flatMap((service) => sidecarsOf(service, services));
  return services.filter((service) => chosen.includes(service) || needed.includes(service));
}
