import { quorumRulesOf } from "../../topology/networks.js";
import { backupMethodOf } from "../../topology/plan/backup.js";
import type { CommandContext } from "../command-context.js";
import {
  abandonable,
  cliCommand,
  type OperationPhase,
  type OperationRequest,
  operation,
  type Procedure,
  type Refusal,
} from "../operation.js";
import { openStack } from "../stack/open.js";
import type { StackRef } from "../stack/stack-ref.js";
import { joinLines } from "../text/lines.js";
import { unreplicatedText } from "./lost-services.js";
import { type ObservedMember, type ObservedRebuild, observeRebuild, quorumOf } from "./observe-rebuild.js";
import { failedAdditions } from "./rebuild-decision.js";
import { prepareRebuild, waitUntilRebuilt } from "./rebuild-member.js";
import { inMode, type RepairUpdate, rebuildMode, runUpdate } from "./update.js";

/** Rebuilds members from the others, in one update. */
export const recoverNodeOperation = abandonable(
  operation("recover node", {
    observe: observeRebuild,
    refusals: ({ members, unreplicated, pending }) => [
      ...members.flatMap(memberRefusals),
      ...unreplicated
        .filter(({ restore }) => !restore)
        .map((one) => ({ message: unreplicatedText(one), accept: one.accept })),
      ...pending,
    ],
    procedure: rebuildProcedure,
  }),
);

function rebuildProcedure(
  observed: ObservedRebuild,
  { stackRef, context }: OperationRequest<readonly string[]>,
): Procedure<readonly string[], "recover node"> {
  const { members, selector, rebuilt, updated, withData } = observed;
  const command = `recover node ${selector}`;
  const names = members.map(({ service }) => service.name);
  const details = members.map(({ found }) => found);
  const unprepared = members.filter(({ found }) => found.strategy !== "continue");
  const voter = rebuilt.find((one) => quorumRulesOf(quorumOf(context.plan, one).kind).afterLoss === "rejoin");
  const pause = pauseOf(observed, stackRef);
  const prepare: OperationPhase<"prepare"> = {
    name: "prepare",
    command: withData ? `${command} --with-data` : command,
    async run() {
      for (const { service, quorum, found } of unprepared)
        await prepareRebuild(service, quorum, found, { context, stackRef });
    },
  };
  const updates = [rebuildPhase(observed, stackRef, context), ...(voter ? [releasePhase(updated)] : [])];
  return {
    report: { ...(details.length === 1 && details[0]), services: names, members: details },
    intent: details.some(({ refused }) => refused.length > 0)
      ? []
      : members.flatMap((member) => describeRebuild(member, stackRef, context)),
    audit: { service: names.join(" "), strategy: details.map(({ strategy }) => strategy).join(", ") },
    lease: { services: members.map(({ service }) => service), others: "all" },
    // The preparation signs too, even if the update must wait.
    signsWith: observed.state,
    // A member that has left its quorum returns only with new keys.
    alternative:
      voter && unprepared.length === 0
        ? cliCommand(
            stackRef,
            `recover node ${members.find((one) => one.isVoter)?.service.name ?? names[0]} --with-data`,
          )
        : undefined,
    journal: {
      command,
      facts: rebuilt.map(({ name }) => name),
      remains: pause && { name: "waiting", command: pause.command },
    },
    phases: [...(unprepared.length > 0 ? [prepare] : []), ...(pause ? [] : updates)],
    finish: async () => pause?.outcome ?? { notice: joinLines(names.map((name) => `${name} is rebuilt`)) },
  };
}

/** Returns why the update must wait: it would stop at another service that has lost its data. */
function pauseOf({ members, selector, restore: awaited }: ObservedRebuild, stackRef: StackRef) {
  const names = members.map(({ service }) => service.name);
  const other = members.flatMap(({ found }) => found.alsoLost).find((name) => !names.includes(name));
  const command = `recover node ${other ?? selector}`;
  const resume = cliCommand(stackRef, command);
  if (other) {
    const reason = `${names.join(", ")} will be rebuilt together with ${other}, which has also lost its data.`;
    return { command, outcome: { notice: joinLines(reason, `Next: ${resume}`) } };
  }
  if (!awaited) return undefined;
  const first = `${awaited.restore} --stack ${stackRef.stack}`;
  const notice = joinLines(
    `${unreplicatedText(awaited)}, so ${names.join(", ")} will be rebuilt together with its restore.`,
    `To start it without its data instead, run: ${resume} --accept ${awaited.accept}`,
    `Next: ${first}`,
    `Then: ${resume}`,
  );
  return { command, outcome: { notice, first } };
}

function memberRefusals({
  service,
  quorum,
  found,
  health,
  isVoter,
  unplanned,
  lastCopies,
  missing,
}: ObservedMember): Refusal[] {
  const joining = found.joining.filter((name) => name !== service.name);
  return [
    ...found.refused,
    ...lastCopies,
    ...(isVoter ? unplanned : []).map((message): Refusal => ({ message, accept: "outage" })),
    ...missing,
    ...failedAdditions(joining, quorum, health),
  ];
}

function describeRebuild(
  { service, found, isVoter, unplanned }: ObservedMember,
  { stack }: StackRef,
  { plan }: CommandContext,
): string[] {
  const { strategy, volumes, refill, warnings } = found;
  const data =
    strategy === "begin" ? "the data in these volumes is missing" : "delete the data in these volumes";
  return [
    `stack ${stack}: ${strategy === "continue" ? "finish replacing" : "replace"} ${service.name} on ${service.server}`,
    ...(strategy === "continue"
      ? []
      : [`  ${data}: ${volumes.join(", ")}`, `  start ${service.name} with empty volumes; ${refill}`]),
    "  run pulumi up --refresh",
    ...(isVoter ? ["  revoke its earlier key, which restarts its organisation's members one at a time"] : []),
    ...(plan.backup && strategy === "begin" && backupMethodOf(plan, service) === "each member"
      ? [
          `warning: a backup may be faster, and have data that no other node has: npx consortium backup restore latest ${service.name}`,
        ]
      : []),
    ...[...warnings, ...(isVoter ? [] : unplanned)].map((warning) => `warning: ${warning}`),
  ];
}

/** Starts the members with empty volumes, while the other voters stay as they are. */
function rebuildPhase(
  { rebuilt, updated }: ObservedRebuild,
  stackRef: StackRef,
  context: CommandContext,
): OperationPhase<"rebuild"> {
  return {
    name: "rebuild",
    update: () => rebuildMode(rebuilt, updated, context),
    async run(signal) {
      await runUpdate(updated, signal, "--refresh");
      const waiting = (await openStack(stackRef).status()).waiting.map(({ line }) => line);
      await Promise.all(
        rebuilt.map((one) => waitUntilRebuilt(one, quorumOf(context.plan, one), context, waiting)),
      );
    },
  };
}

/**
 * The channels now expect the held members to have what an interrupted update was giving them, such as a new key. This
 * update also revokes the earlier keys of the rebuilt members.
 */
function releasePhase(updated: RepairUpdate): OperationPhase<"release-voters"> {
  return {
    name: "release-voters",
    update: inMode(updated, "all"),
    run: (signal) => runUpdate(updated, signal),
  };
}
