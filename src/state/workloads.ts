/** The containers, pods, volumes, networks and images in a state. */

import { z } from "zod";
import { specAnnotation } from "../runtime/kubernetes/names.js";
import type { ObjectHead } from "../runtime/kubernetes/paths.js";
import { labelKey } from "../runtime/stored-names.js";
import { readActions } from "./read.js";
import {
  hasOwnParent,
  holdsSecret,
  nameIn,
  ofType,
  revealSecrets,
  type State,
  type StateResource,
  serverOf,
} from "./resources.js";

/** A container or a pod. */
export interface StoredWorkload {
  /** The name of its service, or of the pod. */
  readonly name: string;
  readonly hasData: boolean;
  /** The hash of the specification that it runs with. It covers secrets, so only the program can compute one. */
  readonly spec: string;
  /** When it got that specification, ISO 8601. Only an export has it. */
  readonly since: string | undefined;
  /** Whether the next update replaces it whatever its specification. */
  readonly isTainted: boolean;
  /** The ID of a container's image. */
  readonly image?: string;
  /** The paths at which a container mounts something. */
  readonly mounts?: readonly string[];
}

type Entries = readonly Readonly<Record<string, string>>[];

/** Returns the workloads by resource name, which is that of the container or of the pod. */
export function readWorkloads(state: State): ReadonlyMap<string, StoredWorkload> {
  // The pod of a StatefulSet is replaced by a later action, which may have failed.
  const revisions = readActions<{ readonly pod: { readonly name: string }; readonly spec: string }>(
    state,
    "kubernetes:PodRevision",
    z.object({ pod: z.object({ name: z.string() }), spec: z.string() }),
  );
  const revisionsOf = Map.groupBy(revisions, ({ spec }) => spec.pod.name);
  const named = Map.groupBy(revisions.length > 0 ? state : [], ({ urn }) => nameIn(urn));
  const container = ({ urn, created, outputs }: StateResource) => {
    const labels = (revealSecrets(outputs?.labels) ?? []) as Entries;
    const volumes = (revealSecrets(outputs?.volumes) ?? []) as Entries;
    const labelOf = (key: string) => labels.find(({ label }) => label === key)?.value;
    return {
      name: labelOf(labelKey.service) ?? nameIn(urn),
      hasData: volumes.some(({ volumeName }) => volumeName),
      spec: String(labelOf(labelKey.spec)),
      since: created,
      image: String(revealSecrets(outputs?.image)),
      mounts: volumes.flatMap(({ containerPath }) => containerPath ?? []),
    };
  };
  const pod = ({ urn, type, modified, outputs }: StateResource) => {
    const name = nameIn(urn);
    const declared = Object(revealSecrets(outputs?.spec)).template?.metadata?.annotations?.[specAnnotation];
    const revision = revisionsOf.get(name)?.[0];
    const since = (revision && named.get(revision.name)?.[0]?.modified) ?? modified;
    return {
      name,
      hasData: type.endsWith(":StatefulSet"),
      spec: revision?.spec.spec ?? String(declared),
      since,
    };
  };
  return new Map(
    ofType(state, /:(Container|StatefulSet|Deployment)$/)
      .filter(hasOwnParent)
      .map((one) => [
        nameIn(one.urn),
        {
          ...(one.type.endsWith(":Container") ? container(one) : pod(one)),
          isTainted: Boolean(one.taint || one.pendingReplacement),
        },
      ]),
  );
}

/** A Docker volume, a Docker network or an image on a server, or a PersistentVolumeClaim. */
export interface StoredObject {
  /** The name of its resource. */
  readonly resource: string;
  /** Its physical name, or an image's reference. */
  readonly name: string;
  /** Only an export has it, and only for a Docker object. */
  readonly server: string | undefined;
  /** Whether it was deleted and its replacement is pending. */
  readonly isDeleted: boolean;
}

function objectOf(resource: StateResource): StoredObject {
  const { urn, inputs, outputs, pendingReplacement = false } = resource;
  const name = outputs?.name ?? inputs?.name ?? Object(inputs?.metadata ?? outputs?.metadata).name;
  return {
    resource: nameIn(urn),
    name: String(revealSecrets(name)),
    server: serverOf(resource),
    isDeleted: pendingReplacement,
  };
}

