/** Exit statuses: 0 success, 1 negative result (findings, not ready, refused), 2 the command could not run. */
export type ExitStatus = 0 | 1 | 2;

/** An error that the user can act on. Its message is printed without a stack trace. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message);
    this.name = "UsageError";
  }
}

/** The state cannot be written, because an update is running or was killed. */
export class StateLockedError extends UsageError {
  constructor() {
    super("an update is running or was killed. Wait for it, or run npx consortium recover update");
  }
}
