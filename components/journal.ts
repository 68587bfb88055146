/** How an update obeys the journal. */

import * as pulumi from "@pulumi/pulumi";
import { acceptedIn, acceptVariable } from "../src/actions/risks.js";
import { hasRunner, publishUpdate } from "../src/actions/running-update.js";
import { machinesOnlyVariable } from "../src/state/component.js";
import { blockingUpdate } from "../src/state/in-progress.js";
import type { Journal, UpdateMode } from "../src/state/journal.js";
import {
  abandonCommand,
  journalType,
  storedJournal,
  unfinishedIn,
  unfinishedText,
} from "../src/state/journal.js";
import { conflictsOf } from "../src/state/phases.js";
import type { Status } from "../src/state/status.js";
import { runError, warnOnce } from "./run-error.js";

/** One value is enough, because a program deploys only one consortium. */
let mode: UpdateMode | undefined;

/** Returns the mode of this update, if an operation runs it. */
export const currentMode = () => mode;

/** Checks whether this update ends after the program's machines. An unfinished operation may be waiting for them. */
export const createsOnlyMachines = (stack: string) => !mode && process.env[machinesOnlyVariable] === stack;

/** Returns the members that this update leaves unchanged. */
export const heldMembers = () => mode?.held ?? [];

/** Checks whether the engine skips the nodes and the gates, so that their results are missing. */
export const skipsNodes = () => pulumi.runtime.isDryRun() || mode?.scope === "volumes";

/**
 * Reads this update's mode, and refuses an update that is not part of an unfinished operation. A preview only warns.
 * @returns the refusal, if it must wait for the revocations
 * @throws pulumi.RunError
 */
export function obeyJournal(
  stack: string,
  { journal, networkId: network }: Status,
): pulumi.RunError | undefined {
  const unfinished = unfinishedIn(journal);
  mode = unfinished.flatMap(({ update }) => update ?? []).find(hasRunner);
  if (network && pulumi.runtime.hasEngine() && !pulumi.runtime.isDryRun()) publishUpdate(network, mode);
  const accepted = acceptedIn(stack);
  if (!mode && accepted.length > 0) warnOnce(`${acceptVariable} accepts ${accepted.join(", ")}`);
  const blocking = blockingUpdate(journal, accepted);
  if (mode || !blocking[0] || createsOnlyMachines(stack)) return undefined;
  const abandon = abandonCommand(blocking[0]);
  const text = `pulumi up changes no service, because ${unfinishedText(blocking[0])}${abandon ? `\nIf that needs this update, first run: ${abandon}` : ""}`;
  if (pulumi.runtime.isDryRun()) return void warnOnce(text);
  if (conflictsOf("revocation", blocking).length === 0) return runError(text);
  throw runError(text);
}

/** Keeps the journal in the state. */
export class JournalRecord extends pulumi.ComponentResource {
  constructor(journal: Journal, opts: pulumi.ComponentResourceOptions) {
    super(journalType, "journal", {}, opts);
    this.registerOutputs({ json: JSON.stringify(storedJournal(journal)) });
  }
}
