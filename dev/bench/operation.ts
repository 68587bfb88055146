import type { OperationName } from "./schedule.js";

/** A runnable operation: the timed part, with optional set-up and clean-up. */
export interface TimedOperation {
  readonly before?: () => Promise<unknown>;
  readonly measured: () => Promise<unknown>;
  readonly after?: () => Promise<unknown>;
}

/** A contender's operations. */
export type ContenderOperations = Partial<Record<OperationName, TimedOperation>>;
