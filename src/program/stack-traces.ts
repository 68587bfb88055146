import { RunError } from "@pulumi/pulumi";

/** The engine prints such an error without frames in any case. */
const isExpected = (error: Error): boolean => RunError.isInstance(error);

/** Pulumi's own switch for the traces of its promises. */
const debugVariable = "PULUMI_DEBUG_PROMISE_LEAKS";

/**
 * Constructs resources without stack traces. The SDK formats four for each property of each resource, which takes 30% of
 * the program's CPU time. The limit is restored before any other code runs, so later errors have their frames.
 * @throws what `construct` throws. An unexpected error names the variable that restores its frames
 */
export function withoutStackTraces<T>(construct: () => T): T {
  if (process.env[debugVariable]) return construct();
  const { stackTraceLimit, prepareStackTrace } = Error;
  Error.stackTraceLimit = 0;
  // The SDK lifts the limit to record where each resource was declared. Those frames would be a sixth of the state.
  Error.prepareStackTrace = String;
  try {
    return construct();
  } catch (error) {
    if (error instanceof Error && !isExpected(error))
      error.stack = `${error.stack}\nFor the stack trace, run the command again with ${debugVariable}=1`;
    throw error;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
    Error.prepareStackTrace = prepareStackTrace;
  }
}
