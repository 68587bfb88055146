import type { Action, ActionTarget, Runtime, ServiceLocation } from "../../runtime/runtime.js";
import { requireLease } from "./lease.js";

/**
 * Starts, stops or restarts a service's container.
 * @throws LeaseError for a stop or restart after the lease was lost; Error when the runtime rejects the request
 */
export async function runContainerAction(
  action: Action,
  service: ActionTarget & ServiceLocation,
  runtime: Runtime,
): Promise<void> {
  if (action !== "start") requireLease();
  await (await runtime.to(service)).perform(action, service);
}
