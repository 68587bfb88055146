import type { Labelled } from "./labelled.js";
import {
  knownBridges,
  knownContainers,
  networkOf,
  type StateExport,
  type StateResource,
  serverOf,
} from "./state.js";

/** The decision about containers or Docker networks that are not in the state. */
export interface Orphans {
  /** Orphans that an interrupted update of this stack left behind. */
  readonly remove: readonly Labelled[];
  /** Orphans that must not be removed, each with the reason. */
  readonly leave: readonly { readonly found: Labelled; readonly reason: string }[];
}

/**
 * Decides which of a stack's containers or Docker networks are orphaned. Only those with the state's network ID are
 * removed, plus the stack's short-lived admin containers, which have no ID. Resources in the state are never touched.
 */
export function orphans(
  state: StateExport,
  kind: "container" | "network",
  found: readonly Labelled[],
): Orphans {
  const containers = knownContainers(state);
  const bridges = knownBridges(state);
  const isKnown = ({ server, name }: Labelled) =>
    kind === "container" ? containers.has(name) : bridges.has(`${server} ${name}`);
  const network = networkOf(state);
  const remove: Labelled[] = [];
  const leave: { found: Labelled; reason: string }[] = [];
  for (const one of found) {
    if (isKnown(one)) continue;
    const reason = reasonToLeave(one, network);
    if (reason === undefined) remove.push(one);
    else leave.push({ found: one, reason });
  }
  return { remove, leave };
}

function reasonToLeave({ network, role }: Labelled, stateNetwork: string | undefined): string | undefined {
  if (role === "admin" && network === undefined) return undefined;
  if (stateNetwork === undefined) return "the state has no network ID";
  if (network === undefined) return "it has no network label";
  return network === stateNetwork ? undefined : `it belongs to network ${network}, not ${stateNetwork}`;
}

/** Finds pending deletions of images that are still in use. Docker rejects these deletions, so every update fails. */
export function stuckImageDeletes({ deployment }: StateExport): StateResource[] {
  const images = (deployment?.resources ?? []).filter(({ type }) => type.endsWith(":RemoteImage"));
  const key = (image: StateResource) => `${serverOf(image)} ${image.inputs?.name}`;
  const current = new Set(images.filter((image) => !image.delete).map(key));
  return images.filter((image) => image.delete && current.has(key(image)));
}
