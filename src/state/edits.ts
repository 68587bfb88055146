/** The edits that operations make to a state. `editState` stores their results. */

import type { Host } from "../runtime/host.js";
import { machineType } from "./component.js";
import { destroyCheckName, partnerCheckName, readTeardown } from "./deployment.js";
import type { StateExport } from "./export.js";
import { forgottenType, withForgotten } from "./forgotten.js";
import { machineActionName, withinStack } from "./machines.js";
import { deletesWith } from "./read.js";
import type { State, StateResource } from "./resources.js";
import { inComponent, nameIn, ofType, resourcesOf, serverOf, withChanges } from "./resources.js";
import { statusIn } from "./status.js";
import { readVolumes } from "./workloads.js";

/** The state without some resources. */
export interface ForgetResult {
  readonly state: StateExport;
  readonly removed: State;
}

/** A resource that leaves the state, as a command reports it. */
export interface RemovedResource {
  readonly urn: string;
  /** Its unqualified type. */
  readonly kind: string;
  readonly name: string;
  readonly isProtected: boolean;
}

/**
 * Removes a server's resources from the state: its preparation, its Docker provider with the images, volumes and
 * containers, and every action that depends on them. The next `up` reruns those actions, so gates are checked again and an
 * empty peer rejoins its channels. Until then, the status reads their last runs from the record in `forgotten.ts`.
 */
export function forgetServer(
  state: StateExport,
  server: string,
): { readonly state: StateExport; readonly removed: readonly RemovedResource[] } {
  const { state: left, removed } = withoutServer(withoutMachine(state, server), server);
  const actions = removed.filter(
    (one) => isProviderAction(one) && !one.delete && !one.urn.includes(`${serverType}$`),
  );
  return {
    state: withForgotten(
      left,
      server,
      actions,
      readVolumes(removed).map(({ name }) => name),
    ),
    removed: removed.map(({ urn, type, protect = false }) => ({
      urn,
      kind: type.slice(type.lastIndexOf(":") + 1),
      name: nameIn(urn),
      isProtected: protect,
    })),
  };
}

/**
 * Makes the next update replace a server's machine, if the user's program has created it. The program protects the new
 * one: Pulumi refuses a replacement only if both are protected.
 */
function withoutMachine(state: StateExport, server: string): StateExport {
  const machine = statusIn(state).machines.get(server);
  if (!machine) return state;
  const all = state.deployment?.resources ?? [];
  const pins = new Set(
    ofType(all, machineType).flatMap(({ urn }) => (nameIn(urn) === machineActionName(server) ? urn : [])),
  );
  const resources = all
    .filter(({ urn }) => !pins.has(urn))
    .map((one) => withoutReferences(one, pins))
    .map((one) =>
      !one.delete && withinStack(one.urn) === machine.resource
        ? { ...one, protect: false, taint: true }
        : one,
    );
  return { ...state, deployment: { ...state.deployment, resources } };
}

/**
 * Returns the network of a backup's state inside the current state of a user's program. That program's resources and
 * machines stay as they are now. Without such a program, returns the backup's state.
 */
export function withinProgram(current: StateExport, saved: StateExport): StateExport {
  const present = current.deployment?.resources ?? [];
  if (!present.some(inComponent)) return saved;
  const own = new Set(resourcesOf(current).filter(({ type }) => type !== machineType));
  const program = present.filter((one) => !own.has(one));
  const ids = new Map(program.map(({ urn, id }) => [urn, id]));
  const providerOf = ({ provider = "" }: StateResource) => provider.slice(0, provider.lastIndexOf("::"));
  const network = new Set(resourcesOf(saved).filter(({ type }) => type !== machineType));
  const providers = new Set([...network].map(providerOf));
  const restored = (saved.deployment?.resources ?? [])
    .filter((one) => (network.has(one) || providers.has(one.urn)) && !ids.has(one.urn))
    .map((one) =>
      ids.has(providerOf(one))
        ? { ...one, provider: `${providerOf(one)}::${ids.get(providerOf(one))}` }
        : one,
    );
  // A resource must follow its dependencies. The next update adds those that are dropped here.
  const listed = new Set<string>();
  const resources = [...program, ...restored].map((one) => {
    const missing = [...referencesOf(one), one.deletedWith ?? ""].filter((urn) => !listed.has(urn));
    listed.add(one.urn);
    return withoutReferences(one, new Set(missing));
  });
  return { ...saved, deployment: { ...saved.deployment, resources } };
}

/** Removes all servers from the state of a backup. No action is remembered, because the restore repeats the effect of each. */
export function forgetAllServers(saved: StateExport): StateExport {
  const { servers = [], formerServers = [] } = statusIn(saved).teardown ?? {};
  return [...servers, ...formerServers].reduce(
    (state, { name }) => withoutServer(state, name).state,
    forgetResources(saved, ({ type }) => type === forgottenType).state,
  );
}

/** Removes the cluster's objects from the state of a backup. */
export function forgetCluster(state: StateExport): StateExport {
  const claim = resourcesOf(state).find((one) => deletesWith("leave-namespace", one))?.urn;
  // An action that only waits for the claim has no effect in the cluster. Running it again could create another genesis block.
  const resources = state.deployment?.resources?.map((one) => withoutReferences(one, new Set([claim ?? ""])));
  return forgetResources(
    { ...state, deployment: { ...state.deployment, resources: resources ?? [] } },
    // The preflight refuses another context than that of its last run.
    (one) => /^(consortium:)?kubernetes:/.test(one.type) || one.type === "consortium:gate:ClusterPreflight",
  ).state;
}

