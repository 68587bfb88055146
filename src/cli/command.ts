import type { Command } from "commander";
import type { Risk } from "../actions/risks.js";
import type { CommandContext } from "../operations/command-context.js";
import type { Outcome } from "../operations/outcome.js";
import type { StackRef } from "../operations/stack/stack-ref.js";
import type { Paint } from "../operations/text/table.js";

/**
 * A CLI command, listed in `commands.ts` and executed by `runner.ts`. `needs` selects what `run` receives: no stack,
 * the stack named by `--stack`, or that stack with connections to its servers or cluster. `stack file` is
 * like `stack`, but never has the applied settings. `plan` is like `connections`, for a network that may not be deployed. `run` must not
 * change anything. A mutating command returns its changes as {@link Outcome.change}.
 */
export type CliCommand<Options = object> = Declaration &
  (
    | Handler<"nothing", Invocation<Options>>
    | Handler<"stack" | "stack file", Invocation<Options> & { readonly stackRef: StackRef }>
    | Handler<
        "connections" | "deployed plan" | "plan",
        Invocation<Options> & { readonly stackRef: StackRef; readonly context: CommandContext }
      >
  );

/** A command that only has subcommands. */
export interface ParentCommand extends Pick<Declaration, "name" | "summary" | "description"> {
  /** Help text after the subcommands. */
  readonly details?: string;
  readonly subcommands: readonly CliCommand<never>[];
  /** Set if only generated files run it. `--help` then does not list it. */
  readonly hidden?: true;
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
  /** The IDs that `--accept` takes. Without it the command has no such option. */
  readonly accepts?: readonly Risk[];
  /** The name in the audit log. Default: the command's name. */
  readonly auditName?: string;
  /** Omits the warning that the stack file differs from the deployed plan, because the command acts on that difference. */
  readonly expectsEdits?: true;
  /** Makes `--stack` mandatory. */
  readonly requiresStackName?: true;
}

interface Handler<Needs, Input> {
  readonly needs: Needs;
  /** @param args the positional arguments */
  run(invocation: Input, ...args: never[]): Promise<Outcome>;
}

interface Invocation<Options> {
  readonly options: Options & {
    readonly json?: true;
    readonly dryRun?: true;
    readonly yes?: true;
    readonly accept?: readonly string[];
  };
  /** Colours for stdout. */
  readonly paint: Paint;
  /** Writes text to stdout immediately, or to stderr with `--json`. */
  show(text: string): void;
}
