import type { NetworkStatusRules } from "../../status/network-status.js";
import type { ChainHealth } from "../health/evaluate.js";
import { sealerRules } from "../quorum/sealer.js";
import { chainFindings, evaluateChainStatus } from "./chain.js";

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
  findings({ networks: { fisco } }, observed, output) {
    const chain = evaluateChainStatus(fisco, observed);
    return chain ? chainFindings(chain, output) : [];
  },
};
