import type { Command } from "commander";
import type { Wave } from "../topology/waves.js";
import type { CommandContext } from "./operations/command-context.js";
import type { EventArguments } from "./operations/event-file.js";
import type { StackRef } from "./operations/stack-ref.js";
import type { Paint } from "./output/table.js";

/**
 * A CLI command, listed in `commands.ts` and executed by `runner.ts`. `needs` selects what `run` receives: no stack,
 * the stack named by `--stack` and `--file`, or that stack with connections to its servers or cluster. `run` must not
 * change anything. A mutating command returns its changes as {@link Outcome.change}.
 */
export type CliCommand<Options = object> = Declaration &
  (
    | Handler<"nothing", Invocation<Options>>
    | Handler<"stack", Invocation<Options> & { readonly stackRef: StackRef }>
    | Handler<
        "connections",
        Invocation<Options> & { readonly stackRef: StackRef; readonly context: CommandContext }
      >
  );

/** A command that only has subcommands. */
export interface ParentCommand extends Pick<Declaration, "name" | "summary" | "description" | "details"> {
  readonly subcommands: readonly CliCommand<never>[];
}

/** An entry of the command list. */
export type AnyCommand = CliCommand<never> | ParentCommand;

interface Declaration {
  readonly name: string;
  readonly summary: string;
  /** Default: the summary. */
  readonly description?: string;
  /** Help text after the options, with examples and exit statuses. If a function, it receives the audited commands. */
  readonly details: string | ((audited: readonly string[]) => string);
  /** Adds the command's own arguments and options. */
  configure?(command: Command): unknown;
  /** Help for `--json`. Without it the command has no such option. */
  readonly json?: string;
  /** Help for `--dry-run`. Marks the command as mutating and also adds `--yes`. */
  readonly dryRun?: string;
  /** The name in the audit log and the lease. Default: the command's name. */
  readonly auditName?: string;
  /** Runs this subcommand if none is named. */
  readonly isDefault?: true;
  /** Makes `--stack` mandatory. */
  readonly requiresStackName?: true;
  /** Returns the stack name for `--file` without `--stack`. Default: as in `resolveStack`. */
  stackOfFile?(file: string): string;
}

interface Handler<Needs, Input> {
  readonly needs: Needs;
  /** @param args the positional arguments */
  run(invocation: Input, ...args: never[]): Promise<Outcome>;
}

interface Invocation<Options> {
  readonly options: Options & { readonly json?: true; readonly dryRun?: true; readonly yes?: true };
  /** Colours for stdout. */
  readonly paint: Paint;
  /** Writes text to stdout immediately, or to stderr with `--json`. */
  show(text: string): void;
}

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
  /** Overrides the declared `auditName`. */
  readonly auditName?: string;
  /** @param withLease runs `work` under the lease on these waves' quorums; requires `needs: "connections"` */
  apply(withLease: WithLease): Promise<Outcome>;
  /** Converts an error from `apply` into a result with exit status 1. If omitted, the error propagates. */
  onError?(message: string): Outcome;
}

/** Runs `work` under a lease. @throws LeaseError before `work` starts, if another command holds the lease */
export type WithLease = <T>(waves: readonly Wave[], work: () => Promise<T>) => Promise<T>;
