import { channelRoot, membershipIn, settingsOf } from "../../topology/fabric/blocks/index.js";
import { type Managed, nextRevisions } from "../../topology/fabric/managed.js";
import type { Step } from "../step.js";
import type { ManagedSpec } from "./specs.js";

/**
 * Records what the stack puts into a channel before the channel changes, so that the run after a killed or failed one can
 * tell the stack's own changes from those made by hand.
 */
export const managed: Step<ManagedSpec> = {
  run: async (spec) => alsoManaged(process.env.PULUMI_COMMAND_STDOUT, spec),
};

/** @param lastResult what the last run of this step recorded */
export function alsoManaged(
  lastResult: string | undefined,
  { wanted, kind, baseline }: ManagedSpec,
): Managed {
  const before = JSON.parse(lastResult || "{}") as Partial<Managed>;
  const root = channelRoot(wanted, kind);
  const mspIds = [...wanted.organizations, ...wanted.ordering.organizations].map(({ mspId }) => mspId);
  return {
    organizations: [...new Set([...(before.organizations ?? []), ...mspIds])],
    consenters: [...new Set([...(before.consenters ?? []), ...(membershipIn(root)?.of(root) ?? [])])],
    revisions: nextRevisions(before.revisions ?? baseline ?? {}, settingsOf(root)),
  };
}
