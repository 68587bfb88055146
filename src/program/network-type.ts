import type * as pulumi from "@pulumi/pulumi";
import type { ResourceType } from "../actions/registry.js";
import type { TlsClient } from "../actions/tls-over.js";
import type { NetworkKey } from "../config/networks.js";
import type { Transition } from "../topology/changes/genesis-settings.js";
import type { Plan } from "../topology/plan/model/plan.js";
import type { EnforcedTrust, TrustByLedger } from "../topology/plan/monitoring/trust.js";
import type { PackageSecrets } from "../topology/plan/package-secrets.js";
import type { ActionCall } from "./action.js";
import type { DeploymentTarget } from "./deployment-target.js";
import type { Material } from "./service/material.js";
import type { CheckedStack } from "./stack.js";

/**
 * Stack outputs that are specific to a network type, such as connection profiles. Each type augments this interface.
 * A stack without that network omits the key, because the engine warns about undefined outputs.
 */
// biome-ignore lint/suspicious/noEmptyInterface: network types augment it
export interface NetworkTypeOutputs {}

/** The outputs of a network that was created. */
export interface DeployedNetwork {
  /** What monitoring expects of its ledgers once the update is complete. */
  readonly trust?: TrustByLedger<EnforcedTrust>;
  readonly version?: string;
  /** `name → address` of the services that external clients connect to. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** Expiry date by certificate, ISO 8601. */
  readonly certificates?: pulumi.Output<Readonly<Record<string, string>>>;
  /** The connection details and credentials that CLI commands use on the running network. Secret. */
  readonly operations?: pulumi.Output<unknown>;
  readonly own: Partial<NetworkTypeOutputs>;
  /** Values for the stack's other networks: resources to depend on, and crypto material by its name in the plan. */
  readonly shared?: { readonly ready: readonly pulumi.Resource[]; readonly material: Material };
}

/** The created networks, by network type. */
export type DeployedNetworks = ReadonlyMap<string, DeployedNetwork>;

/** A network's inputs in addition to its plan. */
export interface NetworkInputs {
  /** Passwords from vendor packages, by their names in the plan. */
  readonly secrets: PackageSecrets;
  /** Networks that were created before this one. */
  readonly deployed: DeployedNetworks;
}

/** A network's component. Its constructor creates its keys and genesis record. */
export interface NetworkComponent extends pulumi.Resource {
  /**
   * Returns the value as an output that resolves only after the configuration has been validated against the genesis
   * record. Resources that use the output therefore wait for that check.
   */
  afterGenesisCheck?<T>(value: pulumi.Output<T>): pulumi.Output<T>;
  /** Runs when the state has the keys. @throws pulumi.RunError if the update would change committed data */
  beforePreflight?(): Promise<void>;
  /** Creates the network's services and returns its outputs. Call it once. */
  deployTo(target: DeploymentTarget, inputs: NetworkInputs): DeployedNetwork;
}

/** What a network's constructor knows about the update. */
export type UpdateInputs = Pick<
  CheckedStack,
  "previous" | "mode" | "conditions" | "secretEnv" | "hasRevocations"
>;

/** The components of a network type. */
export interface NetworkComponents {
  readonly key: NetworkKey;
  /**
   * Creates the network's component. Returns undefined if the stack has no network of this type.
   * @param parent the common parent of all networks, if any
   */
  create(plan: Plan, parent: pulumi.Resource | undefined, update: UpdateInputs): NetworkComponent | undefined;
  /** Returns the certificates that its quorums require of a probe, by type of quorum. @param operations that output */
  quorumClients?(operations: unknown): Readonly<Record<string, TlsClient>> | undefined;
  /**
   * If set, the stack's shared resources are children of this type's component and use its key as their name prefix.
   * The parent and the prefix are both part of those resources' URNs.
   */
  readonly ownsSharedResources?: true;
}

/**
 * A change to genesis settings. Whether it applies is computed from the values recorded at bootstrap, which never
 * change. Its action therefore stays registered in all later updates. Like the bootstrap action, that action is protected and
 * ignores input changes.
 */
export interface PossibleTransition<Values, Desired = Values> {
  /**
   * Returns the transition from the current values to the desired ones, or undefined if it does not apply. Previews use
   * this result, because the action has no output yet.
   */
  readonly expected: (now: Values, desired: Desired) => Transition<Values> | undefined;
  /** Returns an action that verifies that the transition has been performed, and prints it as the action's output. */
  readonly verification: (expected: Transition<Values>) => ActionCall<ResourceType>;
}
