/** A known exit cause, with a clearer explanation than the process logs. */
export interface KnownReason {
  /** The log pattern. */
  readonly said: RegExp;
  /** The explanation, as a sentence without a full stop. */
  readonly means: string;
}
