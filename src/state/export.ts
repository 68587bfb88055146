import { componentType } from "./component.js";
import { type Deployment, inComponent, resourcesOf, revealSecrets } from "./resources.js";

/** The result of `pulumi stack export`. Read it with `statusIn`, and change it with the functions in `edits.ts`. */
export type StateExport = Deployment;

/** Limits updates to the `Consortium` component if the state has one, even if its settings are in the stack file. */
export function limitedTo<Ref extends { readonly component?: true }>(state: StateExport, stackRef: Ref): Ref {
  return resourcesOf(state).some(inComponent) ? { ...stackRef, component: true } : stackRef;
}

/** A network's outputs, by name. */
type NetworkOutputs = Readonly<Record<string, unknown> & { certificates?: Readonly<Record<string, string>> }>;

/** Returns the outputs of the `Consortium` component, or else of the stack. Encrypted secrets are undefined. */
export function outputsOf(state: StateExport): NetworkOutputs {
  const [holder] = [componentType, "pulumi:pulumi:Stack"].flatMap((desired) =>
    resourcesOf(state).filter(({ type }) => type === desired),
  );
  return revealSecrets(holder?.outputs ?? {}) as NetworkOutputs;
}

/** Returns a value that changes with every update of a state, and not with the encryption of its secrets. */
export function versionOf({ deployment }: StateExport): string {
  const resources = deployment?.resources?.map(({ urn, id, modified }) => [urn, id, modified]);
  return JSON.stringify([resources, deployment?.pending_operations?.length ?? 0]);
}

/** Returns the value of `pulumi stack init --secrets-provider` that a state needs. `default` is Pulumi Cloud's own key. */
export function secretsProviderOf({ deployment }: StateExport): string | undefined {
  const { type, state } = deployment?.secrets_providers ?? {};
  return type === "service" ? "default" : type === "cloud" ? state?.url : type;
}

/** Checks whether an update is running, or was killed. */
export function hasPendingOperations({ deployment }: StateExport): boolean {
  return (deployment?.pending_operations?.length ?? 0) > 0;
}
