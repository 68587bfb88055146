import { restoreIn } from "./journal.js";
import { isPreflight, type State, StatusError } from "./records.js";
import { appliedSettings } from "./settings.js";

/**
 * Refuses to update a state from which an interrupted destroy may have removed keys or genesis blocks. The engine deletes
 * the preflight before those, because it depends on them, and the settings last. An update stores the settings only
 * after the preflight.
 * @param stack the name of the Pulumi stack
 * @throws StatusError
 */
export function refuseUnfinishedDestroy(state: State, stack: string): void {
  // A restore to another cluster removes the preflight too.
  if (state.some(isPreflight) || restoreIn(state) || !appliedSettings(state)) return;
  throw new StatusError(
    `stack ${stack} is partly destroyed, and cannot be updated. Nothing was changed.\nFinish the destroy, with the same targets if it had any: pulumi destroy --stack ${stack}\nThen pulumi up creates a new network. See "Finish an interrupted destroy" in docs/guides/teardown.md`,
  );
}
