/** What the last update recorded about the whole stack: its revision, servers, images and teardown. */

import { z } from "zod";
import type { Host } from "../runtime/host.js";
import type { ClusterTarget } from "../runtime/pod.js";
import { type StoredAction, waitingIn } from "./actions.js";
import { readActions, readCommands } from "./read.js";
import { nameIn, ofType, type State } from "./resources.js";
import { networkIdUrn } from "./stored-names.js";

const named = z.object({ name: z.string() });
const hosts = z.array(named);

export function readNetworkId(state: State): string | undefined {
  const hex = ofType(state, "random:index/randomId:RandomId").find(({ urn }) => networkIdUrn.test(urn))
    ?.outputs?.hex;
  return typeof hex === "string" ? hex : undefined;
}

/** A deployed entity whose keys, data or channel entries are bound to its name. Stored in the state. */
export interface Identity {
  /** Type and name, e.g. `node peer0.org1.example.com`. */
  readonly id: string;
  /** Immutable values, by setting. */
  readonly fixed: Readonly<Record<string, string>>;
  /** Properties that survive a rename. A removed and an added identity that share one are treated as a rename. */
  readonly traits: readonly string[];
}

/** The record of the last update that passed preflight. It is stored in the state. */
export interface DeploymentRecord {
  /** Digest of the plan and its images. */
  readonly digest: string;
  readonly identities: readonly Identity[];
  /** The short image IDs used for planning, by image name. */
  readonly imageIds: Readonly<Record<string, string>>;
}

/** One update of a stack. */
export interface Revision {
  /** The number of the update, starting at 1. */
  readonly serial: number;
  /** Start time in ms since 1970. Distinguishes two copies of a state that reached the same serial. */
  readonly timeMs: number;
}

export function readRevision(state: State): StoredAction<DeploymentRecord, Revision> | undefined {
  const identity = z.object({
    id: z.string(),
    fixed: z.record(z.string(), z.string()),
    traits: z.array(z.string()),
  });
  const schema = z.object({ identities: z.array(identity), imageIds: z.record(z.string(), z.string()) });
  return readActions<DeploymentRecord, Revision>(state, "index:Revision", schema)[0];
}

/** A server as the last preflight checked it. */
export interface CheckedServer {
  readonly server: Host;
  readonly services: readonly {
    readonly name: string;
    readonly ports: readonly { readonly name: string; readonly address: string; readonly port: number }[];
  }[];
  /** The servers that its services connect to. */
  readonly dials: readonly { readonly name: string }[];
}

/** Returns the last preflight, or undefined if none has passed. */
export function readPreflight(state: State) {
  type OfCluster = {
    readonly policies?: "required" | "expected";
    readonly restic?: {
      readonly image: { readonly image: string; readonly imagePullPolicy: "IfNotPresent" | "Never" };
      readonly login: boolean;
    };
  };
  const schema = z.object({ servers: z.array(z.object({ server: named, services: z.array(named) })) });
  const [ofServers] = readActions<{ readonly servers: readonly CheckedServer[] }>(
    state,
    "gate:Preflight",
    schema,
  );
  const [ofCluster] = readActions<OfCluster>(state, "gate:ClusterPreflight", z.object({}));
  if (!ofServers && !ofCluster) return undefined;
  return {
    servers: ofServers?.spec.servers ?? [],
    /** On Kubernetes, the image of the pods that `backup` and `restore` create. */
    restic: ofCluster?.spec.restic,
    /** On Kubernetes, `required` if the stack was created only after its NetworkPolicies were found to be enforced. */
    policies: ofCluster?.spec.policies,
  };
}

/** Returns the names of the servers that have resources. */
export const readServers = (state: State) =>
  ofType(state, "consortium:server:Server").map(({ urn }) => nameIn(urn));

/** Returns each prepared server's last applied preparation script, by name. */
export function readPreparations(state: State): ReadonlyMap<string, string | undefined> {
  type Spec = { readonly server: { readonly name: string }; readonly script?: string };
  const current = state.filter((one) => !one.delete && !one.pendingReplacement);
  const specs = readCommands<Spec>(current, "release-server", z.object({ server: named }));
  return new Map(specs.map(({ server, script }) => [server.name, script]));
}

