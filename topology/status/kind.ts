import type { Plan } from "../model/plan.js";
import type { Alarms } from "./alarms.js";
import type { StatusFinding } from "./report.js";
import type { Seen } from "./seen.js";

/** The observed state of the quorums only. */
export type SeenQuorums = Pick<Seen, "quorums" | "heights">;

/** A network type's contribution to the stack status. All functions are pure. */
export interface KindStatus {
  /** Quorum types that it evaluates as a whole, where one member being down is not necessarily `bad`. */
  readonly judges?: readonly string[];
  /** The alarms that only its findings raise. */
  readonly alarms?: Alarms;
  /** Returns its parts of the report by key, e.g. `kafka`. Empty if the stack has no such network. */
  parts(plan: Plan, seen: Seen): Readonly<Record<string, unknown>>;
  /** Renders those parts as text, one line each. */
  lines(parts: Readonly<Record<string, unknown>>): readonly string[];
  /** Returns its findings. @param said services that already have a `bad` finding */
  findings(plan: Plan, seen: Seen, said: ReadonlySet<string>): readonly StatusFinding[];
  /** Reports lagging ledgers. Under load, a second probe may show that they have caught up. */
  behind?(plan: Plan, seen: SeenQuorums): readonly StatusFinding[];
}
