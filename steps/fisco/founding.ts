import type { Step } from "../step.js";

/** `fisco-founding`: returns the chain's creation time. The state stores the spec with the genesis settings. */
export interface FiscoFoundingSpec {
  readonly step: "fisco-founding";
  readonly founding: unknown;
}

/** The result, created once: the time of block 0, from which every certificate is valid. */
export interface FiscoFounded {
  /** Milliseconds since 1970. */
  readonly timestampMs: number;
}

/** Returns the current time. A second run would create a different chain, so the state retains the first result. */
export const fiscoFounding: Step<FiscoFoundingSpec> = {
  async run(): Promise<FiscoFounded> {
    return { timestampMs: Date.now() };
  },
};
