import type { PlannedBind } from "../../plan/model/service.js";

/** Formats a bind mount for comparison: its host path and whether it is read-only. */
export function bindText(from: string, access: PlannedBind["access"]): string {
  return access === "read" ? `${from} (read)` : from;
}
