import * as pulumi from "@pulumi/pulumi";
import type { ResourceType } from "../src/actions/registry.js";
import { type Finding, hasErrors } from "../src/config/findings.js";
import { ConfigurationError } from "../src/config/load.js";
import {
  currentGenesisSettings,
  type GenesisHistory,
  type GenesisRules,
  type Transition,
} from "../src/topology/changes/genesis-settings.js";
import type { Plan } from "../src/topology/plan/model/plan.js";
import type { ActionCall } from "./action.js";
import { ActionResource, requiredResult, runCheck, runsOnce } from "./action.js";
import { runError } from "./run-error.js";

/** The genesis handling that is specific to a network type. */
export interface GenesisStateArgs<Values extends Wanted, Wanted = Values> {
  readonly plan: Plan;
  readonly kind: GenesisRules<Values, Wanted>;
  /** Returns the values to record: the desired settings plus those known only at deployment, such as node IDs. */
  readonly record: (desired: Wanted) => pulumi.Output<Values>;
  /** The bootstrap action's resource name and spec. The genesis record is added to the spec. */
  readonly first: {
    readonly name: string;
    /** Must not depend on a setting: a resource of another type has another URN, and would record the new settings. */
    readonly action: Extract<ResourceType, `${string}:GenesisRecord`>;
    readonly spec: Readonly<Record<string, unknown>>;
  };
  /** Changes to genesis settings that a running network supports, in the order in which they can occur. */
  readonly transitions: readonly PossibleTransition<Values, Wanted>[];
}

/**
 * A change to genesis settings. Whether it applies is computed from the values recorded at bootstrap, which never
 * change. Its action therefore stays registered in all later updates. Like the bootstrap action, that action is protected and
 * ignores input changes.
 */
export interface PossibleTransition<Values, Wanted = Values> {
  /**
   * Returns the transition from the current values to the desired ones, or undefined if it does not apply. Previews use
   * this result, because the action has no output yet.
   */
  readonly foreseen: (now: Values, desired: Wanted) => Transition<Values> | undefined;
  /** Returns an action that verifies that the transition has been performed, and prints it as the action's output. */
  readonly proof: (foreseen: Transition<Values>) => ActionCall<ResourceType>;
}

/**
 * Stores a network's genesis settings in the Pulumi state: the bootstrap action's output, the initial values and any
 * later transitions. A configuration that conflicts with them is rejected during preview.
 */
export class GenesisState<Values extends Wanted, Wanted = Values> extends pulumi.ComponentResource {
  /** The output of the bootstrap action. */
  readonly result: pulumi.OutputInstance<unknown>;
  /** The values recorded at bootstrap. */
  readonly initialValues: pulumi.Output<Values>;
  /** The kinds of the applied transitions. Usually empty. */
  readonly taken: pulumi.Output<readonly string[]>;
  readonly #accepted: pulumi.Output<boolean>;

  constructor(
    type: string,
    name: string,
    { plan, kind, record, first, transitions }: GenesisStateArgs<Values, Wanted>,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(type, name, {}, opts);
    const planned = kind.of(plan);
    if (planned === undefined) throw new Error(`the plan has no network for ${name}`);
    const desired = record(planned);
    const frozen = { parent: this, protect: plan.data === "keep", ...runsOnce };
    const created = new ActionResource(
      first.name,
      { action: first.action, spec: { ...first.spec, genesisSettings: desired } },
      frozen,
    );
    this.result = requiredResult(created);
    this.initialValues = bootstrapValues<Values>(created);
    const history = this.initialValues.apply((initialValues) => {
      const foreseen: Transition<Values>[] = [];
      const taken: ActionResource[] = [];
      for (const one of transitions) {
        const next = one.foreseen(currentGenesisSettings({ initialValues, transitions: foreseen }), planned);
        if (!next) continue;
        foreseen.push(next);
        const proof = one.proof(next);
        const named = `${name}-transition-${foreseen.length}`;
        const hooks = { beforeCreate: [verifyInPreview(named, proof)] };
        taken.push(new ActionResource(named, proof, { ...frozen, hooks }));
      }
      return { initialValues, foreseen, taken };
    });
    this.taken = history.apply(({ foreseen }) => foreseen.map(({ kind }) => kind));
    this.#accepted = history
      .apply(({ initialValues, foreseen, taken }) => recordedGenesis<Values>(initialValues, foreseen, taken))
      .apply((recorded) => {
        // Compare the planned values first, because `desired` is unknown during preview if a node was added.
        rejectGenesisConflicts(plan.stack, kind.compare(recorded, planned));
        return desired.apply((complete) => {
          rejectGenesisConflicts(plan.stack, kind.compare(recorded, complete));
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
function verifyInPreview(name: string, proof: ActionCall): pulumi.ResourceHook {
  const query = async () => {
    if (pulumi.runtime.isDryRun()) await runCheck(proof);
  };
  return new pulumi.ResourceHook(`${name}-done`, query, { onDryRun: true });
}

/** Reads the genesis record from the bootstrap action's original inputs, which `ignoreChanges` preserves. */
function bootstrapValues<Values>(created: ActionResource): pulumi.Output<Values> {
  return created.applied.apply((spec) => {
    if (spec === undefined)
      throw new Error("the network's bootstrap action in the state has no genesis record");
    return (JSON.parse(spec) as { readonly genesisSettings: Values }).genesisSettings;
  });
}

/** Returns the genesis record and the transitions that the actions printed. A preview uses the expected transitions. */
function recordedGenesis<Values>(
  initialValues: Values,
  foreseen: readonly Transition<Values>[],
  taken: readonly ActionResource[],
): pulumi.Output<GenesisHistory<Values>> {
  const results = pulumi.runtime.isDryRun() ? undefined : taken.map(requiredResult);
  return pulumi
    .all(results ?? [])
    .apply((known) => ({ initialValues, transitions: results ? (known as Transition<Values>[]) : foreseen }));
}

/** Fails the preview or update if the configuration conflicts with the genesis settings. @throws pulumi.RunError */
function rejectGenesisConflicts(stack: string, findings: readonly Finding[]): void {
  if (hasErrors(findings)) throw runError(new ConfigurationError(stack, findings).message);
}
