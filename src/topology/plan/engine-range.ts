/** The Docker Engine versions that a network supports. */
export interface EngineRange {
  /** Oldest version, e.g. `20.10`. */
  readonly minimum: string;
  /** The rationale, for error messages. */
  readonly reason: string;
}

/** The oldest tested Docker Engine version, as shipped by Debian 11 and 12. */
export const oldestEngine = "20.10";
