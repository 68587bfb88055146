/** A known reason why a process exits, with an explanation that is clearer than the process's own log message. */
export interface KnownReason {
  /** The log pattern. */
  readonly said: RegExp;
  /** The explanation, as a sentence without a full stop. */
  readonly means: string;
}
