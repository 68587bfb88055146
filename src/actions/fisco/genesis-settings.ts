import type { Action } from "../action.js";

/** `fisco:GenesisRecord`: returns the chain's creation time. Its spec records the genesis settings in the Pulumi state. */
export interface FiscoGenesisSpec {
  readonly genesisSettings: unknown;
}

/** The timestamp of block 0, which is generated only once. Every certificate is valid from this time. */
export interface FiscoGenesisResult {
  /** Milliseconds since 1970. */
  readonly timestampMs: number;
}

/** Returns the current time. A second run would create a different chain, so the state retains the first result. */
export const fiscoGenesisAction: Action<FiscoGenesisSpec, Record<string, never>, FiscoGenesisResult> = {
  async run(): Promise<FiscoGenesisResult> {
    return { timestampMs: Date.now() };
  },
};
