import { FileError, tryFile } from "../files/file-error.js";

/** Exit statuses: 0 success, 1 negative result (findings, not ready, refused), 2 the command could not run. */
export type ExitStatus = 0 | 1 | 2;

/** An error that the user can act on. Its message is printed without a stack trace. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "UsageError";
  }
}

/** A failure whose cause can be shown without its remedy. */
export class RemediableError extends UsageError {
  readonly problem: string;

  constructor(problem: string, remedy: string) {
    super(`${problem}\nNext: ${remedy}`);
    this.problem = problem;
  }
}

/** The state cannot be written, because an update is running or was killed. */
export class StateLockedError extends UsageError {
  constructor() {
    super("an update is running or was killed. Wait for it, or run npx consortium recover update");
  }
}

/** Runs `read`, and names the file if it cannot be used. @throws UsageError */
export function fromFile<T>(path: string, read: () => T): T {
  const result = tryFile(read);
  if (!(result instanceof FileError)) return result;
  throw new UsageError(`${path}: ${result.message}; nothing was changed. ${result.advice}`);
}
