/** The URNs that Pulumi commands select. */

import { machineType, monitoringType } from "./component.js";
import { destroyCheckName, partnerCheckName } from "./deployment.js";
import type { StateExport } from "./export.js";
import { formatRecord } from "./records.js";
import type { StateResource } from "./resources.js";
import { inComponent, nameIn, resourcesOf, serverOf } from "./resources.js";
import { networkIdUrn } from "./stored-names.js";

/** A step in the output of `pulumi preview --json`. */
export interface PreviewStep {
  readonly op: string;
  readonly newState?: StateResource;
}

/** Matches the volumes, what a job in them needs, and the resources whose outputs the program cannot run without. */
const prerequisite =
  /(:Volume|:PersistentVolumeClaim|Preflight|index:\w*Revision|:RandomPassword|:RandomBytes)::|consortium:(signer:|server:Server|kubernetes:Namespace)|[$:]tls:index|:Build::.*-build$/;

/** Returns the URNs to create or update so that the volumes exist. Nothing is deleted, and no node is among them. */
export function volumeTargets(steps: readonly PreviewStep[]): string[] {
  const changing = new Map(
    steps.flatMap(({ op, newState }) =>
      op !== "same" && newState ? [[newState.urn, newState] as const] : [],
    ),
  );
  const targets = new Set([...changing.keys()].filter((urn) => prerequisite.test(urn)));
  for (const urn of targets) {
    const { dependencies = [], parent = "", provider = "" } = changing.get(urn) ?? {};
    for (const needed of [...dependencies, parent, provider.replace(/::[^:]*$/, "")])
      if (changing.has(needed)) targets.add(needed);
  }
  return [...targets];
}

/** Returns the resources of a stack without the `Consortium` component that its program has declared itself. */
export function foreignResources(state: StateExport): string[] {
  return resourcesOf(state)
    .filter(({ urn, type, protect }) => {
      const isOfComponent = /(::|\$)consortium:\w/.test(urn);
      const isOfOwnProvider = /^(pulumi|command|docker|kubernetes|random|tls):/.test(type);
      const isOwnRecord = networkIdUrn.test(urn) || nameIn(urn) === formatRecord.name;
      return !isOfComponent && (!isOfOwnProvider || (protect === true && !isOwnRecord));
    })
    .map(({ urn }) => urn);
}

/** Returns the resources of a user's program that depend on the network. */
export function dependentResources(state: StateExport): string[] {
  const own = new Set(resourcesOf(state).map(({ urn }) => urn));
  return (state.deployment?.resources ?? [])
    .filter(({ urn, dependencies = [] }) => !own.has(urn) && dependencies.some((one) => own.has(one)))
    .map(({ urn }) => urn);
}

/** Returns the protected resources of the `Consortium` component. */
export function protectedInComponent(state: StateExport): string[] {
  return resourcesOf(state)
    .filter((one) => one.protect && inComponent(one))
    .map(({ urn }) => urn);
}

/** What an update must leave as it is. */
interface Omission {
  readonly servers: readonly string[];
  /** The names of components, whose children are left too. */
  readonly components: readonly string[];
  /** Resource names, in which `*` stands for any text. */
  readonly names: readonly string[];
}

/** Returns the values of `--exclude`. They always have the monitoring, which depends on all networks, and the resources of a user's program. */
export function excludedUrns(state: StateExport, { servers, components, names }: Omission): string[] {
  const urns = new Set<string>();
  for (const resource of resourcesOf(state)) {
    const { urn, type, parent = "" } = resource;
    const isComponent = type.startsWith("consortium:") && resource.id === undefined;
    const isNamed = type === serverType ? servers.includes(nameIn(urn)) : components.includes(nameIn(urn));
    // A provider must be loaded for its resources, even if they are skipped.
    if (type.startsWith("pulumi:providers:")) continue;
    if ((isComponent && isNamed) || urns.has(parent) || servers.includes(serverOf(resource) ?? ""))
      urns.add(urn);
  }
  // The checks of a teardown depend on the monitoring. Pulumi writes an invalid state if it skips such a dependency.
  const patterns = [
    ...names,
    partnerCheckName,
    destroyCheckName,
    ...servers.flatMap((one) => [`${one}-load-images`, `${one}-build-*`]),
  ];
  const own = new Set(resourcesOf(state).filter(({ type }) => type !== machineType));
  const ofProgram = (state.deployment?.resources ?? []).filter(
    (one) => !own.has(one) && !one.type.startsWith("pulumi:p") && one.id !== undefined,
  );
  return [
    `**${monitoringType}**`,
    ...patterns.map((name) => `**::${name}`),
    ...urns,
    ...ofProgram.map(({ urn }) => urn),
  ];
}

const serverType = "consortium:server:Server";
