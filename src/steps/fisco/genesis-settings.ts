import type { Step } from "../step.js";

/** `fisco-founding`: returns the chain's creation time. The state stores the spec with the genesis settings. */
export interface FiscoGenesisSpec {
  readonly step: "fisco-founding";
  readonly founding: unknown;
}

/** The result, created once: the time of block 0, from which every certificate is valid. */
export interface FiscoGenesisResult {
  /** Milliseconds since 1970. */
  readonly timestampMs: number;
}

/** Returns the current time. A second run would create a different chain, so the state retains the first result. */
export const fiscoGenesisStep: Step<FiscoGenesisSpec> = {
  async run(): Promise<FiscoGenesisResult> {
    return { timestampMs: Date.now() };
  },
};
