/** A resource requirement on a server. */
export interface NeedRow {
  /** Display name, e.g. `production/kafka`. */
  readonly name: string;
  /** Number of instances. The values below are per instance. */
  readonly count: number;
  readonly cpus: number;
  readonly memoryMiB: number;
  readonly diskMiB: number;
}

/** A network's total requirements for one server. Used if the tier tables do not size its services individually. */
export interface OwnNeeds {
  readonly rows: readonly NeedRow[];
  /** Roles of other networks whose requirements the rows already include. */
  readonly covers: readonly string[];
  /** Default Docker data-root. */
  readonly dataRoot: string;
}
