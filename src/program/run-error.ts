import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../runtime/ssh/errors.js";

/**
 * Returns an error that the engine prints without a stack trace. The SDK omits the trace of a `RunError` only while the
 * program's module is running; for an error in an `apply`, it prints `stack`.
 */
export function runError(message: string): pulumi.RunError {
  const error = Object.assign(new pulumi.RunError(message), { stack: message });
  // The SDK prepends the name of every input that has waited for the failed work, which can be hundreds.
  return Object.defineProperty(error, "message", { get: () => message, set() {} });
}

/** Returns the error for a result that an update needs, but that is unknown. */
export function earlierActionError(): pulumi.RunError {
  return runError("the update stopped because an earlier action failed or was not targeted");
}

/** Rethrows an error as a `RunError`, which the engine prints without a stack trace. */
export function failRun(error: unknown): never {
  throw runError(messageOf(error));
}

const warned = new Set<string>();

/** Logs a warning, unless this run has already. A stack is checked again after its machines have changed. */
export function warnOnce(text: string): void {
  if (!warned.has(text)) void pulumi.log.warn(text);
  warned.add(text);
}
