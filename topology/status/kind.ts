import type { Plan } from "../model/plan.js";
import type { Alarms } from "./alarms.js";
import type { StatusFinding } from "./report.js";
import type { Seen } from "./seen.js";

/** What a look at the quorums alone found. */
export type SeenQuorums = Pick<Seen, "quorums" | "heights">;

/** What a kind of network adds to the status of a stack. Pure. */
export interface KindStatus {
  /** Kinds of quorums that it judges as a whole: one member being away need not be bad. */
  readonly judges?: readonly string[];
  /** The alarms that only its findings raise. */
  readonly alarms?: Alarms;
  /** Its own parts of the report, by key, e.g. `kafka`. Empty when the stack has no network of this kind. */
  parts(plan: Plan, seen: Seen): Readonly<Record<string, unknown>>;
  /** Those parts as text for people, one line each. */
  lines(parts: Readonly<Record<string, unknown>>): readonly string[];
  /** Its findings. @param said services that already have a bad finding */
  findings(plan: Plan, seen: Seen, said: ReadonlySet<string>): readonly StatusFinding[];
  /** Ledgers below the height that they should have. Under load, a second look may show that they have reached it. */
  behind?(plan: Plan, seen: SeenQuorums): readonly StatusFinding[];
}