const serverType = "consortium:server:Server";

/** The teardown and the first checks of a destroy are retained. */
function withoutServer(state: StateExport, server: string): ForgetResult {
  return forgetResources(
    state,
    (one) => (one.type === serverType && nameIn(one.urn) === server) || serverOf(one) === server,
    (one) => (isTeardown(one) ? withoutTeardownServer(server, one) : one),
  );
}

/**
 * Removes the lost resources from the state, with their children and the actions that depend on them.
 * @param edit changes the resources that remain
 */
export function forgetResources(
  state: StateExport,
  isLost: (resource: StateResource) => boolean,
  edit: (resource: StateResource) => StateResource = (one) => one,
): ForgetResult {
  const resources = resourcesOf(state);
  const removed = new Set<string>();
  for (const resource of resources)
    if (removed.has(resource.parent ?? "") || isLost(resource)) removed.add(resource.urn);
  // A state lists each resource after its dependencies, so one pass also finds actions that depend on removed actions.
  for (const resource of resources)
    if (
      (isProviderAction(resource) || resource.type === "command:local:Command") &&
      !isTeardown(resource) &&
      !deletesWith(partnerCheckName, resource) &&
      !deletesWith(destroyCheckName, resource) &&
      referencesOf(resource).some((urn) => removed.has(urn))
    )
      removed.add(resource.urn);

  const { pending_operations: pending, ...deployment } = state.deployment ?? {};
  const left = (deployment.resources ?? [])
    .filter(({ urn }) => !removed.has(urn))
    .map((one) => withoutReferences(edit(one), removed));
  const stillPending = pending && {
    pending_operations: pending.filter((one) => !removed.has(one.resource.urn)),
  };
  return {
    removed: resources.filter(({ urn }) => removed.has(urn)),
    state: { ...state, deployment: { ...deployment, resources: left, ...stillPending } },
  };
}

function referencesOf({ dependencies = [], propertyDependencies = {} }: StateResource): string[] {
  return [...dependencies, ...Object.values(propertyDependencies).flat()];
}

/** Returns a resource without its dependencies on these URNs. */
export function withoutReferences(resource: StateResource, removed: ReadonlySet<string>): StateResource {
  const { deletedWith, dependencies, propertyDependencies, ...rest } = resource;
  const left = (urns: readonly string[]) => urns.filter((urn) => !removed.has(urn));
  const byProperty = Object.entries(propertyDependencies ?? {}).map(([name, urns]) => [name, left(urns)]);
  return {
    ...rest,
    ...(dependencies ? { dependencies: left(dependencies) } : {}),
    ...(propertyDependencies ? { propertyDependencies: Object.fromEntries(byProperty) } : {}),
    ...(deletedWith === undefined || removed.has(deletedWith) ? {} : { deletedWith }),
  };
}

const isProviderAction = ({ type, outputs }: StateResource) =>
  type.startsWith("consortium:") && outputs?.applied !== undefined;

const isTeardown = (resource: StateResource) => deletesWith("teardown", resource);

function withoutTeardownServer(server: string, resource: StateResource): StateResource {
  const { servers = [], formerServers, ...spec } = readTeardown([resource]) ?? {};
  const other = ({ name }: Host) => name !== server;
  const stdin = JSON.stringify({
    spec: { ...spec, servers: servers.filter(other), formerServers: formerServers?.filter(other) },
  });
  return { ...resource, inputs: { ...resource.inputs, stdin }, outputs: { ...resource.outputs, stdin } };
}

/**
 * Taints a service's keys in the state, so that the next `pulumi up` generates new keys and certificates. The taint
 * survives interrupted updates. Only the old keys are unprotected.
 */
export function withNewKeys(state: StateExport, service: string): StateExport {
  const keys = resourcesOf(state).filter(
    (one) =>
      one.type === "tls:index/privateKey:PrivateKey" &&
      nameIn(one.urn).startsWith(`${service}-`) &&
      !one.delete,
  );
  return withChanges(state, keys, { protect: false, taint: true });
}

/** Returns the state with the current ID of a container. */
export function withContainerId(
  state: StateExport,
  { server, name, id }: Readonly<Record<"server" | "name" | "id", string>>,
): StateExport {
  const stored = resourcesOf(state).find(
    (one) =>
      one.type.endsWith("container:Container") && one.inputs?.name === name && serverOf(one) === server,
  );
  if (!stored || stored.id === id) return state;
  return withChanges(state, [stored], { id, outputs: { ...stored.outputs, id } });
}

/** Returns the state without the operations of a killed update. */
export function withoutPendingOperations(state: StateExport): StateExport {
  return { ...state, deployment: { ...state.deployment, pending_operations: [] } };
}

/**
 * Retains the images whose deletion is pending although they are still in use. Docker rejects these deletions, so every
 * update fails. Returns undefined if there are none.
 */
export function retainImagesInUse(state: StateExport): StateExport | undefined {
  const images = resourcesOf(state).filter(({ type }) => type.endsWith(":RemoteImage"));
  const key = (image: StateResource) => `${serverOf(image)} ${image.inputs?.name}`;
  const current = new Set(images.filter((image) => !image.delete).map(key));
  const stuck = images.filter((image) => image.delete && current.has(key(image)));
  return stuck.length > 0 ? withChanges(state, stuck, { retainOnDelete: true }) : undefined;
}
