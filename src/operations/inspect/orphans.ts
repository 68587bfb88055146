import type { StateExport } from "../../state/export.js";
import { statusIn } from "../../state/status.js";
import type { Labelled } from "./labelled.js";

/** The decision about containers or Docker networks that are not in the state. */
export interface Orphans {
  /** Orphans that an interrupted update of this stack left behind. */
  readonly remove: readonly Labelled[];
  /** Orphans that must not be removed, each with the reason. */
  readonly leave: readonly { readonly found: Labelled; readonly reason: string }[];
}

/**
 * Decides which of a stack's containers or Docker networks are orphaned. Only those with the state's network ID are
 * removed, plus the stack's short-lived admin containers, which have no ID. A resource in the state is removed only
 * if it is a container that was never started: it may lack files, and an update after a refresh would start it as it is.
 */
export function orphans(
  state: StateExport,
  kind: "container" | "network",
  found: readonly Labelled[],
): Orphans {
  // The name of a Docker network is unique only on its server.
  const keyOf = (server: string | undefined, name: string) =>
    kind === "network" ? `${server} ${name}` : name;
  // A resource whose replacement was interrupted counts as absent from the state.
  const { declaredContainers, bridges, networkId: network } = statusIn(state);
  const known = { container: declaredContainers, network: bridges }[kind]
    .filter(({ isDeleted }) => !isDeleted)
    .map(({ server, name }) => keyOf(server, name));
  const remove: Labelled[] = [];
  const leave: { found: Labelled; reason: string }[] = [];
  for (const one of found) {
    if (known.includes(keyOf(one.server, one.name)) && !one.neverStarted) continue;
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
