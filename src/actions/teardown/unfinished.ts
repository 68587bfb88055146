import { restoreIn } from "../../state/journal.js";
import { isPreflight, type State, StatusError } from "../../state/records.js";
import { appliedSettings } from "../../state/settings.js";
import { acceptance, acceptedIn } from "../risks.js";

/**
 * Refuses to update a state from which an interrupted destroy may have removed keys or genesis blocks. The engine deletes
 * the preflight before those, because it depends on them, and the settings last. An update stores the settings only
 * after the preflight.
 * @param stack the name of the Pulumi stack
 * @param label the name of the network, which differs in a user's own program
 * @throws StatusError
 */
export function refuseUnfinishedDestroy(state: State, stack: string, label: string): void {
  // A restore to another cluster removes the preflight too.
  if (state.some(isPreflight) || restoreIn(state) || !appliedSettings(state)) return;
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