/** Returns the Docker volumes, and on Kubernetes the claims. */
export function readVolumes(state: State): (StoredObject & { readonly isClaim: boolean })[] {
  return ofType(state, /:(Volume|PersistentVolumeClaim)$/).map((one) => ({
    ...objectOf(one),
    isClaim: one.type.endsWith("Claim"),
  }));
}

export function readBridges(state: State): (StoredObject & { readonly subnet: string })[] {
  return ofType(state, "docker:index/network:Network").map((one) => {
    const [config] = (revealSecrets(one.inputs?.ipamConfigs ?? one.outputs?.ipamConfigs) ?? []) as Entries;
    return { ...objectOf(one), subnet: config?.subnet ?? "" };
  });
}

/** An image on a server. */
export interface StoredImage extends StoredObject {
  readonly id: string | undefined;
  /** Whether it stays on the server after the deletion of its resource. */
  readonly isKept: boolean;
}

export function readImages(state: State): StoredImage[] {
  return ofType(state, /:RemoteImage$/).map((one) => {
    const id = revealSecrets(one.outputs?.imageId);
    return {
      ...objectOf(one),
      id: typeof id === "string" ? id : undefined,
      isKept: Boolean(one.outputs?.keepLocally),
    };
  });
}

/** Inputs of a container, as `components/docker` writes them to the state. */
export interface ContainerInputs {
  readonly name: string;
  readonly image?: string;
  readonly entrypoints?: readonly string[];
  readonly command?: readonly string[];
  readonly user?: string;
  readonly privileged?: boolean;
  readonly capabilities?: { readonly adds?: readonly string[]; readonly drops?: readonly string[] };
  readonly devices?: readonly {
    readonly hostPath: string;
    readonly containerPath?: string;
    readonly permissions?: string;
  }[];
  readonly securityOpts?: readonly string[];
  readonly pidMode?: string;
  readonly envs?: readonly string[];
  readonly hosts?: readonly { readonly host: string; readonly ip: string }[];
  /** Data volumes (by name) and bind mounts (by path on the server). */
  readonly volumes?: readonly {
    readonly volumeName?: string;
    readonly hostPath?: string;
    readonly containerPath: string;
    readonly readOnly?: boolean;
  }[];
  readonly networksAdvanced?: readonly { readonly name: string }[];
  readonly ports?: readonly { readonly internal: number; readonly external?: number; readonly ip?: string }[];
  readonly uploads?: readonly {
    readonly file: string;
    readonly content?: string;
    readonly contentBase64?: string;
  }[];
  readonly labels?: readonly { readonly label: string; readonly value?: string }[];
  readonly networkMode?: string;
  readonly memory?: number;
  readonly cpus?: string;
  readonly restart?: string;
}

/** A container as the last update declared it. */
export interface DeclaredContainer extends StoredObject {
  readonly id: string | undefined;
  /** A secret one is undefined unless the export is decrypted. */
  readonly inputs: ContainerInputs;
  /** The names of the inputs that are secret. */
  readonly secret: readonly string[];
}

/** Only an export has their inputs. */
export function readDeclaredContainers(state: State): DeclaredContainer[] {
  return ofType(state, "docker:index/container:Container").map((one) => {
    const { id, inputs = {} } = one;
    const secret = Object.keys(inputs).filter((name) => holdsSecret(inputs[name]));
    return { ...objectOf(one), id, inputs: revealSecrets(inputs) as ContainerInputs, secret };
  });
}

/** Returns the Kubernetes objects as the last update sent them, and as the API server admitted them. */
export function readClusterObjects(
  state: State,
): { readonly object: ObjectHead; readonly admitted: unknown }[] {
  return state
    .filter(({ type }) => type.startsWith("kubernetes:"))
    .map(({ inputs, outputs }) => ({
      object: revealSecrets(inputs) as ObjectHead,
      admitted: revealSecrets(outputs),
    }));
}
