import type { StoredResource } from "../../state/stored-resource.js";

/**
 * The type of a resource that `restore` adds to the state. The program does not register it, so a successful
 * update deletes it, unless the update excludes it.
 */
export const restoreMarkerType = "consortium:index:Restore";

/** An unfinished restore. */
export interface RestoreMarker {
  readonly backup: string;
  /** The SSH addresses and host keys of its servers, or the cluster's URL. They had no data of the stack when it began to use them. */
  readonly machines: readonly string[];
  /** The services that it restores into a running network. Default: the whole network is restored. */
  readonly services?: readonly string[];
  /**
   * - `discarding`: the network's earlier containers and volumes are being deleted.
   * - `writing`: the data is being written to a staging directory in each volume.
   * - `written`: all data is complete, and is being moved out of the staging directories.
   * - `starting`: nodes may start.
   * - `running`: the network has started, and the key rotations that need a running network may be applied.
   */
  readonly phase: "discarding" | "writing" | "written" | "starting" | "running";
}

/** Whether the restore still needs the volumes, so that no node may start. */
export const blocksUpdates = ({ phase }: RestoreMarker): boolean =>
  phase !== "starting" && phase !== "running";

/** Whether the restored services have not started yet. After that, an update follows the usual rules. */
export const isBeforeStart = (marker: RestoreMarker | undefined): boolean =>
  marker !== undefined && marker.phase !== "running";

/** Returns the unfinished restore in a state. */
export function restoreMarkerIn(
  state: readonly (Pick<StoredResource, "type"> & { readonly outputs?: unknown })[],
): RestoreMarker | undefined {
  return state.find(({ type }) => type === restoreMarkerType)?.outputs as RestoreMarker | undefined;
}
