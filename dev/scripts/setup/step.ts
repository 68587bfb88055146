import type { Purpose } from "./prerequisites.js";

/** Parts of the set-up that can be selected with `--only`. */
export const groups = ["tools", "plugins", "engine", "images"] as const;
export type Group = (typeof groups)[number];

/** A step's outcome. `skipped` means that a dependency failed. */
export type Outcome = "present" | "created" | "failed" | "skipped";

/** What a successful step reports. */
export interface StepOutcome {
  readonly outcome: "present" | "created";
  /** The item's version or origin. */
  readonly detail?: string;
}

/** One item that the set-up checks and, if necessary, installs or builds. */
export interface Step {
  readonly id: string;
  readonly title: string;
  readonly group: Group;
  /** Selects the prerequisites that are checked before any step runs. */
  readonly purposes?: readonly Purpose[];
  /** Ids of the steps that this step depends on. */
  readonly needs?: readonly string[];
  /** Reports whether the item already existed. On failure, throws an error with the command that fixes it. */
  run(onLine: (line: string) => void): Promise<StepOutcome>;
}

/** The result of a step. */
export interface StepResult {
  readonly id: string;
  readonly title: string;
  readonly outcome: Outcome;
  readonly seconds: number;
  /** The item's version or location. For a failed step, this is the error and its remedy. */
  readonly detail: string;
}

/** Reads `--only tools,images`; throws on an unknown name. */
export function parseGroups(text: string | undefined): readonly Group[] {
  if (text === undefined) return groups;
  const desired = text.split(",").map((name) => name.trim());
  const unknown = desired.find((name) => !groups.some((group) => group === name));
  if (unknown !== undefined) {
    throw new RangeError(`--only ${unknown}: choose from ${groups.join(", ")}`);
  }
  return groups.filter((group) => desired.includes(group));
}

/** Returns the steps in the selected groups and their dependencies, in the original order. */
export function selectSteps(all: readonly Step[], desired: readonly Group[]): Step[] {
  const requested = all.filter(({ group }) => desired.includes(group));
  const chosen = new Set(requested.map((step) => step.id));
  for (const step of [...all].reverse()) {
    if (chosen.has(step.id)) for (const need of step.needs ?? []) chosen.add(need);
  }
  return all.filter((step) => chosen.has(step.id));
}
