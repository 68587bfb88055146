import { inputLimits } from "../../files/limits.js";
import { type Count, entriesIn } from "../counts.js";
import type { WefeSettings } from "./schema.js";

/** Counts the parts of a WeFe federation. */
export function wefeCounts({ members, partners }: WefeSettings): Count[] {
  return [
    {
      path: "wefe.members",
      of: "members and partners",
      count: entriesIn(members, partners),
      limit: inputLimits.organizations,
      remedy: "remove members, or split the federation",
    },
  ];
}
