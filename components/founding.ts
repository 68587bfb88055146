import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { Finding } from "../config/findings.js";
import { ConfigurationError, throwOnErrors } from "../config/load.js";
import {
  type Founding as FoundingRecord,
  type KindFounding,
  readTransition,
  type Transition,
  valuesNow,
} from "../topology/founding.js";
import type { Plan } from "../topology/model/plan.js";
import { runStep } from "./quorum/run-step.js";
import { type StepArgs, step } from "./step.js";

/** The part of a founding that each kind of network defines itself. */
export interface FoundingArgs<Values extends Wanted, Wanted = Values> {
  readonly plan: Plan;
  readonly kind: KindFounding<Values, Wanted>;
  /** Adds to the wanted values those that only the engine knows, such as values derived from a key. */
  readonly record: (wanted: Wanted) => pulumi.Output<Values>;
  /** The step of the first day: its resource name, and its spec, to which the record is added. */
  readonly first: {
    readonly name: string;
    readonly step: string;
    readonly spec: Readonly<Record<string, unknown>>;
  };
  /** Changes of founding values that a running network may take, in the order in which they are possible. */
  readonly transitions: readonly PossibleTransition<Values, Wanted>[];
}

/**
 * A change of founding values. What was recorded decides whether the network takes it, so every later run registers its step
 * again, protected and with its inputs ignored like those of the first day.
 */
export interface PossibleTransition<Values, Wanted = Values> {
  /**
   * The transition from the values that hold before it to the wanted ones; undefined when the network does not take it. A
   * preview compares with it, because the step has printed nothing yet.
   */
  readonly foreseen: (now: Values, wanted: Wanted) => Transition<Values> | undefined;
  /** The step that proves that it was done, and prints it. */
  readonly proof: (foreseen: Transition<Values>) => Pick<StepArgs, "step" | "spec">;
}

/**
 * The values a network was founded with, frozen in the state: the first day's result and record, and later transitions.
 * A later configuration cannot change them; one that contradicts them is refused in the preview.
 */
export class Founding<Values extends Wanted, Wanted = Values> extends pulumi.ComponentResource {
  /** What the first day's step printed. */
  readonly result: pulumi.Output<string>;
  /** The values of the first day. */
  readonly firstDay: pulumi.Output<Values>;
  /** Kinds of the transitions that the network took. Most networks took none. */
  readonly taken: pulumi.Output<readonly string[]>;
  readonly #accepted: pulumi.Output<boolean>;

  constructor(
    type: string,
    name: string,
    { plan, kind, record, first, transitions }: FoundingArgs<Values, Wanted>,
    opts?: pulumi.ComponentResourceOptions,
  ) {
    super(type, name, {}, opts);
    const planned = kind.of(plan);
    if (planned === undefined) throw new Error(`the plan has no network for ${name}`);
    const wanted = record(planned);
    const frozen = { parent: this, protect: plan.data === "keep", ignoreChanges: ["create", "environment"] };
    const made = step(first.name, { step: first.step, spec: { ...first.spec, founding: wanted } }, frozen);
    this.result = made.stdout;
    this.firstDay = firstDayIn<Values>(made);
    const history = this.firstDay.apply((firstDay) => {
      const foreseen: Transition<Values>[] = [];
      const taken: command.local.Command[] = [];
      for (const one of transitions) {
        const next = one.foreseen(valuesNow({ firstDay, transitions: foreseen }), planned);
        if (!next) continue;
        foreseen.push(next);
        const proof = one.proof(next);
        const named = `${name}-transition-${foreseen.length}`;
        const hooks = { beforeCreate: [askedInPreview(named, proof)] };
        taken.push(step(named, proof, { ...frozen, hooks }));
      }
      return { firstDay, foreseen, taken };
    });
    this.taken = history.apply(({ foreseen }) => foreseen.map(({ kind }) => kind));
    this.#accepted = history
      .apply((known) => recordedIn<Values>(known))
      .apply((recorded) => {
        // A preview does not know the key of a node that was just added to the stack file, but it must still refuse a
        // contradiction.
        refuseContradictions(plan.stack, kind.compare(recorded, planned));
        return wanted.apply((complete) => {
          refuseContradictions(plan.stack, kind.compare(recorded, complete));
          return true;
        });
      });
    this.registerOutputs({});
  }

  /**
   * Returns the value only when the configuration agrees with the founding record. Resources that use it wait for that
   * check.
   */
  checked<T>(value: pulumi.Output<T>): pulumi.Output<T> {
    return pulumi.all([value, this.#accepted]).apply(([known]) => known as T);
  }
}

/** Lets the preview that first shows a transition ask for its proof, so that one that was not done is refused there. */
function askedInPreview(name: string, proof: StepArgs): pulumi.ResourceHook {
  const ask = async () => {
    if (pulumi.runtime.isDryRun()) await runStep(proof);
  };
  return new pulumi.ResourceHook(`${name}-done`, ask, { onDryRun: true });
}

/** The first day's record, from the inputs that `ignoreChanges` keeps. */
function firstDayIn<Values>(made: command.local.Command): pulumi.Output<Values> {
  return made.environment.apply((environment) => {
    const spec = environment?.CONSORTIUM_STEP;
    if (spec === undefined) throw new Error("the state holds a network's founding without its record");
    return (JSON.parse(spec) as { readonly founding: Values }).founding;
  });
}

/** The founding with the transitions as their steps printed them; in a preview as they are foreseen. */
function recordedIn<Values>({
  firstDay,
  foreseen,
  taken,
}: {
  readonly firstDay: Values;
  readonly foreseen: readonly Transition<Values>[];
  readonly taken: readonly command.local.Command[];
}): pulumi.Output<FoundingRecord<Values>> {
  const printed = pulumi.runtime.isDryRun() ? [] : taken.map(({ stdout }) => stdout);
  return pulumi.all(printed).apply((texts) => ({
    firstDay,
    transitions: pulumi.runtime.isDryRun() ? foreseen : texts.map((text) => readTransition<Values>(text)),
  }));
}

/** Ends the program, already in the preview, if the configuration contradicts the founding. @throws pulumi.RunError */
export function refuseContradictions(stack: string, findings: readonly Finding[]): void {
  try {
    throwOnErrors(stack, findings);
  } catch (error) {
    // The engine prints a RunError as it is, without a stack trace.
    throw error instanceof ConfigurationError ? new pulumi.RunError(error.message) : error;
  }
}
