/** Lets the user's program replace the machines that `recover server` has given up. */

import { machinesOnlyVariable } from "../../state/component.js";
import { pendingServers } from "../../topology/plan/machines.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { UsageError } from "../errors.js";
import { openStack } from "../stack/open.js";
import { attemptPulumi } from "../stack/pulumi.js";
import { failureOf, showProgress } from "../stack/pulumi-output.js";
import type { StackRef } from "../stack/stack-ref.js";

/** Returns the forgotten servers that have no new machine yet. */
export async function serversToReplace(stackRef: StackRef, plan: Plan): Promise<string[]> {
  const pending = pendingServers(plan).map(({ name }) => name);
  if (pending.length === 0) return [];
  const { forgottenServers } = await openStack(stackRef).status();
  return pending.filter((name) => forgottenServers.includes(name));
}

/**
 * Runs the whole program until its machines have booted. That update ends with an error, which keeps the engine from
 * deleting the network, so only the state shows whether it has succeeded.
 * @throws UsageError if a machine is missing afterwards
 */
export async function createMachines(
  stackRef: StackRef,
  plan: Plan,
  servers: readonly string[],
): Promise<void> {
  const { component: _limited, ...wholeProgram } = stackRef;
  const result = await attemptPulumi(
    ["up", "--yes", "--skip-preview", "--non-interactive", "--suppress-outputs"],
    {
      ...wholeProgram,
      env: { [machinesOnlyVariable]: plan.stack },
      // The expected error would look like a failure.
      onLine: (line) => /^[-+~]+ .* (creat|delet|updat|replac)(ing|ed)\b/.test(line) && showProgress(line),
    },
  );
  const { machines } = await openStack(stackRef).status();
  const missing = servers.filter((name) => !machines.has(name));
  if (missing.length > 0)
    throw new UsageError(
      `the machines of ${missing.join(", ")} are not ready. Fix the cause, and run the command again\n${failureOf(result)}`,
    );
}
