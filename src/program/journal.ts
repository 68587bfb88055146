/** How an update obeys the journal. */

import * as pulumi from "@pulumi/pulumi";
import { acceptVariable } from "../actions/risks.js";
import { hasRunner, publishUpdate } from "../actions/running-update.js";
import { blockingUpdate } from "../state/in-progress.js";
import type { Journal } from "../state/journal.js";
import { abandonCommand, journalType, storedJournal, unfinishedText } from "../state/journal.js";
import type { Status } from "../state/status.js";
import { Mode } from "./mode.js";
import { runError, warnOnce } from "./run-error.js";

/** Returns an update's mode, and shares it with the provider. An operation that runs the update has put it in the journal. */
export function readMode({ journal, networkId }: Status, accepted: readonly string[]): Mode {
  const operation = journal.entries.flatMap(({ update }) => update ?? []).findLast(hasRunner);
  if (networkId && pulumi.runtime.hasEngine() && !pulumi.runtime.isDryRun())
    publishUpdate(networkId, operation);
  if (!operation && accepted.length > 0) warnOnce(`${acceptVariable} accepts ${accepted.join(", ")}`);
  return new Mode(operation, accepted);
}

/** Refuses an update that is not part of an unfinished operation. A preview only warns. @throws pulumi.RunError */
export function refuseUnfinishedOperation({ journal }: Status, mode: Mode): void {
  const [blocking] = blockingUpdate(journal, mode.accepted);
  if (mode.operation || !blocking) return;
  const abandon = abandonCommand(blocking);
  const text = `pulumi up changes no service, because ${unfinishedText(blocking)}${abandon ? `\nIf that needs this update, first run: ${abandon}` : ""}`;
  if (!pulumi.runtime.isDryRun()) throw runError(text);
  warnOnce(text);
}

/** Keeps the journal in the state. */
export class JournalRecord extends pulumi.ComponentResource {
  constructor(journal: Journal, opts: pulumi.ComponentResourceOptions) {
    super(journalType, "journal", {}, opts);
    this.registerOutputs({ json: JSON.stringify(storedJournal(journal)) });
  }
}
