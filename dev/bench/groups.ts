import type { Measurement } from "./measure.js";
import {
  type ContenderName,
  contenders,
  type OperationName,
  operations,
  type Size,
  sizes,
} from "./schedule.js";

/** All runs of one operation by one contender on one number of servers. */
export interface Group {
  readonly servers: Size;
  readonly operation: OperationName;
  readonly contender: ContenderName;
  /** The measurements. Never empty. */
  readonly runs: readonly Measurement[];
}

/** Groups measurements by size, operation and contender, in table order. Empty groups are omitted. */
export function groupsOf(measurements: readonly Measurement[]): Group[] {
  return sizes.flatMap((servers) =>
    operations.flatMap((operation) =>
      contenders.flatMap((contender) => {
        const runs = measurements.filter(
          (one) => one.servers === servers && one.operation === operation && one.contender === contender,
        );
        return runs.length > 0 ? [{ servers, operation, contender, runs }] : [];
      }),
    ),
  );
}
