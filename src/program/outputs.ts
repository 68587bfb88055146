import * as pulumi from "@pulumi/pulumi";
import { earlierActionError } from "./run-error.js";

/** Returns the value of an output, or undefined if it is unknown. */
export async function withoutDependency<T>(output: pulumi.OutputInstance<T>): Promise<T | undefined> {
  let value: T | undefined;
  // Unlike `apply`, `isSecret` also settles for an unknown output.
  await pulumi.isSecret(
    output.apply((known) => {
      value = known;
    }),
  );
  return value;
}

/**
 * Awaits the value of an output. This is safe in a hook, because a hook runs after its resource's dependencies.
 * @throws pulumi.RunError if an update leaves it unknown, as after a failure under `--continue-on-error`. Waiting on would
 * end the program without an error, and the engine would delete every resource that is not registered yet.
 */
export function resolvedValue<T>(output: pulumi.OutputInstance<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    withoutDependency(output.apply((value) => resolve(value as T))).then(() => {
      if (!pulumi.runtime.isDryRun()) reject(earlierActionError());
    }, reject);
  });
}

/**
 * Turns the dependencies of a resource's inputs into a `dependsOn` value, which only orders the resources. Secrets stay
 * secret, and unknown values unknown.
 */
export function withoutPropertyDependencies(props: pulumi.Inputs) {
  return { inputs: detached(props), dependsOn: pulumi.output(props).apply((): pulumi.Resource[] => []) };
}

/**
 * Returns inputs that a resource waits for, but whose sources the state does not list as its dependencies. Use it where
 * `dependsOn` implies them: the URNs of the keys and certificates would be a sixth of the state.
 */
export function detached<T>(inputs: T): T {
  const detach = (value: unknown): unknown => {
    if (pulumi.Output.isInstance(value)) return detachOutput(value);
    if (value instanceof Promise) return value.then(detach);
    if (Array.isArray(value)) return value.map(detach);
    if (Object.getPrototypeOf(value ?? 0) !== Object.prototype) return value;
    return Object.fromEntries(Object.entries(Object(value)).map(([key, one]) => [key, detach(one)]));
  };
  return detach(inputs) as T;
}

async function detachOutput(output: pulumi.Output<unknown>): Promise<unknown> {
  const [value] = (await withoutDependency(output.apply((known) => [known]))) ?? [output];
  return (await pulumi.isSecret(output)) ? pulumi.secret(value) : value;
}

/** Returns a value that the plan guarantees. @throws Error if it is missing */
export function defined<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new Error(`the plan lacks ${what}`);
  return value;
}

/** Returns a `dependsOn` value that delays a registration until a promise has resolved, and records no dependency. */
export const onlyWhen = (promise: Promise<unknown>): Promise<pulumi.Resource[]> => promise.then(() => []);
