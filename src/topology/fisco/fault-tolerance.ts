import type { FaultTolerance } from "./types.js";

/**
 * Computes the fault tolerance of n sealers: f = floor((n - 1) / 3) may fail, and n - f must agree on a block
 * (FISCO-BCOS libconsensus/ConsensusEngineBase: m_f, minValidNodes).
 */
export function faultTolerance(sealers: number): FaultTolerance {
  const mayFail = Math.max(0, Math.floor((sealers - 1) / 3));
  return { sealers, mayFail, needed: sealers - mayFail };
}
