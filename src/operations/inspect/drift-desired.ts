import type { BootstrapGateSpec } from "../../actions/specs.js";
import { appliedSpecs } from "../../state/applied.js";
import {
  networkOf,
  preparationsIn,
  resourcesOf,
  revealSecrets,
  type StateExport,
  type StateResource,
  serverOf,
} from "../../state/export.js";
import { markerHashOf } from "../../topology/drift/marker.js";
import type { Desired, DesiredHost } from "../../topology/drift/types.js";
import { containerFromState } from "./drift-container.js";

/**
 * Builds the desired server state from the Pulumi state: containers, images, volumes and host preparation. Files that
 * contain keys are compared only if the export has secrets in plain text.
 */
export function desiredFromState(stack: string, state: StateExport): Desired {
  const resources = resourcesOf(state).filter((one) => !one.delete && !one.pendingReplacement);
  const network = networkOf(state);
  const ofType = (type: string) =>
    resources.flatMap((resource) => {
      const server = serverOf(resource);
      return resource.type === type && server !== undefined ? [{ server, resource }] : [];
    });
  return {
    stack,
    ...(network === undefined ? {} : { network }),
    containers: ofType("docker:index/container:Container").map(({ server, resource }) =>
      containerFromState(server, resource),
    ),
    images: ofType("docker:index/remoteImage:RemoteImage").map(({ server, resource }) => {
      const id = resource.outputs?.imageId;
      return { server, reference: String(resource.inputs?.name), ...(typeof id === "string" ? { id } : {}) };
    }),
    volumes: ofType("docker:index/volume:Volume").map(({ server, resource }) => ({
      server,
      name: String(resource.inputs?.name),
    })),
    bridges: ofType("docker:index/network:Network").map(({ server, resource }) => {
      const { name, ipamConfigs = [] } = revealSecrets(resource.inputs) as BridgeInputs;
      return { server, name, subnet: ipamConfigs[0]?.subnet ?? "" };
    }),
    hosts: hostsOf(resources, state),
  };
}

/** Inputs of a Docker network, as `components/server/bridge` writes them to the state. */
interface BridgeInputs {
  readonly name: string;
  readonly ipamConfigs?: readonly { readonly subnet?: string }[];
}

/** Returns each prepared server with the checksum of its preparation script and its bootstrapped quorums. */
function hostsOf(resources: readonly StateResource[], state: StateExport): DesiredHost[] {
  const bootstrapped = appliedSpecs<BootstrapGateSpec>(resourcesOf(state), "gate:Healthy").flatMap(
    ({ quorum: { name, members } }) => members.map(({ server }) => ({ quorum: name, server: server.name })),
  );
  return preparationsIn(resources).map(({ server, script: text }) => {
    const script = text === undefined ? undefined : markerHashOf(text, "prepare");
    const formed = [
      ...new Set(bootstrapped.filter((one) => one.server === server).map(({ quorum }) => quorum)),
    ];
    return { server, ...(script === undefined ? {} : { script }), bootstrapped: formed };
  });
}
