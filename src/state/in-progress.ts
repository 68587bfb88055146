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

/** Checks whether the next update is part of an operation or completes `recover server`. It must apply no new default. */
export function isRepairing({ journal, forgottenServers }: Status): boolean {
  return unfinishedIn(journal).length > 0 || forgottenServers.length > 0;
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
