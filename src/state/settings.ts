/** The settings and the plan of the last update that passed the preflight. They hold no secret. */
import { gunzipSync, gzipSync } from "node:zlib";
import type { State } from "./records.js";

/** The record is the output of a component, which Pulumi does not count as a change. */
export const settingsType = "consortium:index:Settings";

export interface AppliedSettings<Plan> {
  /** The result of `comparableSettings`. */
  readonly settings: unknown;
  /** The settings alone do not determine it, because it also depends on sources, packages and partners' files. */
  readonly plan: Plan;
}

/** Returns the record's outputs. They are compressed, because each checkpoint writes them. */
export function settingsOutput(applied: AppliedSettings<unknown>): string {
  return gzipSync(JSON.stringify(applied)).toString("base64");
}

/** Returns the record, or undefined if no update has passed the preflight. */
export function appliedSettings<Plan>(state: State): AppliedSettings<Plan> | undefined {
  const stored = state.find(({ type }) => type === settingsType)?.outputs?.gzip;
  return stored ? JSON.parse(gunzipSync(Buffer.from(String(stored), "base64")).toString()) : undefined;
}
