/** What an update says about the stack file's revocations while it has not published them. */

import * as pulumi from "@pulumi/pulumi";
import { networkTypes } from "../topology/networks.js";
import { warnOnce } from "./run-error.js";
import type { OpenedStack } from "./stack.js";

export const publishCommand = () => `npx consortium certs publish --stack ${pulumi.getStack()}`;

/** Lists the holders of the keys whose revocation no update has completed. The settings may be invalid. */
function pendingHolders({ source, previous }: OpenedStack): string {
  return networkTypes
    .flatMap(({ certificates }) => certificates?.unenforcedRevocations?.(source.shown, previous) ?? [])
    .join(", ");
}

/** Names them at the start of a preview, because the program can log nothing after the engine has failed a step. */
export function announceRevocations(stack: OpenedStack): void {
  const holders = pulumi.runtime.isDryRun() && pendingHolders(stack);
  if (holders)
    warnOnce(
      `the revocation of ${holders} is pending. Unless it is published already, the key works until an update has published it, or this command: ${publishCommand()}`,
    );
}

/** Returns a handler that names them before it rethrows an error, which does not say that a key still works. */
export function nameWorkingKeys(stack: OpenedStack): (error: unknown) => Promise<never> {
  return async (error) => {
    const holders = !pulumi.runtime.isDryRun() && pendingHolders(stack);
    if (holders)
      await pulumi.log.warn(
        `the error below has stopped this update before the revocation of ${holders}. Unless that is published already, the key works until you run: ${publishCommand()}`,
      );
    throw error;
  };
}
