import { Deadline, sleep } from "../../runtime/poll.js";
import type { ActionTarget, ContainerAction, Runtime, ServiceLocation } from "../../runtime/runtime.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { requireLease } from "../records/lease.js";

/** An outgoing connection can take the port of a stopped service, and Linux keeps it in TIME_WAIT for 60 s. */
const portSeconds = 90;

/**
 * Starts, stops or restarts a service's container.
 * @throws LeaseError for a stop or restart after the lease was lost; Error when the runtime rejects the request
 */
export async function runContainerAction(
  action: ContainerAction,
  service: ActionTarget & ServiceLocation,
  runtime: Runtime,
): Promise<void> {
  if (action !== "start") requireLease();
  const handle = await runtime.to(service);
  const deadline = new Deadline(portSeconds);
  for (let next = action; ; next = "start") {
    try {
      return await handle.perform(next, service);
    } catch (error) {
      if (!messageOf(error).includes("address already in use") || deadline.left === 0) throw error;
      await sleep(3000);
    }
  }
}
