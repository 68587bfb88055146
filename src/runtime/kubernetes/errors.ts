/** A failed cluster request. The message names the context and, if there is one, a remedy. */
export class ClusterError extends Error {
  /** HTTP status from the API server. Undefined if the server was unreachable. */
  readonly status: number | undefined;
  /** The message without the context's name. */
  readonly reason: string;

  constructor(reason: string, status?: number, context?: string) {
    super(context === undefined ? reason : `${context}: ${reason}`);
    this.reason = reason;
    this.name = "ClusterError";
    this.status = status;
  }
}

/** Returns a `catch` handler that ignores errors with these statuses and rethrows all others. */
export function ignoring(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (error instanceof ClusterError && statuses.includes(error.status ?? 0)) return undefined;
    throw error;
  };
}
