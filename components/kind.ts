import type * as pulumi from "@pulumi/pulumi";
import type { Finding } from "../config/findings.js";
import type { NetworkKey } from "../config/networks.js";
import type { Plan } from "../topology/model/plan.js";
import type { StoredResource } from "../topology/model/stored-resource.js";
import type { PackageSecrets } from "../topology/package-secrets.js";
import type { Ground } from "./ground.js";
import type { Material } from "./service/material.js";

/**
 * Outputs of a stack that belong to one kind of network only, such as connection profiles. Every kind declares its own
 * here; the core names none. A stack without that network leaves the key out, because the engine warns about keys
 * without a value.
 */
// biome-ignore lint/suspicious/noEmptyInterface: kinds fill it
export interface OwnOutputs {}

/** The outputs of a network that was created. */
export interface MadeNetwork {
  readonly version?: string;
  /** `name → address` of the services that are dialled from outside. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** End of validity by certificate, ISO 8601. */
  readonly certificates?: pulumi.Output<Readonly<Record<string, string>>>;
  /** What day-2 verbs need to operate it. Secret. */
  readonly operations?: pulumi.Output<unknown>;
  readonly own: Partial<OwnOutputs>;
  /**
   * What other networks of the stack need from it: resources to wait for, and files, under the names that plans use.
   */
  readonly offers?: { readonly ready: readonly pulumi.Resource[]; readonly material: Material };
}

/** What a network needs besides its plan when it is created. */
export interface Surroundings {
  /** Passwords of vendors' packages, under the names that the plan uses. */
  readonly secrets: PackageSecrets;
  /** Networks that were created before this one, by the key of their kind. */
  readonly made: ReadonlyMap<string, MadeNetwork>;
}

/** A network's component. Its constructor creates its keys and its founding record. */
export interface NetworkComponent extends pulumi.Resource {
  /**
   * Returns the value only when the configuration agrees with the founding record. Resources that use it wait for that
   * check.
   */
  founded?<T>(value: pulumi.Output<T>): pulumi.Output<T>;
  /** Creates everything that runs and returns its outputs. Call it once. */
  makeOn(ground: Ground, around: Surroundings): MadeNetwork;
}

/** What a kind of network adds to the components. */
export interface KindComponents {
  readonly key: NetworkKey;
  /** Adds to the plan what only the state knows. An error among the findings ends the run before any resource changes. */
  reconcile?(
    plan: Plan,
    previous: readonly StoredResource[],
  ): { readonly plan: Plan; readonly findings: readonly Finding[] };
  /**
   * Creates its component. Returns undefined when the stack has no such network.
   * @param parent the common parent of all networks, if any
   */
  make(
    plan: Plan,
    parent: pulumi.Resource | undefined,
    previous: readonly StoredResource[],
  ): NetworkComponent | undefined;
  /**
   * The stack's shared resources are children of this kind's component and use its key as name prefix. It stays so
   * because older states, from the time before other kinds, have these names.
   */
  readonly holdsGround?: true;
}
