import { commandSpecs, networkIdIn } from "./applied.js";
import { componentType, inComponent, ownResources } from "./component.js";
import type { StoredResource } from "./stored-resource.js";

/** The parts of `pulumi stack export` that the CLI reads. They are never printed. */
export interface StateExport {
  readonly deployment?: {
    readonly resources?: readonly StateResource[];
    readonly pending_operations?: readonly { readonly type: string; readonly resource: StateResource }[];
  };
}

/** One resource of a state. */
export interface StateResource {
  readonly urn: string;
  readonly type: string;
  /** Physical id, e.g. a container's. */
  readonly id?: string;
  /** Creation time, ISO 8601. */
  readonly created?: string;
  /** Time of the last update, ISO 8601. */
  readonly modified?: string;
  /** URN of its parent component. */
  readonly parent?: string;
  /** `<urn>::<id>` of its provider. */
  readonly provider?: string;
  readonly protect?: boolean;
  readonly retainOnDelete?: boolean;
  /** Whether the next update replaces it. */
  readonly taint?: boolean;
  /** URNs of the resources it depends on. */
  readonly dependencies?: readonly string[];
  /** The dependencies by property. */
  readonly propertyDependencies?: Readonly<Record<string, readonly string[]>>;
  readonly deletedWith?: string;
  /** Whether its replacement exists and its deletion is pending. */
  readonly delete?: boolean;
  /** Whether it was deleted and its replacement is pending. */
  readonly pendingReplacement?: boolean;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** Returns the network's resources in a state, without the other resources of a user's program. */
export function resourcesOf({ deployment }: StateExport): readonly StateResource[] {
  return ownResources(deployment?.resources ?? []);
}

/** Returns {@link resourcesOf} as the program sees them. */
export function storedResources(state: StateExport): StoredResource[] {
  return resourcesOf(state)
    .filter((one) => !one.delete)
    .map((one) => ({ outputs: {}, ...one, name: nameIn(one.urn) }));
}

/** Limits updates to the `Consortium` component if the state has one, even if its settings are in the stack file. */
export function limitedTo<Place extends { readonly component?: true }>(
  state: StateExport,
  stackRef: Place,
): Place {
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

/** Returns a copy of the state in which `changes` are applied to the selected resources. */
export function withChanges(
  state: StateExport,
  selected: readonly StateResource[],
  changes: Partial<StateResource>,
): StateExport {
  const resources = (state.deployment?.resources ?? []).map((one) =>
    selected.includes(one) ? { ...one, ...changes } : one,
  );
  return { ...state, deployment: { ...state.deployment, resources } };
}

/** Returns the random network ID in the state; undefined if none was created. */
export function networkOf({ deployment }: StateExport): string | undefined {
  return networkIdIn(deployment?.resources ?? []);
}

/** Returns the logical name at the end of a URN. */
export function nameIn(urn: string): string {
  return urn.slice(urn.lastIndexOf("::") + 2);
}

/** Returns the server of a Docker resource, from its provider `<server>-docker`. */
export function serverOf({ provider }: Pick<StateResource, "provider">): string | undefined {
  if (provider === undefined || !provider.includes("pulumi:providers:docker::")) return undefined;
  const name = nameIn(provider.slice(0, provider.lastIndexOf("::")));
  return name.endsWith("-docker") ? name.slice(0, -"-docker".length) : undefined;
}

/** Returns each prepared server with its last applied preparation script. */
export function preparationsIn(resources: readonly StateResource[]) {
  type Spec = { readonly server: { readonly name: string }; readonly script: string };
  return commandSpecs<Spec>(resources, "release-server").map(({ server, script }) => ({
    server: server.name,
    script,
  }));
}

/** The signature with which Pulumi marks a secret in the state (sdk/v3/go/common/resource/sig). */
const signatureKey = "4dabf18193072939515e22adb298388d";
const secretSignature = "1b47061264138c4ac30d75fd1eb44270";

const isSecret = (value: Readonly<Record<string, unknown>>) => value[signatureKey] === secretSignature;

/** Checks whether a value of an exported state is or contains a secret, encrypted or not. */
export function holdsSecret(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return isSecret(value as Readonly<Record<string, unknown>>) || Object.values(value).some(holdsSecret);
}

/**
 * Unwraps the plaintext secrets (`--show-secrets`) in a value of an exported state. An encrypted secret becomes
 * undefined. Use the result only for comparison and never print it.
 */
export function revealSecrets(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(revealSecrets);
  if (typeof value !== "object" || value === null) return value;
  const marked = value as Readonly<Record<string, unknown>>;
  if (isSecret(marked))
    return typeof marked.plaintext === "string" ? revealSecrets(JSON.parse(marked.plaintext)) : undefined;
  return Object.fromEntries(Object.entries(marked).map(([key, inner]) => [key, revealSecrets(inner)]));
}

/** Returns a value that changes with every update of a state, and not with the encryption of its secrets. */
export function versionOf({ deployment }: StateExport): string {
  const resources = deployment?.resources?.map(({ urn, id, modified }) => [urn, id, modified]);
  return JSON.stringify([resources, deployment?.pending_operations?.length ?? 0]);
}
