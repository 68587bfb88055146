import { channelRoot, membershipIn } from "../../../protocols/fabric/blocks/index.js";
import { type Managed, managedSettings, nextRevisions } from "../../../topology/fabric/changes/managed.js";
import type { ManagedSpec } from "../../../topology/fabric/state/specs.js";
import type { Action } from "../../action.js";

/**
 * Records the stack's changes to a channel before they are applied. If the run is killed or fails, the next run can
 * then distinguish these changes from manual changes.
 */
export const managed: Action<ManagedSpec, Record<string, never>, Managed> = {
  run: async (spec, _secrets, previous) => mergeManaged(previous, spec),
};

/** @param before the previous result */
export function mergeManaged(before: Managed | undefined, { desired, kind }: ManagedSpec): Managed {
  const root = channelRoot(desired, kind);
  const mspIds = [...desired.organizations, ...desired.ordering.organizations].map(({ mspId }) => mspId);
  return {
    organizations: [...new Set([...(before?.organizations ?? []), ...mspIds])],
    consenters: [...new Set([...(before?.consenters ?? []), ...(membershipIn(root)?.of(root) ?? [])])],
    revisions: nextRevisions(before?.revisions ?? {}, managedSettings(desired, kind)),
  };
}
