import type { PlannedService } from "./model/service.js";
import { traitsOf } from "./networks.js";

/**
 * Applies least privilege: drops all capabilities except the role's and sets `no-new-privileges`. Vendor services keep
 * the settings from their package, because their requirements are unknown.
 */
export function withLeastPrivilege<T extends PlannedService>(service: T): T {
  const { packaged, capabilities = [] } = traitsOf(service.role);
  if (packaged) return service;
  return {
    ...service,
    options: {
      ...service.options,
      capabilities: { add: capabilities, drop: ["ALL"] },
      securityOptions: ["no-new-privileges"],
    },
  };
}
