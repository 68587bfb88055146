/** A cluster did not do what it was asked. The message names the context and, where there is one, a remedy. */
export class ClusterError extends Error {
  /** HTTP status of the API server's refusal. Undefined when it was not reached. */
  readonly status: number | undefined;

  constructor(message: string, status?: number) {
    super(message);
    this.name = "ClusterError";
    this.status = status;
  }
}

/** For `catch`: gives undefined for refusals with one of these statuses, and throws everything else again. */
export function ignoring(...statuses: readonly number[]): (error: unknown) => undefined {
  return (error) => {
    if (error instanceof ClusterError && statuses.includes(error.status ?? 0)) return undefined;
    throw error;
  };
}
