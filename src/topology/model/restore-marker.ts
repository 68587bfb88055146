import type { StoredResource } from "./stored-resource.js";

/**
 * The type of a resource that `restore` adds to the state. The program does not register it, so the first successful
 * update deletes it.
 */
export const restoreMarkerType = "consortium:index:Restore";

/** An unfinished restore. */
export interface RestoreMarker {
  readonly backup: string;
  /** The SSH addresses and host keys of its servers, or the cluster's URL. They had no data of the stack when it began to use them. */
  readonly machines: readonly string[];
  /** The services that it restores into a running network. Default: the whole network is restored. */
  readonly services?: readonly string[];
  /** Whether all volumes are restored. No node may start before. */
  readonly filled: boolean;
}

/** Returns the unfinished restore in a state. */
export function restoreMarkerIn(
  state: readonly (Pick<StoredResource, "type"> & { readonly outputs?: unknown })[],
): RestoreMarker | undefined {
  return state.find(({ type }) => type === restoreMarkerType)?.outputs as RestoreMarker | undefined;
}
