import * as pulumi from "@pulumi/pulumi";
import { runCheck } from "../../src/program/action.js";
import { labelKey } from "../../src/runtime/stored-names.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import type { Server } from "../server/server.js";
import type { DescribedContainer } from "./container.js";

/** A sidecar's container and readiness gate. */
export interface CreatedSidecar {
  readonly container: pulumi.CustomResource;
  readonly proof: pulumi.Resource;
}

/**
 * Adds the ids of a member's sidecars to its container as labels. Because of this input dependency, the engine deletes
 * the member before it replaces a sidecar. If a missing sidecar is recreated, the member is replaced too.
 */
export function withSidecarLabels(
  sidecars: readonly CreatedSidecar[],
  { args, spec }: DescribedContainer,
): DescribedContainer {
  if (sidecars.length === 0) return { args, spec };
  const ids = sidecars.map(({ container }) => ({ label: labelKey.sidecar, value: container.id }));
  const labels = pulumi.output(args.labels).apply((own = []) => own);
  return { spec, args: { ...args, labels: pulumi.all([labels, ids]).apply((all) => all.flat()) } };
}

/**
 * Returns hooks that stop a member before its sidecar is created. The engine stops the member if the sidecar is
 * replaced, but not if it was lost. A running peer would write partial state to the new, empty CouchDB, and would fail
 * at its next start.
 * @param checkCreation throws if the quorum cannot be changed now
 * @param isNew whether the quorum is created in this run, in which case the hooks do nothing
 */
export function stopMemberHooks(
  sidecar: PlannedService,
  { name, container, stopSeconds }: PlannedService,
  { forActions }: Pick<Server, "forActions">,
  checkCreation: () => Promise<void>,
  isNew: Promise<boolean>,
): pulumi.ResourceHookBinding {
  const stop = new pulumi.ResourceHook(`${sidecar.name}-may-be-made`, async () => {
    if (await isNew) return;
    await checkCreation();
    const spec = { name, container, stopSeconds, server: forActions };
    await runCheck({ action: "stop-member", spec });
  });
  return { beforeCreate: [stop] };
}
