import type { UpdateMode } from "../../state/journal.js";

/** The circumstances of one update, on which its keys depend apart from the plan and the status. */
export interface UpdateConditions {
  readonly now: Date;
  /** What the update may change. An operation can restrict that. */
  readonly scope: UpdateMode["scope"];
  /** The members that it leaves unchanged. */
  readonly held: readonly string[];
  /** The common names of the CAs whose signers cannot sign now. */
  readonly unavailable: readonly string[];
  /** Checks for a file in the project, such as a proposal. */
  fileExists(path: string): boolean;
}

/** Returns the conditions of a plain `pulumi up` in which every signer works. */
export function plainUpdate(now: Date, fileExists: UpdateConditions["fileExists"]): UpdateConditions {
  return { now, scope: "all", held: [], unavailable: [], fileExists };
}
