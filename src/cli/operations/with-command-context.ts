import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { readQuorumClients } from "../networks.js";
import { operationsOf } from "../target.js";
import type { CommandContext } from "./command-context.js";
import { loadPlan, type StackRef } from "./stack-ref.js";

/**
 * Runs `work` with connections to a stack's servers, then closes them. Does not run a Pulumi program. Client
 * certificates, if members require them, are read from the stack outputs.
 * @throws ConfigurationError for an invalid stack file, UsageError when required outputs cannot be read.
 */
export async function withCommandContext<T>(
  place: StackRef,
  work: (context: CommandContext) => Promise<T>,
): Promise<T> {
  const plan = await loadPlan(place);
  await operationsOf(plan).requireOwnership();
  const clients = await readQuorumClients(plan, place);
  return ConnectionPool.during((connections) =>
    work({ plan, connections, runtime: createRuntime(connections), clients }),
  );
}
