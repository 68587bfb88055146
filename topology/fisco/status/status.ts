import type { KindStatus } from "../../status/kind.js";
import type { ChainHealth } from "../health/judge.js";
import { sealerRules } from "../quorum/sealer.js";
import { chainFindings, chainOf } from "./chain.js";

/** The status of a chain. It is evaluated as a whole, because the chain may tolerate a node that is down. */
export const fiscoStatus: KindStatus = {
  judges: [sealerRules.kind],
  parts({ networks: { fisco } }, seen) {
    const chain = chainOf(fisco, seen);
    return chain ? { chain } : {};
  },
  lines({ chain }) {
    return chain === undefined ? [] : [`Chain: ${(chain as ChainHealth).summary}`];
  },
  findings({ networks: { fisco } }, seen, said) {
    const chain = chainOf(fisco, seen);
    return chain ? chainFindings(chain, said) : [];
  },
};
