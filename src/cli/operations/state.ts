import { networkIdIn } from "../../topology/model/state.js";
import { revealSecrets } from "./state-secrets.js";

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
  /** URN of its parent component. */
  readonly parent?: string;
  /** `<urn>::<id>` of its provider. */
  readonly provider?: string;
  readonly protect?: boolean;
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

/** Returns the random network ID in the state; undefined if none was created. */
export function networkOf({ deployment }: StateExport): string | undefined {
  return networkIdIn(deployment?.resources ?? []);
}

/** Returns the names of the containers in the state, except those whose creation or replacement was interrupted. */
export function knownContainers(state: StateExport): ReadonlySet<string> {
  return new Set(known(state, "docker:index/container:Container").flatMap(namesOf));
}

/** Returns the Docker networks in the state as `<server> <name>`, because names are unique only per server. */
export function knownBridges(state: StateExport): ReadonlySet<string> {
  return new Set(
    known(state, "docker:index/network:Network").flatMap((resource) =>
      namesOf(resource).map((name) => `${serverOf(resource) ?? ""} ${name}`),
    ),
  );
}

function known({ deployment }: StateExport, desired: string): readonly StateResource[] {
  return (deployment?.resources ?? []).filter(
    ({ type, pendingReplacement }) => type === desired && !pendingReplacement,
  );
}

function namesOf({ inputs, outputs }: StateResource): string[] {
  return [inputs?.name, outputs?.name].filter((name) => typeof name === "string");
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

/** A step in the state: its name in `src/steps/main.ts`, and its spec from `CONSORTIUM_STEP`. */
export interface StateStep {
  /** Resource name, e.g. `kafka-formed`. */
  readonly name: string;
  /** The step's name in `src/steps/main.ts`, e.g. `formed`. */
  readonly step: string;
  readonly spec: Readonly<Record<string, unknown>>;
}

/** Returns the steps in a state, except those with an encrypted spec. */
export function stepsOf({ deployment }: StateExport): StateStep[] {
  return (deployment?.resources ?? []).flatMap(({ type, urn, inputs, delete: deleting }) => {
    if (type !== "command:local:Command" || deleting === true) return [];
    const { create, environment } = revealSecrets(inputs) as {
      readonly create?: unknown;
      readonly environment?: { readonly CONSORTIUM_STEP?: unknown };
    };
    const spec = environment?.CONSORTIUM_STEP;
    if (typeof create !== "string" || typeof spec !== "string") return [];
    return [
      {
        name: nameIn(urn),
        step: create.split(" ").at(-1) ?? "",
        spec: JSON.parse(spec) as StateStep["spec"],
      },
    ];
  });
}
