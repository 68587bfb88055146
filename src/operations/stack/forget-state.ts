import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { partnerCheckName } from "../../actions/partners.js";
import type { TeardownSpec } from "../../actions/teardown/teardown.js";
import type { Host } from "../../runtime/host.js";
import { commandSpecs, deletesWith, runsAction } from "../../state/applied.js";
import { nameIn, resourcesOf, type StateExport, type StateResource, serverOf } from "../../state/export.js";
import type { StackRef } from "./stack-ref.js";

/** The state without a server, and the removed resources. */
export interface ForgetResult {
  readonly state: StateExport;
  readonly removed: readonly StateResource[];
}

/** Returns the servers in the state, with their last known addresses. */
export function serversIn(state: StateExport): readonly Host[] {
  return teardownSpecIn(state).servers ?? [];
}

/** Returns the input of the teardown in the state. Empty if there is none. */
export function teardownSpecIn(state: StateExport): Partial<TeardownSpec> {
  const teardown = resourcesOf(state).find(isTeardown);
  return teardown ? specOf(teardown) : {};
}

/**
 * Removes a server's resources from the state: its preparation, its Docker provider with the images, volumes and
 * containers, and every step that depends on them. The next `up` reruns those steps, so gates are checked again and an
 * empty peer rejoins its channels. The teardown and the partner check are retained. References to removed
 * resources are pruned.
 */
export function forgetServer(state: StateExport, server: string): ForgetResult {
  return forgetResources(
    state,
    (one) =>
      (one.type === "consortium:server:Server" && nameIn(one.urn) === server) || serverOf(one) === server,
    (one) => (isTeardown(one) ? withoutTeardownServer(server, one) : one),
  );
}

/**
 * Removes the lost resources from the state, with their children and the steps that depend on them.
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
  // A state lists each resource after its dependencies, so one pass also finds steps that depend on removed steps.
  for (const resource of resources)
    if (
      runsAction(resource) &&
      !isTeardown(resource) &&
      !deletesWith(partnerCheckName, resource) &&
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

/**
 * Checks whether a resource is the teardown, which removes the volumes on every
 * server in its spec.
 */
function isTeardown(resource: StateResource): boolean {
  return deletesWith("teardown", resource);
}

function specOf(teardown: StateResource): Partial<TeardownSpec> {
  return commandSpecs<TeardownSpec>([teardown], "teardown")[0] ?? {};
}

function withoutTeardownServer(server: string, resource: StateResource): StateResource {
  const { servers = [], formerServers, ...spec } = specOf(resource);
  const other = ({ name }: Host) => name !== server;
  const stdin = JSON.stringify({
    spec: { ...spec, servers: servers.filter(other), formerServers: formerServers?.filter(other) },
  });
  return { ...resource, inputs: { ...resource.inputs, stdin }, outputs: { ...resource.outputs, stdin } };
}

/** Returns a new path, next to the audit log, for the state that an operation replaces. */
export function stateBackupPath({ file, label }: StackRef, operation: string): string {
  return join(
    dirname(file),
    ".consortium",
    `${label}-before-${operation}-${new Date().toISOString().replace(/[:.]/g, "-")}.json`,
  );
}

/** Saves a state with its secrets encrypted. @returns the path */
export function saveStateBackup(path: string, state: StateExport): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify(state), { mode: 0o600 });
  return path;
}
