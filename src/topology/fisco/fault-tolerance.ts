import type { FaultTolerance } from "./types.js";

/** f = floor((n - 1) / 3); n - f must agree (FISCO-BCOS libconsensus/ConsensusEngineBase: m_f, minValidNodes). */
export function faultTolerance(sealers: number): FaultTolerance {
  const mayFail = Math.max(0, Math.floor((sealers - 1) / 3));
  return { sealers, mayFail, needed: sealers - mayFail };
}
