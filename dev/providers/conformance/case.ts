import type { Props } from "../rpc/values.js";

/** The provider implementation under test. */
export type PluginKind = "official" | "fallback";

/**
 * One resource's lifecycle and the provider's expected responses. Expectations follow the official provider; intended
 * differences of the fallback provider are listed with a reason.
 */
export interface Case {
  readonly title: string;
  /** Type token, e.g. `docker:index/container:Container`. */
  readonly type: string;
  readonly inputs: Props;
  /** Named input changes. Each is diffed against the created resource, but not applied. `null` removes an input. */
  readonly changes?: Readonly<Record<string, Props>>;
  /** Named shell commands that change the live resource. Each is followed by a refresh and a plan. */
  readonly meddling?: Readonly<Record<string, string>>;
  /** Expected results of `observe`. Unlisted keys default to `defaultResults`. */
  readonly expected?: ObservedResults;
  /** Results that differ for the fallback provider. */
  readonly fallback?: { readonly seen: ObservedResults; readonly why: string };
}

/**
 * Observed results, by phase. `check` and `create` are `good` or describe a failure. The other keys hold a plan, which
 * is `same`, `update a, b` or `replace a, b`. `again` is the plan of a second run, and `refreshed` is the plan after a
 * refresh. Each remaining key names an entry of `changes` or `meddling`, and holds the plan after that change.
 */
export type ObservedResults = Readonly<Record<string, string>>;

/** Results for a resource that is created and has no diff afterwards. */
const defaultResults: ObservedResults = {
  check: "good",
  create: "good",
  again: "same",
  refreshed: "same",
};

/** Returns a case's expected results for a plugin kind. A failed check or create ends the lifecycle. */
export function expectedOf({ expected = {}, fallback }: Case, kind: PluginKind): ObservedResults {
  const whole: ObservedResults = {
    ...defaultResults,
    ...expected,
    ...(kind === "fallback" ? fallback?.seen : {}),
  };
  const { check = "good", create = "good" } = whole;
  if (check !== "good") return { check };
  return create === "good" ? whole : { check, create };
}
