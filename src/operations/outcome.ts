import type { EventArguments } from "../actions/records/record-store.js";

/** The result of a command. */
export interface Outcome {
  /** The document that `--json` prints. */
  readonly report?: unknown;
  /** Text for stdout. Not printed if `--json` prints `report`. */
  readonly text?: string;
  /** Text for stderr, printed after the result. */
  readonly notice?: string;
  /** Exit status. Default: 0. */
  readonly status?: number;
  /** Another subcommand of the same parent. On a terminal, the user is asked whether to run it now. */
  readonly offer?: { readonly question: string; readonly subcommand: string };
  /** The change to apply unless `--dry-run` is set. Its outcome replaces this one. Omitted if a precondition fails. */
  readonly change?: Change;
}

interface ConfirmationPrompt {
  readonly question: string;
  readonly answer: string;
  /** What to do without a terminal. Default: pass `--yes`. */
  readonly withoutTerminal?: string;
  /** Set if `--yes` does not skip the prompt. */
  readonly isRequired?: true;
}

/** The effects of a mutating command. */
export interface Change {
  /** The confirmation prompt, which `--yes` skips. `false` disables it. Default: the user must type "yes". */
  readonly confirm?: ConfirmationPrompt | false;
  /** The arguments to record in the audit log, without secrets. `false` disables the entry. */
  readonly audit: EventArguments | false;
  /**
   * Set if `apply` writes a private key or a signature to a file. All operators then see the entry, as they do if it has
   * `accepted`. An export is refused unless a server or the namespace has stored it.
   */
  readonly shared?: "export" | "signature";
  /** Overrides the declared `auditName`. */
  readonly auditName?: string;
  apply(): Promise<Outcome>;
  /** Converts an error from `apply` into a result with exit status 1. If omitted, the error propagates. */
  onError?(message: string): Outcome;
}
