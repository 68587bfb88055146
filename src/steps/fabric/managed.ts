import { channelRoot, membershipIn } from "../../topology/fabric/blocks/index.js";
import { type Managed, managedSettings, nextRevisions } from "../../topology/fabric/managed.js";
import { lastResult } from "../input.js";
import type { Step } from "../step.js";
import type { ManagedSpec } from "./specs.js";

/**
 * Records the stack's changes to a channel before they are applied. If the run is killed or fails, the next run can
 * then distinguish these changes from manual changes.
 */
export const managed: Step<ManagedSpec> = {
  run: async (spec) => mergeManaged(lastResult(), spec),
};

/** @param lastResult the result of this step's previous run */
export function mergeManaged(lastResult: string | undefined, { wanted, kind }: ManagedSpec): Managed {
  const before = JSON.parse(lastResult || "{}") as Partial<Managed>;
  const root = channelRoot(wanted, kind);
  const mspIds = [...wanted.organizations, ...wanted.ordering.organizations].map(({ mspId }) => mspId);
  return {
    organizations: [...new Set([...(before.organizations ?? []), ...mspIds])],
    consenters: [...new Set([...(before.consenters ?? []), ...(membershipIn(root)?.of(root) ?? [])])],
    revisions: nextRevisions(before.revisions ?? {}, managedSettings(wanted, kind)),
  };
}