/** Returns the ID of the restic image on each server that has one. */
export function readResticImages(state: State) {
  type Spec = { readonly server: Host; readonly image: string };
  return readActions<Spec>(state, "gate:ResticImage", z.object({ server: named, image: z.string() })).map(
    ({ spec }) => spec,
  );
}

/** An image that the stack has built. */
export interface StoredBuild {
  readonly name: string;
  readonly reference: string;
  readonly build: { readonly id: string; readonly repository: string };
  /** The servers that it was loaded into. */
  readonly servers: readonly Host[];
}

export function readBuilds(state: State): StoredAction<StoredBuild>[] {
  const schema = named.extend({ reference: z.string(), build: z.object({ id: z.string() }), servers: hosts });
  return readActions<StoredBuild>(state, "images:Build", schema).filter(({ isForgotten }) => !isForgotten);
}

/** The data policy for destroying a stack. */
export interface TeardownSpec {
  readonly stack: string;
  readonly network: string;
  readonly data: "keep" | "delete";
  readonly servers: readonly Host[];
  /** Servers that the stack used earlier, with their last known addresses. They may still hold volumes. */
  readonly formerServers?: readonly Host[];
  /** The names of the servers whose machines the same destroy deletes, possibly first. */
  readonly machines?: readonly string[];
  /** The stack's own registry, `host:port`. */
  readonly registry?: string;
  /** The mirror whose CA the stack installed, `host[:port]`. */
  readonly mirror?: string;
  /** The references of the images that the stack has delivered, by server. Images from the user's registries stay. */
  readonly images?: Readonly<Record<string, readonly string[]>>;
}

export function readTeardown(state: State): TeardownSpec | undefined {
  return readCommands<TeardownSpec>(
    state,
    "teardown",
    z.object({ servers: hosts, formerServers: hosts.optional() }),
  )[0];
}

/** Returns the namespace that the stack has claimed, if it runs on Kubernetes. */
export function readNamespace(state: State) {
  type Spec = Pick<TeardownSpec, "stack" | "data"> & { readonly cluster: ClusterTarget };
  return readCommands<Spec>(state, "leave-namespace", z.object({ cluster: z.object({}) }))[0];
}

/** The names of the resources and actions that a destroy runs first. States store them. */
export const partnerCheckName = "partner-check";
export const destroyCheckName = "destroy-check";

/** The other owners of a stack's networks, as of its last update. */
export interface PartnerCheckSpec {
  readonly stack: string;
  readonly partners: readonly string[];
}

export function readPartnerCheck(state: State): PartnerCheckSpec | undefined {
  return readCommands<PartnerCheckSpec>(
    state,
    partnerCheckName,
    z.object({ partners: z.array(z.string()) }),
  )[0];
}

/** Returns what the last update left to other owners, with the name of each action. */
export function readWaiting(state: State): { readonly action: string; readonly line: string }[] {
  return state
    .filter(({ isForgotten }) => !isForgotten)
    .flatMap(({ urn, outputs }) => (waitingIn(outputs) ?? []).map((line) => ({ action: nameIn(urn), line })));
}

/** A network's genesis settings, and the results of the actions that changed them, in order. */
export interface StoredGenesis {
  readonly initialValues: unknown;
  readonly transitions: readonly unknown[];
}

/** Returns the genesis settings by network type. */
export function readGenesis(state: State): ReadonlyMap<string, StoredGenesis> {
  const schema = z.object({ genesisSettings: z.object({}) });
  return new Map(
    ofType(state, /^consortium:\w+:GenesisRecord$/).map((record) => {
      const [, networkType = ""] = record.type.split(":");
      const [first] = readActions<z.infer<typeof schema>>([record], `${networkType}:GenesisRecord`, schema);
      const transitions = state
        .filter(
          (one) => one !== record && !one.delete && one.urn.includes(`consortium:${networkType}:Genesis$`),
        )
        .sort((a, b) => (nameIn(a.urn) < nameIn(b.urn) ? -1 : 1))
        .map(({ outputs }) => outputs?.result);
      return [networkType, { initialValues: first?.spec.genesisSettings, transitions }];
    }),
  );
}
