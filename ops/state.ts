import { networkIdIn } from "../topology/model/state.js";
import { revealed } from "./revealed.js";

/** The parts of `pulumi stack export` that are read here. Nothing of it is ever printed. */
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
  /** When it was created, ISO 8601. */
  readonly created?: string;
  /** URN of its parent component. */
  readonly parent?: string;
  /** `<urn>::<id>` of its provider. */
  readonly provider?: string;
  readonly protect?: boolean;
  /** The next run replaces it. */
  readonly taint?: boolean;
  /** URNs of the resources it depends on. */
  readonly dependencies?: readonly string[];
  /** The same, by the property that refers to them. */
  readonly propertyDependencies?: Readonly<Record<string, readonly string[]>>;
  readonly deletedWith?: string;
  /** Its replacement was created, and it waits to be deleted. */
  readonly delete?: boolean;
  /** It was deleted, and its replacement was not created yet. */
  readonly pendingReplacement?: boolean;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

/** The random id of the state's network; undefined when none was created. */
export function networkOf({ deployment }: StateExport): string | undefined {
  return networkIdIn(deployment?.resources ?? []);
}

/**
 * Names of the containers that the state knows. It does not know a container whose creation or replacement was
 * interrupted.
 */
export function knownContainers(state: StateExport): ReadonlySet<string> {
  return new Set(known(state, "docker:index/container:Container").flatMap(namesOf));
}

/**
 * Docker networks that the state knows, as `<server> <name>`, because several servers have networks of the same name.
 */
export function knownBridges(state: StateExport): ReadonlySet<string> {
  return new Set(
    known(state, "docker:index/network:Network").flatMap((resource) =>
      namesOf(resource).map((name) => `${serverOf(resource) ?? ""} ${name}`),
    ),
  );
}

function known({ deployment }: StateExport, wanted: string): readonly StateResource[] {
  return (deployment?.resources ?? []).filter(
    ({ type, pendingReplacement }) => type === wanted && !pendingReplacement,
  );
}

function namesOf({ inputs, outputs }: StateResource): string[] {
  return [inputs?.name, outputs?.name].filter((name) => typeof name === "string");
}

/** The logical name at the end of a URN. */
export function nameIn(urn: string): string {
  return urn.slice(urn.lastIndexOf("::") + 2);
}

/** The server of a Docker resource, from its provider `<server>-docker`. */
export function serverOf({ provider }: Pick<StateResource, "provider">): string | undefined {
  if (provider === undefined || !provider.includes("pulumi:providers:docker::")) return undefined;
  const name = nameIn(provider.slice(0, provider.lastIndexOf("::")));
  return name.endsWith("-docker") ? name.slice(0, -"-docker".length) : undefined;
}

/** A step in the state: its name in `steps/main.ts`, and its spec from `CONSORTIUM_STEP`. */
export interface StateStep {
  /** Resource name, e.g. `kafka-formed`. */
  readonly name: string;
  /** E.g. `formed`. */
  readonly step: string;
  readonly spec: Readonly<Record<string, unknown>>;
}

/** The steps of a state. Steps with an encrypted spec are left out. */
export function stepsOf({ deployment }: StateExport): StateStep[] {
  return (deployment?.resources ?? []).flatMap(({ type, urn, inputs, delete: going }) => {
    if (type !== "command:local:Command" || going === true) return [];
    const { create, environment } = revealed(inputs) as {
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
