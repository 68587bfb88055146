import { commandSpecs } from "../../state/applied.js";
import { restoreIn } from "../../state/in-progress.js";
import { isPreflight, type State, StatusError } from "../../state/records.js";
import { appliedSettings, settingsType } from "../../state/settings.js";
import { acceptance, acceptedIn } from "../risks.js";
import type { TeardownSpec } from "./teardown.js";

/**
 * The engine deletes the preflight before the keys and genesis blocks, and the settings last. After a failed deletion,
 * `--continue-on-error` may keep the preflight, but not the settings. An update creates the settings resource first, and
 * stores its outputs and the teardown only after the preflight.
 */
function isPartlyDestroyed(state: State): boolean {
  const [teardown] = ["teardown", "leave-namespace"].flatMap((action) =>
    commandSpecs<Pick<TeardownSpec, "data">>(state, action),
  );
  // With `data: keep`, a finished destroy leaves the teardown without the settings.
  if (teardown?.data === "delete" && state.every(({ type }) => type !== settingsType)) return true;
  return !state.some(isPreflight) && appliedSettings(state) !== undefined;
}

/**
 * Refuses to update a state from which an interrupted destroy may have removed keys or genesis blocks.
 * @param stack the name of the Pulumi stack
 * @param label the name of the network, which differs in a user's own program
 * @throws StatusError
 */
export function refuseUnfinishedDestroy(state: State, stack: string, label: string): void {
  // A restore to another cluster removes the preflight too.
  if (!isPartlyDestroyed(state) || restoreIn(state)) return;
  if (acceptedIn(label).includes("stale-state")) return;
  throw new StatusError(
    [
      `stack ${stack} is partly destroyed, and its state may lack keys. Nothing was changed.`,
      `To keep the network, first check what the state lacks: ${acceptance(label, "stale-state")} pulumi preview --stack ${stack}`,
      'See "Keep a partly destroyed network" in docs/guides/teardown.md',
      `To finish the destroy, which permanently deletes the ledgers: pulumi destroy --stack ${stack}`,
    ].join("\n"),
  );
}
