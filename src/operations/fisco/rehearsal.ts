import { rpcOf } from "../../actions/fisco/sealer.js";
import { shortReason } from "../../runtime/exchange.js";
import { nodeKind } from "../../topology/fisco/plan/roles.js";
import type { FiscoPlan } from "../../topology/fisco/plan/types.js";
import { startCopy } from "../backup/start-copy.js";
import type { Rehearsal } from "../command-hooks.js";

/** Returns the checks of the nodes' isolated copies. Only a running node can read its database. */
export function fiscoRehearsal(chain: FiscoPlan): Rehearsal {
  return {
    covers: ({ role }) => role === nodeKind(chain).role,
    async check(node) {
      const rpc = () => rpcOf(node.service, node.member);
      const failure = await startCopy(node, () =>
        rpc()
          .block(0)
          .then(() => undefined, shortReason),
      );
      if (failure !== undefined) return [failure];
      const problems: string[] = [];
      for (const { ledger, number, hash } of node.blocks) {
        const found = await rpc()
          .block(number)
          .then((block) => block.hash, shortReason);
        if (found !== hash)
          problems.push(`block ${number} of ${ledger} must have hash ${hash}, found: ${found}`);
      }
      return problems;
    },
    conclude: async () => ({ problems: [], unchecked: [] }),
  };
}
