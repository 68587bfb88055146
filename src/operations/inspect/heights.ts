import { observe } from "../../actions/gates/observe.js";
import type { HeightsByService } from "../../topology/health/heights.js";
import { heightsOf } from "../../topology/health/quorum/heights.js";
import { quorumRulesOf } from "../../topology/networks.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import { type CommandContext, quorumWithClient } from "../command-context.js";

/** Returns the quorums whose members store a ledger. */
export function ledgersOf({ quorums }: Pick<Plan, "quorums">): PlannedQuorum[] {
  return quorums.filter(({ kind }) => quorumRulesOf(kind).ledger !== undefined);
}

/** Queries all ledgers in parallel and returns the heights of those that respond. */
export async function queryHeights(context: CommandContext): Promise<HeightsByService> {
  const found = await Promise.all(
    ledgersOf(context.plan).map(async (quorum) => {
      const health = await observe(quorumWithClient(quorum, context), context.runtime);
      return quorum.members.map(({ name }) => [name, heightsOf(health, name)] as const);
    }),
  );
  return Object.fromEntries(found.flat().filter(([, heights]) => Object.keys(heights).length > 0));
}
