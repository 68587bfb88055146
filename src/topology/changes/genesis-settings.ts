import { isDeepStrictEqual } from "node:util";
import type { Finding } from "../../config/findings.js";
import type { Status } from "../../state/status.js";
import type { Plan } from "../plan/model/plan.js";

/** A change to the genesis settings after bootstrap, as printed by the action that applied it. */
export interface Transition<Values> {
  /** Version of this record's format. */
  readonly version: 1;
  /** The type of change, e.g. `kafka-to-raft`. */
  readonly kind: string;
  /** Time of the change, ISO 8601. */
  readonly at: string;
  /** The previous values of the changed settings. Settings that were not recorded before are omitted. */
  readonly from: Partial<Values>;
  /** The new values. */
  readonly to: Partial<Values>;
}

/** The genesis settings of a network, and later changes to them. */
export interface GenesisHistory<Values> {
  readonly initialValues: Values;
  /** In chronological order. */
  readonly transitions: readonly Transition<Values>[];
}

/** Reads and compares the genesis settings of a network type. */
export interface GenesisRules<Values extends Desired, Desired = Values> {
  /** Returns the genesis settings of a plan that are known before any key is generated. */
  of(plan: Plan): Desired | undefined;
  /** Returns a finding for each difference between the desired and recorded settings that cannot be applied. */
  compare(recorded: GenesisHistory<Values>, desired: Desired): Finding[];
  /** Returns the transitions that lead to the desired settings, and an error for each that was not performed. */
  pendingTransitions?(
    recorded: Values,
    desired: Desired,
    status: Status,
  ): { readonly transitions: readonly Transition<Values>[]; readonly findings: readonly Finding[] };
}

/**
 * Returns the current genesis settings: the initial values with all transitions applied.
 * @throws Error if a transition does not start from the preceding value
 */
export function currentGenesisSettings<Values>({
  initialValues,
  transitions,
}: GenesisHistory<Values>): Values {
  let values = initialValues;
  for (const { kind, at, from, to } of transitions) {
    for (const field of Object.keys(from) as (keyof Values)[])
      if (!isDeepStrictEqual(values[field], from[field]))
        throw new Error(
          `transition ${kind} of ${at} does not match the preceding state: it starts from a different ${String(field)}`,
        );
    values = { ...values, ...to };
  }
  return values;
}
