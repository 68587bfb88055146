import type * as pulumi from "@pulumi/pulumi";
import type { StoredResource } from "../src/state/stored-resource.js";
import { blocksUpdates, restoreMarkerIn } from "../src/topology/model/restore-marker.js";
import { ActionResource } from "./action.js";

/**
 * During a restore, returns a step that fails until the volumes are filled. Every service must depend on it.
 * @param prepared what the restore needs first. Volumes may be added to it until the program yields
 */
export function awaitRestore(
  stack: string,
  previous: readonly StoredResource[],
  prepared: readonly pulumi.Resource[],
): pulumi.Resource[] {
  const marker = restoreMarkerIn(previous);
  if (!marker || !blocksUpdates(marker)) return [];
  const dependsOn = Promise.resolve().then<pulumi.Input<pulumi.Resource>[], never>(() => [...prepared]);
  const spec = { stack, backup: marker.backup, services: marker.services };
  return [new ActionResource("restore", { action: "gate:Restore", spec }, { dependsOn })];
}
