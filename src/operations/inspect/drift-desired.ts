import type { StateExport } from "../../state/export.js";
import { type Status, statusIn } from "../../state/status.js";
import { markerHashOf } from "../../topology/health/drift/marker.js";
import type { Desired, DesiredHost } from "../../topology/health/drift/types.js";
import { containerFromState } from "./drift-container.js";

/**
 * Builds the desired server state from the Pulumi state: containers, images, volumes and host preparation. Files that
 * contain keys are compared only if the export has secrets in plain text.
 */
export function desiredFromState(stack: string, state: StateExport): Desired {
  const status = statusIn(state);
  const existing = <One extends { readonly server: string | undefined; readonly isDeleted: boolean }>(
    all: readonly One[],
  ) =>
    all.flatMap(({ server, isDeleted, ...one }) =>
      server === undefined || isDeleted ? [] : { ...one, server },
    );
  return {
    stack,
    network: status.networkId ?? "",
    containers: existing(status.declaredContainers).map(containerFromState),
    images: existing(status.images).map(({ server, name, id }) => ({
      server,
      reference: name,
      ...(id && { id }),
    })),
    volumes: existing(status.volumes).map(({ server, name }) => ({ server, name })),
    bridges: existing(status.bridges).map(({ server, name, subnet }) => ({ server, name, subnet })),
    hosts: hostsOf(status),
  };
}

/** Returns each prepared server with the checksum of its preparation script and its bootstrapped quorums. */
function hostsOf({ preparations, quorums }: Status): DesiredHost[] {
  return [...preparations].map(([server, text]) => {
    const script = text === undefined ? undefined : markerHashOf(text, "prepare");
    const bootstrapped = quorums.filter(({ applied }) => applied.some((one) => one.server.name === server));
    return {
      server,
      ...(script === undefined ? {} : { script }),
      bootstrapped: bootstrapped.map(({ name }) => name),
    };
  });
}
