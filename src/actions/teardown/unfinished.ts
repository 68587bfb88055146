import { restoreIn } from "../../state/in-progress.js";
import { StatusError } from "../../state/records.js";
import type { Status } from "../../state/status.js";
import { acceptance } from "../risks.js";

/**
 * Refuses to update a state from which an interrupted destroy may have removed keys or genesis blocks.
 * @param stack the name of the Pulumi stack
 * @param label the name of the network, which differs in a user's own program
 * @throws StatusError
 */
export function refuseUnfinishedDestroy(
  status: Status,
  stack: string,
  label: string,
  accepted: readonly string[],
): void {
  // A restore to another cluster removes the preflight too.
  if (!status.isPartlyDestroyed || restoreIn(status)) return;
  if (accepted.includes("stale-state")) return;
  throw new StatusError(
    [
      `stack ${stack} is partly destroyed, and its state may lack keys. Nothing was changed.`,
      `To keep the network, first check what the state lacks: ${acceptance(label, "stale-state")} pulumi preview --stack ${stack}`,
      'See "Keep a partly destroyed network" in docs/guides/teardown.md',
      `To finish the destroy, which permanently deletes the ledgers: pulumi destroy --stack ${stack}`,
    ].join("\n"),
  );
}
