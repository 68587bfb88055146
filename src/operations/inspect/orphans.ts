import {
  networkOf,
  resourcesOf,
  type StateExport,
  type StateResource,
  serverOf,
} from "../../state/export.js";
import type { Labelled } from "./labelled.js";

/** The decision about containers or Docker networks that are not in the state. */
export interface Orphans {
  /** Orphans that an interrupted update of this stack left behind. */
  readonly remove: readonly Labelled[];
  /** Orphans that must not be removed, each with the reason. */
  readonly leave: readonly { readonly found: Labelled; readonly reason: string }[];
}

const resourceTypes = {
  container: "docker:index/container:Container",
  network: "docker:index/network:Network",
};

/**
 * Decides which of a stack's containers or Docker networks are orphaned. Only those with the state's network ID are
 * removed, plus the stack's short-lived admin containers, which have no ID. Resources in the state are never touched.
 */
export function orphans(
  state: StateExport,
  kind: "container" | "network",
  found: readonly Labelled[],
): Orphans {
  // The name of a Docker network is unique only on its server.
  const keyOf = (server: string | undefined, name: unknown) =>
    kind === "network" ? `${server} ${name}` : name;
  // A resource whose replacement was interrupted counts as absent from the state.
  const known = resourcesOf(state)
    .filter(({ type, pendingReplacement }) => type === resourceTypes[kind] && !pendingReplacement)
    .flatMap((one) => [one.inputs?.name, one.outputs?.name].map((name) => keyOf(serverOf(one), name)));
  const network = networkOf(state);
  const remove: Labelled[] = [];
  const leave: { found: Labelled; reason: string }[] = [];
  for (const one of found) {
    if (known.includes(keyOf(one.server, one.name))) continue;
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
export function stuckImageDeletes(state: StateExport): StateResource[] {
  const images = resourcesOf(state).filter(({ type }) => type.endsWith(":RemoteImage"));
  const key = (image: StateResource) => `${serverOf(image)} ${image.inputs?.name}`;
  const current = new Set(images.filter((image) => !image.delete).map(key));
  return images.filter((image) => image.delete && current.has(key(image)));
}
