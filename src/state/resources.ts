/** Pulumi's state format. Only this folder and each network type's `state` module import it. */

import { actionCommand } from "./actions.js";
import { componentType, machineType } from "./component.js";
import { formatRecord, secretEnvSalt } from "./records.js";
import { networkIdUrn } from "./stored-names.js";

/** The parts of `pulumi stack export` that are read. They are never printed. */
export interface Deployment {
  readonly deployment?: {
    readonly secrets_providers?: { readonly type: string; readonly state?: { readonly url?: string } };
    readonly resources?: State;
    readonly pending_operations?: readonly { readonly type: string; readonly resource: StateResource }[];
  };
}

/** The resources of a state. The program gets only their URNs, types and outputs. */
export type State = readonly StateResource[];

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
  /** Set for an action that is read from the record of `recover server`, and is no longer a resource. */
  readonly isForgotten?: true;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** Checks whether a resource is the `Consortium` component or a part of it. */
export const inComponent = ({ urn }: StateResource) => urn.includes(componentType);

/** Checks whether a resource belongs to one of this package's components, at any depth of a user's program. */
export const hasOwnParent = ({ urn }: StateResource) => /(^|\$)consortium:/.test(urn.split("::")[2] ?? "");

/** Returns the network's resources. A user's program has others, which may have the same types and names. */
export function resourcesOf({ deployment }: Deployment): State {
  const resources = deployment?.resources ?? [];
  if (!resources.some(inComponent)) return resources;
  const isMoving = resources.some(isLeftOutside);
  return resources.filter(
    (one) => inComponent(one) || hasOwnParent(one) || (isMoving && (isOwnCommand(one) || hasOwnName(one))),
  );
}

const isOwnCommand = ({ outputs }: StateResource) => String(outputs?.delete).startsWith(actionCommand(""));

/** Matches the other resources that a network has directly under the root. */
const hasOwnName = ({ urn }: StateResource) =>
  networkIdUrn.test(urn) || [formatRecord.name, secretEnvSalt].includes(nameIn(urn));

/** Checks whether a resource was deployed from a stack file, and no update has moved it into the component yet. */
export const isLeftOutside = (one: StateResource) =>
  !inComponent(one) && one.type !== machineType && (hasOwnParent(one) || isOwnCommand(one));

/** Returns the resources of a type, without the replaced ones that await deletion. */
export function ofType(state: State, type: string | RegExp): StateResource[] {
  return state.filter(
    (one) => !one.delete && (typeof type === "string" ? one.type === type : type.test(one.type)),
  );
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

/** Returns a copy of the state in which `changes` are applied to the selected resources. */
export function withChanges(
  state: Deployment,
  selected: readonly StateResource[],
  changes: Partial<StateResource>,
): Deployment {
  const resources = (state.deployment?.resources ?? []).map((one) =>
    selected.includes(one) ? { ...one, ...changes } : one,
  );
  return { ...state, deployment: { ...state.deployment, resources } };
}

/** Returns a state with the outputs of a component that only holds a record. It has the parent of `sibling`. */
export function withComponent(
  state: Deployment,
  sibling: StateResource | undefined,
  { name, ...component }: Omit<StateResource, "urn"> & { readonly name: string },
): Deployment {
  const { urn = "", type = "", parent } = sibling ?? {};
  const resource = {
    urn: `${urn.slice(0, urn.lastIndexOf(`${type}::`))}${component.type}::${name}`,
    ...(parent && { parent }),
    ...component,
  };
  const others = state.deployment?.resources?.filter((one) => one.type !== component.type) ?? [];
  return { ...state, deployment: { ...state.deployment, resources: [...others, resource] } };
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
