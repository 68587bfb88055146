import { observe } from "../../actions/gates/observe.js";
import { waitForQuorum } from "../../actions/gates/wait-for-quorum.js";
import { logProgress } from "../../runtime/scope.js";
import { withNewKeys } from "../../state/edits.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { heightsOfOthers } from "../../topology/health/quorum/heights.js";
import { notInSync } from "../../topology/health/quorum/in-sync.js";
import type { Health } from "../../topology/health/quorum/rules.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type CommandContext, quorumWithClient } from "../command-context.js";
import { commandHooks } from "../networks.js";
import type { StackRef } from "../stack/stack-ref.js";
import { editState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { listText } from "../text/lines.js";
import { awaitsRenewal, missingLedgers, type RebuildDecision } from "./rebuild-decision.js";

/** Prepares the update that rebuilds a member. Safe to repeat after an interruption. Requires the lease. */
export async function prepareRebuild(
  service: PlannedService,
  planned: PlannedQuorum,
  { strategy, volumes }: Pick<RebuildDecision, "strategy"> & { readonly volumes: readonly string[] },
  { context, stackRef }: { readonly context: CommandContext; readonly stackRef: StackRef },
): Promise<void> {
  const { plan, runtime, connections } = context;
  const quorum = quorumWithClient(planned, context);
  const health = await observe(quorum, runtime);
  if (health.rules.afterLoss === "rejoin") {
    // Members with expired certificates reject channel updates, so leave the removal to `pulumi up`, after renewal.
    const ledgers = awaitsRenewal(health, service.name)
      ? []
      : Object.keys(heightsOfOthers(health, service.name));
    const leaving = { service, quorum: planned, ledgers, plan, runtime, stackRef };
    for (const hooks of commandHooks) await hooks.members?.remove(leaving);
    logProgress(`${service.name} gets new keys in the next update`);
    await editState(stackRef, (state) => withNewKeys(state, service.name));
  }
  logProgress(`recording the accepted data loss on ${service.server}`);
  await operationsOf(plan).resetMember({ service, quorum: quorum.name, strategy, volumes }, connections);
}

/**
 * Waits until the member is in sync and has rejoined all its ledgers.
 * @param waiting what the update has left to other owners
 * @throws Error with the unmet conditions
 */
export async function waitUntilRebuilt(
  service: PlannedService,
  planned: PlannedQuorum,
  context: CommandContext,
  waiting: readonly string[],
): Promise<void> {
  const quorum = { ...quorumWithClient(planned, context), deadlineSeconds: 60 };
  // The members of a quorum may serve different channels.
  const others = channelsOf(context.plan).filter(
    ({ nodes, quorums }) =>
      !quorums.includes(planned.name) && nodes.every(({ name }) => name !== service.name),
  );
  const missingIn = (health: Health) =>
    missingLedgers(quorum, health, service.name).filter(
      (ledger) =>
        others.every(({ name }) => name !== ledger) &&
        !unplannedLedgers(context.plan, health, service.name).includes(ledger),
    );
  if (waiting.length > 0 && missingIn(await observe(quorum, context.runtime)).length > 0)
    throw new Error(listText(`${service.name} is running, and waits for other owners:`, waiting));
  await waitForQuorum(
    {
      title: `${service.name} is not ready`,
      goal: `${service.name} is ready`,
      quorum,
      evaluate: (health) => [
        ...notInSync(quorum, service.name, health, {}),
        ...missingIn(health).map((ledger) => ({
          member: service.name,
          condition: `has not joined ${health.rules.ledger ?? ""}${ledger}`,
        })),
      ],
      again: "run the command again",
    },
    context.runtime,
  );
}

/** Returns the other members' ledgers that a rebuilt member would have to join, but that no update joins it to. */
export function unplannedLedgers({ networks, services }: Plan, health: Health, member: string): string[] {
  if (health.rules.afterLoss !== "rejoin" && !health.rules.channelFault) return [];
  const planned = channelsOf({ networks, services }).map(({ name }) => name);
  return Object.keys(heightsOfOthers(health, member)).filter((ledger) => !planned.includes(ledger));
}
