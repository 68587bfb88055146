import type { Networks, Plan } from "../../plan/model/plan.js";
import type { AlertRule, Panel } from "../../plan/monitoring/types.js";
import type { Alarms } from "./alarms.js";
import type { Observation } from "./observed.js";
import type { StatusFinding } from "./report.js";

/** The observed state of the quorums only. */
export type ObservedQuorums = Pick<Observation, "quorums" | "heights">;

/** Parts of PromQL expressions. */
export interface MetricSelectors {
  /** Selects the stack's metrics. */
  readonly own: string;
  /** Selects those of the evaluating exporter. */
  readonly health: string;
  /** A clause that drops the services under maintenance. */
  readonly unlessPlanned: string;
}

/** The health rules and status output of one network type. All functions are pure. */
export interface NetworkStatusRules {
  /** Quorum types that are evaluated as a whole. For these, one member being down is not necessarily `bad`. */
  readonly quorumTypes?: readonly string[];
  /** The alarms that are specific to this network type. */
  readonly alarms?: Alarms;
  /** Returns the network's parts of the report by key, e.g. `kafka`. Empty if the stack has no such network. */
  parts(plan: Plan, observed: Observation): Readonly<Record<string, unknown>>;
  /** Renders those parts as text, one line each. */
  lines(parts: Readonly<Record<string, unknown>>): readonly string[];
  /** Returns the network's findings. @param alreadyReported the services that already have a `bad` finding */
  findings(plan: Plan, observed: Observation, alreadyReported: ReadonlySet<string>): readonly StatusFinding[];
  /** Returns the rules and panels that only this network type has. */
  monitoring?(
    networks: Networks,
    selectors: MetricSelectors,
  ): { readonly alerts: readonly AlertRule[]; readonly panels: readonly Panel[] } | undefined;
  /** Reports lagging ledgers. On a network under load, a second probe may show that the ledgers have caught up. */
  behind?(plan: Plan, observed: ObservedQuorums): readonly StatusFinding[];
}
