import { messageOf } from "../../runtime/ssh/errors.js";
import type { StateExport } from "../../state/export.js";
import { withJournal } from "../../state/journal.js";
import { networkOf, statusIn } from "../../state/status.js";
import { knownMachines } from "../../topology/plan/machines.js";
import { withCurrentContainerIds } from "../inspect/labelled.js";
import { commandHooks } from "../networks.js";
import { type OperationRequest, operation, Refused, reachableQuorums } from "../operation.js";
import { refuseStaleComparison } from "../stack/current-state.js";
import { openStack } from "../stack/open.js";
import { editState } from "../stack/state.js";
import { laterBackups } from "./catalog.js";
import type { Restore } from "./restore-volumes.js";
import { openRestore, savedState } from "./restore-volumes.js";

/** Imports a backup's state into an empty stack. The journal is that of the servers, which may be later. */
export const restoreStateOperation = operation("restore-state", {
  async observe(request: OperationRequest, id: string) {
    const opened = await openRestore(request, id);
    const { stackRef, manifest, current } = opened;
    // Only the backup knows the program's machines.
    const machines = stackRef.machines && knownMachines(statusIn(opened.saved));
    const plan = machines ? (await openStack({ ...stackRef, machines }).desired()).plan : opened.plan;
    const saved = withRevocationsOf(await request.once("later", () => laterStates(opened)), opened.saved);
    const report = { backup: manifest.id, blocks: manifest.blocks };
    if (networkOf(current) !== undefined)
      throw new Refused("the stack has a state. To restore the state, use an empty backend", report);
    return {
      ...opened,
      plan,
      saved,
      report,
      stale: await refuseStaleComparison(plan, saved).then(() => undefined, messageOf),
    };
  },
  procedure({ plan, manifest, current, saved, report, stale }, { stackRef, journal }) {
    const run = async () => {
      const restored = stale === undefined ? await withCurrentContainerIds(saved, plan.servers) : saved;
      await editState(
        stackRef,
        () =>
          journal.serial > statusIn(saved).journal.serial
            ? withJournal(restored, journal, new Date())
            : restored,
        current,
      );
    };
    return {
      report,
      intent: [`stack ${stackRef.stack}: import the state of backup ${manifest.id}`],
      confirm: false,
      audit: { backup: manifest.id, state: true },
      lease: reachableQuorums,
      phases: [{ name: "import-state", run }],
      finish: async () => ({
        text: "the state is restored\n",
        ...(stale && { notice: `${stale}\n`, status: 1 }),
      }),
    };
  },
});

/** Returns the state of the network's latest backup, partial or not, if that is a later one. */
export async function laterStates({ store, manifest }: Restore): Promise<StateExport[]> {
  const [latest] = await laterBackups(store, manifest);
  return latest ? [await savedState(store, latest)] : [];
}

/** Adds the certificates and revocations of other states to a state. */
export function withRevocationsOf(others: readonly StateExport[], base: StateExport): StateExport {
  return others.reduce(
    (merged, other) =>
      commandHooks.reduce((state, hooks) => hooks.backup.revocations?.merge(state, other) ?? state, merged),
    base,
  );
}
