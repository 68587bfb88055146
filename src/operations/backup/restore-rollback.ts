/** `backup restore --abandon` for a whole network. */

import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { acceptance } from "../../actions/risks.js";
import { withinProgram } from "../../state/edits.js";
import type { StateExport } from "../../state/export.js";
import { type JournalEntry, unfinishedIn, unfinishedText } from "../../state/journal.js";
import { networkOf, statusIn } from "../../state/status.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { abandonment, operation, Refused, reachableQuorums, requireUnfinished } from "../operation.js";
import { pendingChanges, volumesPhase } from "../recovery/update.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { sourceRefusals, startRefusals } from "./restore-checks.js";
import {
  inRestore,
  isInVolumes,
  keptStateOf,
  type NetworkRequest,
  type RestoreFacts,
  superseded,
} from "./restore-network.js";
import { clearingPhases } from "./restore-phases.js";
import { withRevocationsOf } from "./restore-state.js";

/** Gives up a restore whose nodes have started, and that has no previous data. The restored data stays. */
export const abandonRestore = operation("restore", {
  observe: async ({ earlier }: NetworkRequest) => requireUnfinished(earlier),
  procedure: (earlier, { stackRef }) => abandonment("restore", earlier, stackRef),
});

/** Returns to the previous data and its state, and leaves the start to `pulumi up`. */
export const rollBack = operation("restore", {
  async observe({ stackRef, observed, context: { plan }, earlier: entry }: NetworkRequest) {
    const earlier = requireUnfinished(entry);
    const kept = keptStateOf(earlier);
    if (!kept)
      throw new Refused({
        message: `there is no previous data to return to, and ${unfinishedText(earlier)}`,
        next: earlier.next,
      });
    const current = await exportState(observed);
    // An interrupted rollback has imported the previous state already.
    const { state, facts, sources } = earlier.facts.isRollback
      ? { state: current, facts: earlier.facts, sources: [] }
      : await readPrevious(stackRef, plan, { earlier, kept, current });
    const obstacles = [
      ...(await startRefusals({ stackRef, plan }, inRestore(state))),
      ...pendingChanges(stackRef, plan, state),
      ...sources,
    ];
    return { earlier, state, facts, obstacles };
  },
  refusals: ({ obstacles }) => obstacles,
  procedure({ earlier, state, facts }, { stackRef, context: { plan } }) {
    const network = networkOf(state) ?? "";
    const moveBack = async () => {
      const { previousData } = await operationsOf(plan).backup();
      await previousData?.moveBack(network);
      await previousData?.remove(network);
    };
    return {
      intent: [
        `stack ${stackRef.stack}: delete what was restored, with any new transactions, and return to the data from before ${earlier.since}`,
      ],
      confirm: { question: "Type the stack's name to continue:", answer: stackRef.label },
      audit: { abandon: true },
      lease: reachableQuorums,
      journal: { command: `backup restore ${facts.backup} --abandon`, facts, resumes: facts.resumes },
      ends: superseded,
      signsWith: state,
      phases: [
        ...clearingPhases(plan, facts, state, () => state),
        volumesPhase(stackRef),
        { name: "move-back", run: moveBack },
      ],
      resumeAt: earlier.facts.isRollback && earlier.phase,
      finish: async () => ({
        text: `the previous data is back. Next: ${nextCommand(stackRef, plan, facts)}\n`,
      }),
    };
  },
});

/** Reads the state of the previous data, and adds the later revocations. @throws Refused if its file is missing */
async function readPrevious(
  stackRef: StackRef,
  plan: Plan,
  {
    earlier,
    kept,
    current,
  }: { readonly earlier: JournalEntry<RestoreFacts>; readonly kept: string; readonly current: StateExport },
) {
  const file = join(dirname(stackRef.file), ".consortium", basename(kept));
  if (!existsSync(file))
    throw new Refused(
      `${file} is missing. Copy it from the machine of ${earlier.by}, who started the restore`,
    );
  const previous: StateExport = JSON.parse(readFileSync(file, "utf8"));
  const state = (await operationsOf(plan).backup()).forgetAll(
    withinProgram(current, withRevocationsOf([current], previous)),
  );
  // The containers of a hibernation are gone.
  const resumable = superseded.filter((kind) => kind !== "hibernate");
  const facts: RestoreFacts = {
    ...earlier.facts,
    setsAside: isInVolumes(earlier),
    isRollback: true,
    resumes: statusIn(state).journal.entries.filter((one) => resumable.some((kind) => kind === one.kind)),
  };
  return { state, facts, sources: await sourceRefusals(stackRef, previous) };
}

function nextCommand({ stack }: StackRef, plan: Plan, { resumes = [] }: RestoreFacts): string {
  const update = `pulumi up --stack ${stack}`;
  const [waiting] = unfinishedIn({ entries: resumes });
  // Unlike a recovery, a migration creates no containers.
  if (waiting?.kind === "migrate")
    return `${acceptance(plan.stack, "unfinished-operation")} ${update}, then ${waiting.next}`;
  return waiting?.next ?? update;
}
