import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";

/** The input of a step. */
export interface StepArgs {
  /** Name of the step in src/steps/main.ts. */
  readonly step: string;
  /** Non-secret input. Previews show it, and changing it reruns the step. */
  readonly spec: pulumi.Input<unknown>;
  /** Keys and passwords, passed on stdin. */
  readonly secrets?: pulumi.Input<unknown>;
  /** If set, the step receives the output of its last successful run. */
  readonly previousResult?: "in PULUMI_COMMAND_STDOUT";
}

// Relative, so that a second operator's checkout or CI gives the same input and sees no change.
const program = relative(process.cwd(), fileURLToPath(new URL("../steps/run.mjs", import.meta.url)));

/** Returns a step's command line, which is the same on every machine. */
export function stepCommand(step: string): string {
  return `node ${program} ${step}`;
}

/** A Pulumi program deploys one consortium, so all resources share one stale state check. */
let stateCheck: { readonly run: () => Promise<void>; readonly hook: pulumi.ResourceHook } | undefined;

/** Sets the check that rejects a stale state. It runs at most once, before the first change. */
export function setStateCheck(check: () => Promise<void>): void {
  let checked: Promise<void> | undefined;
  const run = () => (checked ??= check());
  stateCheck = { run, hook: new pulumi.ResourceHook("current-state", run) };
}

/** @throws Error if the state is stale */
export async function requireCurrentState(): Promise<void> {
  await stateCheck?.run();
}

/** Adds the stale state check to a resource's hooks. */
export function withStateCheck(hooks: pulumi.ResourceHookBinding = {}): pulumi.ResourceHookBinding {
  const first = stateCheck ? [stateCheck.hook] : [];
  return {
    ...hooks,
    beforeCreate: [...first, ...(hooks.beforeCreate ?? [])],
    beforeUpdate: [...first, ...(hooks.beforeUpdate ?? [])],
  };
}

/**
 * Registers a step resource. It runs when it is new or when its spec or secrets differ from the last successful run. A
 * failed step runs again on the next `up`.
 */
export function step(
  name: string,
  args: StepArgs,
  opts: pulumi.CustomResourceOptions,
): command.local.Command {
  return new command.local.Command(
    name,
    {
      create: stepCommand(args.step),
      environment: { CONSORTIUM_STEP: pulumi.jsonStringify(args.spec) },
      ...(args.secrets === undefined ? {} : { stdin: pulumi.secret(pulumi.jsonStringify(args.secrets)) }),
      addPreviousOutputInEnv: args.previousResult !== undefined,
      logging: command.local.Logging.Stderr,
    },
    { ...opts, hooks: withStateCheck(opts.hooks) },
  );
}
