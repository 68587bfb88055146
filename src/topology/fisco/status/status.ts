import type { NetworkStatusRules } from "../../status/network-status.js";
import type { Observation } from "../../status/observed.js";
import type { StatusFinding } from "../../status/report.js";
import { type ChainHealth, evaluateChain } from "../health/evaluate.js";
import type { SealerHealth } from "../quorum/consensus.js";
import { sealerRules } from "../quorum/sealer.js";
import type { FiscoPlan } from "../types.js";

/** The status of a chain. It is evaluated as a whole, because the chain may tolerate a node that is down. */
export const fiscoStatus: NetworkStatusRules = {
  quorumTypes: [sealerRules.kind],
  parts({ networks: { fisco } }, observed) {
    const chain = evaluateChainStatus(fisco, observed);
    return chain ? { chain } : {};
  },
  lines({ chain }) {
    return chain === undefined ? [] : [`Chain: ${(chain as ChainHealth).summary}`];
  },
  findings({ networks: { fisco } }, observed, reported) {
    const chain = evaluateChainStatus(fisco, observed);
    return chain ? chainFindings(chain, reported) : [];
  },
};

/** Evaluates the chain's health from its sealers' readings. Returns undefined if they were not probed. */
export function evaluateChainStatus(
  fisco: FiscoPlan | undefined,
  { quorums, outputs }: Pick<Observation, "quorums" | "outputs">,
): ChainHealth | undefined {
  const health = quorums.find((one) => one.health.rules.kind === sealerRules.kind)?.health;
  if (!fisco || !health) return undefined;
  const observed = health as SealerHealth;
  const ids = outputs?.nodeIds as Readonly<Record<string, string>> | undefined;
  // Without the stack's outputs, the expected node IDs are unknown.
  const nodes = fisco.nodes.map(({ name, role, weight }) => {
    const id = ids ? ids[name] : observed.members[name]?.readings?.last.nodeId;
    return { name, role, weight, id };
  });
  return evaluateChain({ version: fisco.version, nodes }, observed);
}

/** Returns findings for the whole chain, and for nodes that have no finding yet. */
export function chainFindings(chain: ChainHealth, reported: ReadonlySet<string>): StatusFinding[] {
  const ofNodes = Object.entries(chain.nodes)
    .filter(([name]) => !reported.has(name))
    .flatMap(([name, { works, problems }]) =>
      problems.map((says): StatusFinding => ({ level: works ? "warn" : "bad", subject: name, says })),
    );
  if (chain.state === "healthy") return ofNodes;
  const level = chain.state === "quorum lost" ? "bad" : "warn";
  return [{ level, subject: "chain", says: chain.summary }, ...ofNodes];
}
