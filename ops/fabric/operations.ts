import { lastLines } from "../../hosts/process.js";
import type { Operations } from "../../steps/fabric/specs.js";
import type { StackPlace } from "../place.js";
import { attemptPulumi } from "../pulumi.js";
import { UsageError } from "../verb.js";

/**
 * Reads the secret stack output `operations`, which day-2 commands need to operate a Fabric network.
 * @throws UsageError when the stack cannot be read, was never deployed, or has no Fabric network.
 */
export async function readOperations(
  { stack, folder }: Pick<StackPlace, "stack" | "folder">,
  timeoutSeconds = 120,
): Promise<Operations> {
  const done = await attemptPulumi(
    ["stack", "output", "operations", "--json", "--show-secrets", "--non-interactive"],
    { stack, folder, timeoutSeconds },
  );
  if (done.code !== 0)
    throw new UsageError(
      `cannot read the output "operations" of stack ${stack}; run pulumi up first\n${lastLines(done.stderr, 5)}`,
    );
  return fabricIn(JSON.parse(done.stdout) as ToldByStack);
}

/** The `operations` output of any stack. The Fabric fields are present only if it has a Fabric network. */
export type ToldByStack = Pick<Operations, "stack"> & Partial<Operations>;

/** Narrows the output to that of a Fabric network. @throws UsageError when the stack has none */
export function fabricIn(told: ToldByStack): Operations {
  if (tellsOfFabric(told)) return told;
  throw new UsageError(`stack ${told.stack} has no Fabric network, which this command requires`);
}

/** Checks whether the output describes a Fabric network. */
export function tellsOfFabric(told: ToldByStack): told is Operations {
  return told.organizations !== undefined;
}
