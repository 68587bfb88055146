import * as pulumi from "@pulumi/pulumi";
import type { ResourceType } from "../src/actions/registry.js";
import { type Finding, hasErrors } from "../src/config/findings.js";
import { ConfigurationError } from "../src/config/load.js";
import type { ActionCall } from "../src/program/action.js";
import { ActionResource, runCheck, runsOnce } from "../src/program/action.js";
import type { Mode } from "../src/program/mode.js";
import type { PossibleTransition } from "../src/program/network-type.js";
import { runError } from "../src/program/run-error.js";
import {
  currentGenesisSettings,
  type GenesisHistory,
  type GenesisRules,
  type Transition,
} from "../src/topology/changes/genesis-settings.js";
import type { Plan } from "../src/topology/plan/model/plan.js";

/** The genesis handling that is specific to a network type. */
export interface GenesisStateArgs<Values extends Desired, Desired = Values> {
  readonly plan: Plan;
  readonly mode: Mode;
  readonly rules: GenesisRules<Values, Desired>;
  /** Returns the values to record: the desired settings plus those known only at deployment, such as node IDs. */
  readonly record: (desired: Desired) => pulumi.Output<Values>;
  /** The bootstrap action's resource name and spec. The genesis record is added to the spec. */
  readonly bootstrap: {
    readonly name: string;
    /** Must not depend on a setting: a resource of another type has another URN, and would record the new settings. */
    readonly action: Extract<ResourceType, `${string}:GenesisRecord`>;
    readonly spec: Readonly<Record<string, unknown>>;
  };
  /** Changes to genesis settings that a running network supports, in the order in which they can occur. */
  readonly transitions: readonly PossibleTransition<Values, Desired>[];
}

/**
 * Stores a network's genesis settings in the Pulumi state: the bootstrap action's output, the initial values and any
 * later transitions. A configuration that conflicts with them is rejected during preview.
 */
export class GenesisState<Values extends Desired, Desired = Values> extends pulumi.ComponentResource {
  /** The output of the bootstrap action. */
  readonly result: pulumi.OutputInstance<unknown>;
  /** The values recorded at bootstrap. */
  readonly initialValues: pulumi.Output<Values>;
  /** The kinds of the applied transitions. Usually empty. */
  readonly appliedTransitions: pulumi.Output<readonly string[]>;
  readonly #accepted: pulumi.Output<boolean>;

  constructor(
    type: string,
    name: string,
    { plan, mode, rules, record, bootstrap, transitions }: GenesisStateArgs<Values, Desired>,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(type, name, {}, opts);
    const planned = rules.of(plan);
    if (planned === undefined) throw new Error(`the plan has no network for ${name}`);
    const desired = record(planned);
    const immutable = { parent: this, protect: plan.data === "keep", ...runsOnce };
    const created = new ActionResource(
      bootstrap.name,
      { action: bootstrap.action, spec: { ...bootstrap.spec, genesisSettings: desired } },
      immutable,
    );
    this.result = mode.resultOf(created);
    this.initialValues = bootstrapValues<Values>(created);
    const history = this.initialValues.apply((initialValues) => {
      const expected: Transition<Values>[] = [];
      const actions: ActionResource[] = [];
      for (const transition of transitions) {
        const next = transition.expected(
          currentGenesisSettings({ initialValues, transitions: expected }),
          planned,
        );
        if (!next) continue;
        expected.push(next);
        const verification = transition.verification(next);
        const actionName = `${name}-transition-${expected.length}`;
        const hooks = { beforeCreate: [verifyInPreview(actionName, verification)] };
        actions.push(new ActionResource(actionName, verification, { ...immutable, hooks }));
      }
      return { initialValues, expected, actions };
    });
    this.appliedTransitions = history.apply(({ expected }) => expected.map(({ kind }) => kind));
    this.#accepted = history
      .apply(({ initialValues, expected, actions }) =>
        recordedGenesis<Values>(initialValues, expected, actions, mode),
      )
      .apply((recorded) => {
        // Compare the planned values first, because `desired` is unknown during preview if a node was added.
        rejectGenesisConflicts(plan.stack, rules.compare(recorded, planned));
        return desired.apply((complete) => {
          rejectGenesisConflicts(plan.stack, rules.compare(recorded, complete));
          return true;
        });
      });
    this.registerOutputs({});
  }

  /**
   * Returns the value as an output that resolves only after the configuration has been validated against the genesis
   * record. Resources that use the output therefore wait for that check.
   */
  checked<T>(value: pulumi.Output<T>): pulumi.Output<T> {
    return pulumi.all([value, this.#accepted]).apply(([known]) => known as T);
  }
}

/** Returns a hook that verifies a new transition during preview, and fails if the transition was not performed. */
function verifyInPreview(name: string, verification: ActionCall): pulumi.ResourceHook {
  const query = async () => {
    if (pulumi.runtime.isDryRun()) await runCheck(verification);
  };
  return new pulumi.ResourceHook(`${name}-done`, query, { onDryRun: true });
}

/** Reads the genesis record from the bootstrap action's original inputs, which `ignoreChanges` preserves. */
function bootstrapValues<Values>(created: ActionResource): pulumi.Output<Values> {
  return created.appliedJson.apply((spec) => {
    if (spec === undefined)
      throw new Error("the network's bootstrap action in the state has no genesis record");
    return (JSON.parse(spec) as { readonly genesisSettings: Values }).genesisSettings;
  });
}

/** Returns the genesis record and the transitions that the actions printed. A preview uses the expected transitions. */
function recordedGenesis<Values>(
  initialValues: Values,
  expected: readonly Transition<Values>[],
  actions: readonly ActionResource[],
  mode: Mode,
): pulumi.Output<GenesisHistory<Values>> {
  const results = pulumi.runtime.isDryRun() ? undefined : actions.map((one) => mode.resultOf(one));
  return pulumi
    .all(results ?? [])
    .apply((known) => ({ initialValues, transitions: results ? (known as Transition<Values>[]) : expected }));
}

/** Fails the preview or update if the configuration conflicts with the genesis settings. @throws pulumi.RunError */
function rejectGenesisConflicts(stack: string, findings: readonly Finding[]): void {
  if (hasErrors(findings)) throw runError(new ConfigurationError(stack, findings).message);
}
