/** The quorum probes of all network types. They are apart from the actions, so that the exporter's bundle has no action. */
import { fabricProbes } from "./fabric/probes.js";
import type { QuorumProbe } from "./gates/observe-members.js";

const probes: Readonly<Record<string, () => Promise<QuorumProbe>>> = {
  ...fabricProbes,
  sealer: async () => (await import("./fisco/sealer.js")).sealerProbe,
};

/** Loads the probe for a quorum type. @throws Error for an unknown type */
export function loadQuorumProbe(kind: string): Promise<QuorumProbe> {
  const load = probes[kind];
  if (!load) throw new Error(`unknown quorum type "${kind}"; one of: ${Object.keys(probes).join(", ")}`);
  return load();
}
