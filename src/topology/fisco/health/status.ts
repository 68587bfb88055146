import { textOf } from "../../../runtime/condition.js";
import { isUnobserved } from "../../health/quorum/health.js";
import type { NetworkStatusRules } from "../../health/status/network-status.js";
import type { Observation } from "../../health/status/observed.js";
import type { StatusFinding } from "../../health/status/report.js";
import { standingOf, standingText } from "../changes/membership.js";
import { admit } from "../plan/partners/admission.js";
import { pending } from "../plan/partners/files.js";
import { invitationOf, partnerNodes } from "../plan/partners/plan.js";
import type { FiscoPlan } from "../plan/types.js";
import { type ChainHealth, evaluateChain } from "./evaluate.js";
import { consensusOf, type SealerHealth } from "./quorum/consensus.js";
import { sealerRules } from "./quorum/sealer.js";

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
    if (fisco?.invitation === pending) {
      const message = `waiting for the founder's invitation; send the file from npx consortium org export ${fisco.agencies[0]?.name}`;
      return [{ level: "warn", subject: "chain", message }];
    }
    const health = sealerHealthIn(observed);
    if (!fisco || !chain || !health) return [];
    const unobserved = fisco.nodes
      .filter(({ name }) => isUnobserved({ name }, health))
      .map(({ name }) => name);
    return [
      ...chainFindings(chain, new Set([...reported, ...unobserved])),
      ...partnerFindings(fisco, health),
    ];
  },
};

/** Evaluates the chain's health from its sealers' readings. Returns undefined if they were not probed. */
export function evaluateChainStatus(
  fisco: FiscoPlan | undefined,
  { quorums, outputs }: Pick<Observation, "quorums" | "outputs">,
): ChainHealth | undefined {
  const observed = sealerHealthIn({ quorums });
  if (!fisco || !observed) return undefined;
  const ids = outputs?.nodeIds as Readonly<Record<string, string>> | undefined;
  // Without the stack's outputs, the expected node IDs are unknown.
  const nodes = fisco.nodes.map(({ name, role, weight }) => {
    const id = ids ? ids[name] : observed.members[name]?.readings?.last.nodeId;
    return { name, role, weight, id };
  });
  const partnerIds = partnerNodes(fisco).map(({ id }) => id);
  const founder = invitationOf(fisco)?.founder.join(", ");
  return evaluateChain({ version: fisco.version, nodes, partnerIds, founder }, observed);
}

function sealerHealthIn({ quorums }: Pick<Observation, "quorums">): SealerHealth | undefined {
  return quorums.find((one) => one.health.rules.kind === sealerRules.kind)?.health as
    | SealerHealth
    | undefined;
}

/** Returns a warning for each partner's node that does not have its role, or that is an inactive sealer. */
export function partnerFindings(fisco: Pick<FiscoPlan, "partners">, health: SealerHealth): StatusFinding[] {
  const consensus = consensusOf({ members: Object.keys(health.members).map((name) => ({ name })) }, health);
  const nodes = consensus.newest
    ? partnerNodes(fisco).map((node) => ({ ...node, partner: node.agency }))
    : [];
  const { waiting } = admit(consensus, nodes, 0);
  return nodes.flatMap((node): StatusFinding[] => {
    const [is, desired] = [standingOf(consensus.chain, node.id), node].map(standingText);
    const waits = waiting.find(({ name }) => name === node.name);
    const isBlocked = waits && !(waits.synchronising && is === "free");
    const message =
      is === desired
        ? node.role === "sealer" &&
          !consensus.active.has(node.id) &&
          `is disconnected or behind; contact ${node.agency}`
        : isBlocked
          ? `waiting for ${node.agency}: the node ${textOf(waits.reason)}. Then run pulumi up`
          : `has the role ${is}, and is ready to become ${desired}; run pulumi up, or else npx consortium drift`;
    return message ? [{ level: "warn", subject: node.name, message }] : [];
  });
}

/** Returns findings for the whole chain, and for nodes that have no finding yet. */
export function chainFindings(chain: ChainHealth, reported: ReadonlySet<string>): StatusFinding[] {
  const ofNodes = Object.entries(chain.nodes)
    .filter(([name]) => !reported.has(name))
    .flatMap(([name, { works, problems, next }]) =>
      problems.map(
        (message): StatusFinding => ({
          level: works ? "warn" : "bad",
          subject: name,
          message,
          ...(next && { next }),
        }),
      ),
    );
  if (chain.state === "healthy") return ofNodes;
  const level = chain.state === "quorum lost" ? "bad" : "warn";
  return [{ level, subject: "chain", message: chain.summary }, ...ofNodes];
}
