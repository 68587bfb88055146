import { lastLines } from "../../runtime/process.js";
import type { Operations } from "../../steps/fabric/specs.js";
import { UsageError } from "../cli-command.js";
import { callBackend } from "../operations/pulumi.js";
import type { StackRef } from "../operations/stack-ref.js";

/**
 * Reads the secret stack output `operations`, which day-2 commands need to operate a Fabric network.
 * @throws UsageError when the stack cannot be read, was never deployed, or has no Fabric network.
 */
export async function readOperations(place: StackRef, timeoutSeconds = 120): Promise<Operations> {
  const args = ["stack", "output", "operations", "--json", "--show-secrets"];
  const done = await callBackend(args, { ...place, timeoutSeconds });
  if (done.code !== 0)
    throw new UsageError(
      `cannot read the output "operations" of stack ${place.stack}; run pulumi up first\n${lastLines(done.stderr, 5)}`,
    );
  return requireFabricOperations(JSON.parse(done.stdout) as StackOperations);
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
