import { setTimeout as sleep } from "node:timers/promises";
import type { V1PersistentVolumeClaim, V1StorageClass } from "@kubernetes/client-node";
import type { Api } from "../../../src/runtime/kubernetes/api.js";
import { ClusterError } from "../../../src/runtime/kubernetes/errors.js";
import { type ObjectHead, pathOfObject } from "../../../src/runtime/kubernetes/paths.js";
import { deleteAndWait } from "../../../src/runtime/kubernetes/pods.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { asApplied } from "../../../src/topology/plan/kubernetes/as-applied.js";
import { Fields } from "../rpc/fields.js";
import { type Created, InitError, type Kind, type Operation } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { pendingCondition } from "./readiness.js";

const required = ["apiVersion", "kind", "metadata"];
const optional = ["spec", "data", "type"];
const computed = ["metadata", "spec", "status"];

/** Timeout for an object to become ready. The official provider uses the same value. */
const readySeconds = 600;

type Manifest = ObjectHead & Props;

/** Implements any Kubernetes object through server-side apply. */
export function objectKind(connect: () => Promise<Api>): Kind {
  const applied = async (operation: Operation, inputs: Fields) => {
    const api = await connect();
    return untilReady(api, operation, await apply(api, inputs));
  };
  return {
    required,
    optional,
    computed,
    replaces: () => false,
    check: (inputs) =>
      inputs.has("metadata") && !inputs.object("metadata")?.has("name")
        ? [{ property: "metadata", reason: "the fallback provider does not support auto-naming" }]
        : [],
    drift: ({ inputs }, news) =>
      pathOfObject(inputs as Manifest) === pathOfObject(news as Manifest)
        ? []
        : [{ path: "metadata.name", kind: "update", replace: true }],
    async preview(inputs) {
      try {
        await apply(await connect(), inputs, { dryRun: "All" });
      } catch (error) {
        // As in the official provider, an unreachable cluster or a namespace not yet created does not fail a preview.
        if (!(error instanceof ClusterError) || ![undefined, 404].includes(error.status)) throw error;
      }
    },
    create: applied,
    update: async (operation, _recorded, news) => (await applied(operation, news)).outputs,
    async read(_operation, { inputs }) {
      const live = await (await connect()).get<Manifest>(pathOfObject(inputs as Manifest));
      return (
        live && {
          inputs: asApplied(manifestOf(new Fields(inputs)), live) as Props,
          outputs: createdOf(live).outputs,
        }
      );
    },
    delete: async (_operation, { inputs }) =>
      deleteAndWait(await connect(), pathOfObject(inputs as Manifest)),
  };
}

function manifestOf(inputs: Fields): Manifest {
  return Object.fromEntries(
    [...required, ...optional].filter((key) => inputs.has(key)).map((key) => [key, inputs.raw(key)]),
  ) as Manifest;
}

function apply(api: Api, inputs: Fields, options: { readonly dryRun?: "All" } = {}): Promise<Manifest> {
  const manifest = manifestOf(inputs);
  const annotations = inputs.object("metadata")?.textMap("annotations") ?? {};
  const query = new URLSearchParams({
    fieldManager: annotations["pulumi.com/patchFieldManager"] ?? "pulumi-kubernetes",
    force: annotations["pulumi.com/patchForce"] ?? "false",
    fieldValidation: "Strict",
    ...options,
  });
  return api.send("APPLY", `${pathOfObject(manifest)}?${query}`, manifest);
}

function createdOf({ metadata, spec, status }: Manifest): Created {
  const { managedFields: _, ...shown } = metadata as Props;
  return {
    id: [metadata.namespace ?? [], metadata.name].flat().join("/"),
    outputs: { metadata: shown, ...(spec ? { spec } : {}), ...(status ? { status } : {}) },
  };
}

async function untilReady(api: Api, { signal, log }: Operation, first: Manifest): Promise<Created> {
  const deadline = Date.now() + readySeconds * 1000;
  let live = first;
  try {
    const binding = pendingCondition(live) === undefined ? undefined : await readBindingMode(api, live);
    for (
      let open = pendingCondition(live, binding);
      open !== undefined;
      open = pendingCondition(live, binding)
    ) {
      if (live === first) log("info", `waiting for ${open}`);
      if (Date.now() > deadline) throw new Error(`timed out after ${readySeconds} s waiting for ${open}`);
      await sleep(500, undefined, { signal });
      const next = await api.get<Manifest>(pathOfObject(live));
      if (!next) throw new Error("the object was deleted");
      live = next;
    }
    return createdOf(live);
  } catch (error) {
    throw new InitError(createdOf(live), `${live.kind} ${live.metadata.name}: ${messageOf(error)}`);
  }
}

async function readBindingMode(api: Api, { spec }: V1PersistentVolumeClaim): Promise<string | undefined> {
  const name = spec?.storageClassName;
  return (
    name &&
    (await api.get<V1StorageClass>(`/apis/storage.k8s.io/v1/storageclasses/${name}`))?.volumeBindingMode
  );
}
