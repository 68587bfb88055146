/** Nodes are saved in turn, so a restored chain can end with transactions whose private data is in no snapshot. */

import { acceptedIn } from "../../actions/risks.js";
import { logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { commandHooks } from "../networks.js";
import { cliCommand } from "../operation.js";
import { listText } from "../text/lines.js";
import type { Restore } from "./restore-volumes.js";

/** Reads the restored nodes, and prints what they lack. A failed read is one such line. */
export async function listLostWrites({ stackRef, plan, manifest }: Restore): Promise<string[]> {
  const found = commandHooks.map(({ key, backup }) => {
    const blocks = manifest.blocks.filter(({ type }) => type === key);
    return backup
      .lostWrites?.(stackRef, plan, blocks)
      .catch((error: unknown) => [`unknown, because a node cannot be read: ${messageOf(error)}`]);
  });
  const lines = (await Promise.all(found)).flatMap((one) => one ?? []);
  if (lines.length > 0) logWarning(listText("these restored transactions lack their private data:", lines));
  return lines;
}

/** @throws Error if the previous data may be the last copy of these writes */
export function requireAcceptedLoss({ stackRef, plan, manifest }: Restore, lost: readonly string[]): void {
  if (lost.length === 0 || acceptedIn(plan.stack, stackRef.acceptance).includes("private-data-loss")) return;
  const lines = [
    "The restored network runs, but lacks the private data listed above, so the previous data was kept.",
    `To return to it, run: ${cliCommand(stackRef, `backup restore ${manifest.id} --abandon`)}`,
    "To delete it, let the applications write these values again, and accept the loss.",
  ];
  throw new Error(lines.join("\n"));
}
