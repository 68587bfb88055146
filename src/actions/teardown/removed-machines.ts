import type { Finding } from "../../config/findings.js";
import type { Status } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { acceptance } from "../risks.js";

/**
 * Returns an error for each server that has had services, and whose machine the program no longer creates, unless the
 * operator accepts the loss. `droppedMachines` refuses those that still have services.
 */
export function removedMachines(
  plan: Plan,
  previous: Status,
  requested: readonly string[],
  accepted: readonly string[],
): Finding[] {
  if (accepted.includes("data-loss")) return [];
  const { servers = [], formerServers = [], data } = previous.teardown ?? {};
  const kept = [...requested, ...plan.servers.map(({ name }) => name)];
  const unprotect = data === "keep" ? "run pulumi state unprotect on the machine, and " : "";
  return [...servers, ...formerServers]
    .filter(({ name }) => previous.machines.has(name) && !kept.includes(name))
    .map(({ name }) => ({
      path: `servers.${name}`,
      rule: "machine",
      severity: "error",
      message: `without this server, Pulumi would delete machine ${previous.machines.get(name)?.id} with the data of the services that have run on it`,
      remedy: `put the server back; it needs no services. To delete the machine and its data, ${unprotect}repeat the update with ${acceptance(plan.stack, "data-loss")}`,
    }));
}
