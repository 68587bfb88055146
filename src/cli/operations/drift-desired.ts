import { markerHashOf } from "../../topology/drift/marker.js";
import type { Desired, DesiredHost } from "../../topology/drift/types.js";
import { containerFromState } from "./drift-container.js";
import { nameIn, networkOf, type StateExport, type StateResource, serverOf, stepsOf } from "./state.js";
import { revealSecrets } from "./state-secrets.js";

/**
 * Builds the desired server state from the Pulumi state: containers, images, volumes and host preparation. Files that
 * contain keys are compared only if the export has secrets in plain text.
 */
export function desiredFromState(stack: string, state: StateExport): Desired {
  const resources = (state.deployment?.resources ?? []).filter(
    (one) => one.delete !== true && one.pendingReplacement !== true,
  );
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
      return {
        server,
        reference: String(resource.inputs?.name),
        ...(typeof id === "string" ? { id } : {}),
      };
    }),
    volumes: ofType("docker:index/volume:Volume").map(({ server, resource }) => ({
      server,
      name: String(resource.inputs?.name),
    })),
    bridges: ofType("docker:index/network:Network").map(({ server, resource }) => ({
      server,
      ...bridgeOf(revealSecrets(resource.inputs) as BridgeInputs),
    })),
    hosts: hostsOf(resources, state),
  };
}

/** Inputs of a Docker network, as `components/server/bridge` writes them to the state. */
interface BridgeInputs {
  readonly name: string;
  readonly ipamConfigs?: readonly { readonly subnet?: string }[];
}

function bridgeOf({ name, ipamConfigs = [] }: BridgeInputs) {
  return { name, subnet: ipamConfigs[0]?.subnet ?? "" };
}

/** Returns each prepared server with the checksum of its preparation script and its bootstrapped quorums. */
function hostsOf(resources: readonly StateResource[], state: StateExport): DesiredHost[] {
  const bootstrapped = stepsOf(state)
    .filter(({ step }) => step === "formed")
    .flatMap(({ spec }) => {
      const { name, members } = spec.quorum as {
        readonly name: string;
        readonly members: readonly { readonly server: { readonly name: string } }[];
      };
      return members.map(({ server }) => ({ quorum: name, server: server.name }));
    });
  return resources.flatMap((resource) => {
    const name = nameIn(resource.urn);
    if (resource.type !== "command:remote:Command" || !name.endsWith("-prepare")) return [];
    const server = name.slice(0, -"-prepare".length);
    const stdin = revealSecrets(resource.inputs?.stdin);
    const script = typeof stdin === "string" ? markerHashOf(stdin, "prepare") : undefined;
    return [
      {
        server,
        ...(script === undefined ? {} : { script }),
        formed: [...new Set(bootstrapped.filter((one) => one.server === server).map(({ quorum }) => quorum))],
      },
    ];
  });
}
