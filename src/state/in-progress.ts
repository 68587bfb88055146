/** What an update must know about the unfinished operations in a state. */

import { type Journal, unfinishedIn } from "./journal.js";
import { conflictsOf, phaseOf } from "./phases.js";
import type { Status } from "./status.js";

/** Returns the unfinished operations during which a plain `pulumi up` is refused. @param accepted IDs of risks */
export function blockingUpdate(journal: Journal, accepted: readonly string[]) {
  return conflictsOf("pulumi up", unfinishedIn(journal)).filter(
    ({ accept }) => accept === undefined || !accepted.includes(accept),
  );
}

/** Returns the unfinished restore. After its nodes have started, an update follows the usual rules. */
export function restoreIn({ journal }: Pick<Status, "journal">) {
  const found = journal.entries.find(({ kind }) => kind === "restore" || kind === "restore-service");
  if (!found) return undefined;
  const { restoreStage } = phaseOf(found);
  return {
    isOfNetwork: found.kind === "restore",
    isBeforeStart: restoreStage !== "started" && restoreStage !== "final",
  };
}
