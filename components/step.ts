import { createRequire } from "node:module";
import { resolve } from "node:path";
import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { sanitizeLines } from "../src/runtime/sanitize.js";
import { ownResources } from "../src/state/component.js";
import { waitingIn } from "../src/topology/model/state.js";
import {
  exceedsVariable,
  hasSpecOnStdin,
  onStdin,
  specIn,
  updateVariable,
} from "../src/topology/model/step-input.js";
import type { StoredResource } from "../src/topology/model/stored-resource.js";
import { runError } from "./run-error.js";

/** The input of a step. */
export interface StepArgs {
  /** Name of the step in src/steps/main.ts. */
  readonly step: string;
  /** Name of the step that runs, with the same input, when the resource is deleted. */
  readonly onDelete?: string;
  /** Non-secret input. Changing it reruns the step. */
  readonly spec: pulumi.Input<unknown>;
  /** Keys and passwords, passed on stdin. */
  readonly secrets?: pulumi.Input<unknown>;
  /** If set, the step receives the output of its last successful run. */
  readonly previousResult?: "in PULUMI_COMMAND_STDOUT";
}

/** The outputs of the steps in the state, by resource name. */
let storedOutputs = new Map<string, StoredResource["outputs"]>();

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
  storedOutputs = new Map(
    ownResources(previous)
      .filter(({ type }) => type === "command:local:Command")
      .map(({ name, outputs }) => [name, outputs]),
  );
}

/** Returns a step's command line. The state stores it, so it names an export of this package instead of a path. */
export function stepCommand(step: string): string {
  return `node -e "import('consortium/step')" ${step}`;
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

/** Returns the value of an output, or undefined if it is unknown. */
export async function withoutDependency<T>(output: pulumi.Output<T>): Promise<T | undefined> {
  let value: T | undefined;
  // Unlike `apply`, `isSecret` also settles for an unknown output.
  await pulumi.isSecret(
    output.apply((known) => {
      value = known;
    }),
  );
  return value;
}

/** Hides a step's input in `--diff`. It has hundreds of lines, and the summary names the setting that changed it. */
export const hiddenInput = { hideDiffs: ["environment", "stdin"] };

/**
 * Returns the properties that run a command with a step's input.
 *
 * When the input changes, so does a counter in the `update` command, because `--diff` prints all properties of a
 * resource whose differences are all hidden. An unchanged step keeps its stored properties, and does not run again
 * unless it was waiting for other owners.
 * @param name the resource's name
 * @param create undefined for a resource that acts only when it is deleted
 */
export function stepInput(
  name: string,
  create: string | undefined,
  args: Omit<StepArgs, "step" | "onDelete">,
) {
  const spec = pulumi.jsonStringify(args.spec);
  const secrets = args.secrets === undefined ? undefined : pulumi.secret(pulumi.jsonStringify(args.secrets));
  const stored = storedOutputs.get(name);
  const [storedStdin, storedUpdate] = [String(stored?.stdin ?? ""), stored?.update as string | undefined];
  const last = args.previousResult ? String(stored?.stdout ?? "") : "";
  const form = Promise.all([withoutDependency(spec), secrets ? withoutDependency(secrets) : ""]).then(
    ([specText, secretsText]) => {
      const wasLarge = hasSpecOnStdin(stored);
      const isSame =
        specText !== undefined &&
        waitingIn(stored?.stdout) === undefined &&
        create === stored?.create &&
        specText === specIn(stored) &&
        secretsText === (wasLarge ? (storedStdin.split("\n")[1] ?? "") : storedStdin);
      // A result can stay large after the spec has shrunk, for example the history of a removed CRL.
      const isLarge = isSame
        ? wasLarge
        : wasLarge || exceedsVariable(specText ?? "") || exceedsVariable(last);
      return { isLarge, isSame };
    },
  );
  const property = <T>(of: (known: Awaited<typeof form>) => pulumi.Input<T> | undefined) =>
    form.then(of) as Promise<T>;
  const count = Number(/# (\d+)$/.exec(storedUpdate ?? "")?.[1] ?? 0) + 1;
  return {
    ...(create === undefined ? {} : { create }),
    environment: { CONSORTIUM_STEP: property<string>(({ isLarge }) => (isLarge ? onStdin : spec)) },
    stdin: property<string>(({ isLarge, isSame }) =>
      isLarge
        ? pulumi
            .all([spec, secrets ?? ""])
            .apply((lines) => (isSame ? storedStdin : [...lines, last].join("\n")))
        : secrets,
    ),
    addPreviousOutputInEnv: property<boolean>(({ isLarge }) => !isLarge && args.previousResult !== undefined),
    update: property<string>(({ isLarge, isSame }) =>
      isSame || !stored
        ? storedUpdate
        : `${isLarge ? `${updateVariable}=1 ` : ""}${create ?? "true"} # ${count}`,
    ),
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
  const { update, ...input } = stepInput(name, stepCommand(args.step), args);
  return new command.local.Command(
    name,
    {
      ...input,
      ...(opts.ignoreChanges ? {} : { update }),
      ...(args.onDelete === undefined ? {} : { delete: stepCommand(args.onDelete) }),
      logging: command.local.Logging.Stderr,
    },
    { ...opts, ...hiddenInput, hooks: withStateCheck(opts.hooks) },
  );
}

/** The options of a step that never runs again, whatever its input. */
export const runsOnce = { ignoreChanges: ["create", "environment", "stdin"] };

/** Returns the spec, as JSON, with which a step has run last. */
export function appliedSpec(run: command.local.Command): pulumi.Output<string | undefined> {
  // An unset stdin is unknown during preview, so it is read only if it holds the spec.
  return run.environment.apply((environment) =>
    hasSpecOnStdin({ environment })
      ? run.stdin.apply((stdin) => specIn({ environment, stdin }))
      : pulumi.output(specIn({ environment })),
  );
}

/** Logs a warning for each thing that a step waits for. */
export function reportWaiting(subject: string, run: command.local.Command): void {
  run.stdout.apply((stdout) => {
    for (const line of waitingIn(stdout) ?? []) void pulumi.log.warn(sanitizeLines(`${subject}: ${line}`));
  });
}
