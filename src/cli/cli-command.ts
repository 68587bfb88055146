import type { Command } from "commander";

/** Exit statuses: 0 success, 1 negative result (findings, not ready, refused), 2 the command could not run. */
export type ExitStatus = 0 | 1 | 2;

/**
 * Sets a command's non-zero exit status after it has printed the reason: an {@link ExitStatus}, the status of the
 * program that `exec` ran, or 3 when `status` finds the network hibernated.
 */
export type SetExitStatus = (status: number) => void;

/** A CLI command. Each has its own file and is registered in `commands.ts`. */
export interface CliCommand {
  /** Registers the command with its arguments, options and help. */
  register(program: Command, finish: SetExitStatus): void;
}

/** An error that the user can act on. Its message is printed without a stack trace. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "UsageError";
  }
}
