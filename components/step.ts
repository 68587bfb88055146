import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { StoredResource } from "../src/topology/model/stored-resource.js";
import { runError } from "./run-error.js";

/** The input of a step. */
export interface StepArgs {
  /** Name of the step in src/steps/main.ts. */
  readonly step: string;
  /** Name of the step that runs, with the same input, when the resource is deleted. */
  readonly onDelete?: string;
  /** Non-secret input. Previews show it, and changing it reruns the step. */
  readonly spec: pulumi.Input<unknown>;
  /** Keys and passwords, passed on stdin. */
  readonly secrets?: pulumi.Input<unknown>;
  /** If set, the step receives the output of its last successful run. */
  readonly previousResult?: "in PULUMI_COMMAND_STDOUT";
}

/** The script paths in the command lines of older states, by resource name and step name. */
let storedScripts = new Map<string, string>();

/**
 * Prepares {@link stepCommand} for this run.
 * @throws pulumi.RunError if the command lines would not work in the program's directory
 */
export function prepareStepCommands(previous: readonly StoredResource[]): void {
  try {
    createRequire(resolve("package.json")).resolve("consortium/step");
  } catch {
    throw runError(
      `the package "consortium" cannot be resolved from ${process.cwd()}. Install it under that name. In a checkout of consortium, set "name" in package.json back to "consortium"`,
    );
  }
  storedScripts = new Map(
    previous.flatMap(({ name, outputs }) => {
      const [, script, step] = /^node (\S*steps\/run\.mjs) (\S+)$/.exec(String(outputs?.create)) ?? [];
      return script !== undefined && existsSync(script) ? [[`${name} ${step}`, script] as const] : [];
    }),
  );
}

/**
 * Returns a step's command line. The state stores it, so it names an export of this package instead of a path.
 * @param resource the resource's name. A resource from an older state keeps its script path, because a new command
 * line would rerun the step, which could rebalance Kafka partitions or overwrite manual changes.
 */
export function stepCommand(step: string, resource?: string): string {
  const script = storedScripts.get(`${resource} ${step}`);
  return `node ${script ?? `-e "import('consortium/step')"`} ${step}`;
}

/** The check for a stale state. One is enough for all resources, because a program deploys only one consortium. */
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

/** Adds the check for a stale state to a resource's hooks. */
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
      create: stepCommand(args.step, name),
      ...(args.onDelete === undefined ? {} : { delete: stepCommand(args.onDelete) }),
      environment: { CONSORTIUM_STEP: pulumi.jsonStringify(args.spec) },
      ...(args.secrets === undefined ? {} : { stdin: pulumi.secret(pulumi.jsonStringify(args.secrets)) }),
      addPreviousOutputInEnv: args.previousResult !== undefined,
      logging: command.local.Logging.Stderr,
    },
    { ...opts, hooks: withStateCheck(opts.hooks) },
  );
}
