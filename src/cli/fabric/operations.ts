import type { Operations } from "../../actions/fabric/specs.js";
import { UsageError } from "../cli-command.js";
import { loadWithLogins, readOutput, type StackRef } from "../operations/stack-ref.js";
import { readSettings } from "../project.js";

/**
 * Reads the secret stack output `operations`, which day-2 commands need to operate a Fabric network.
 * @throws UsageError when the stack cannot be read, was never deployed, or has no Fabric network.
 */
export async function readOperations(stackRef: StackRef, timeoutSeconds = 120): Promise<Operations> {
  // The output has the servers with the logins of the last update.
  loadWithLogins(stackRef, readSettings(stackRef.file).raw);
  return requireFabricOperations(await readOutput(stackRef, "operations", timeoutSeconds));
}

/** The `operations` output of any stack. The Fabric fields are present only if it has a Fabric network. */
export type StackOperations = Pick<Operations, "stack"> & Partial<Operations>;

/** Narrows the output to that of a Fabric network. @throws UsageError when the stack has none */
export function requireFabricOperations(reported: StackOperations): Operations {
  if (hasFabricOperations(reported)) return reported;
  throw new UsageError(`stack ${reported.stack} has no Fabric network, which this command requires`);
}

/** Checks whether the output describes a Fabric network. */
export function hasFabricOperations(reported: StackOperations): reported is Operations {
  return reported.organizations !== undefined;
}
