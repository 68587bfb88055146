import { observe } from "../../actions/gates/observe.js";
import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import { conditionOf } from "../../runtime/condition.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { entryOf } from "../../state/journal.js";
import { networkOf } from "../../state/status.js";
import type { HeightComparison, HeightsByService } from "../../topology/health/heights.js";
import { compareHeights, higherOf } from "../../topology/health/heights.js";
import { unableToRestart } from "../../topology/health/quorum/health.js";
import { wavesOf } from "../../topology/health/waves.js";
import { cancelRestarts } from "../backup/backup-records.js";
import type { CommandContext } from "../command-context.js";
import {
  lostMembers,
  lostMonitoring,
  observeContainers,
  queryContainerStates,
  quorumWithClient,
} from "../command-context.js";
import { UsageError } from "../errors.js";
import { ledgersOf, queryHeights } from "../inspect/heights.js";
import { commandHooks } from "../networks.js";
import {
  cliCommand,
  type OperationRequest,
  operation,
  type Refusal,
  Refused,
  reachableQuorums,
} from "../operation.js";
import { exportState } from "../stack/state.js";
import { operationsOf } from "../target.js";
import { joinLines, listText } from "../text/lines.js";
import { table } from "../text/table.js";
import type { ServiceResult } from "./power.js";
import { startGuards, startWaves, stopWaves } from "./power.js";

/** Records the heights of all ledgers in the journal, and stops all services. */
export const hibernateOperation = operation("hibernate", {
  async observe({ stackRef: { stack }, context, earlier }: OperationRequest<HeightsByService>) {
    const { plan } = context;
    const { running, absent } = await queryContainerStates(plan.services, context);
    if (absent.length === plan.services.length)
      throw new UsageError(`stack ${stack} is not deployed on any server; run pulumi up`);
    await operationsOf(plan).requireDurableVolumes(running);
    const isHibernated = earlier?.phase === "hibernated" && running.length === 0;
    // An interrupted run has the heights of the services that it stopped.
    const heights = higherOf(earlier?.facts ?? {}, isHibernated ? {} : await queryHeights(context));
    const unread = ledgersOf(plan)
      .flatMap(({ members }) => members.map(({ name }) => name))
      .filter((name) => heights[name] === undefined);
    return {
      running,
      isHibernated,
      heights,
      unread,
      outages: isHibernated ? [] : [...(await unableToWake(context)), ...(await partnerOutages(context))],
    };
  },
  refusals: ({ isHibernated, unread, outages }) => [
    ...(isHibernated ? [] : unread).map(
      (name): Refusal => ({
        message: `cannot read the heights of ${name}, so wake could not verify them. Restore the service first`,
        accept: `unread-ledger:${name}`,
      }),
    ),
    ...outages,
  ],
  procedure({ running, isHibernated, heights, unread }, { stackRef, context, earlier }) {
    const { stack } = stackRef;
    const { plan } = context;
    const stopped: ServiceResult[] = [];
    const report = {
      since: earlier?.since,
      heights,
      unread,
      services: running.map(({ name }) => name),
      stopped,
    };
    if (earlier && isHibernated)
      return {
        report,
        intent: [`stack ${stack} was already hibernated at ${earlier.since} by ${earlier.by}`],
      };
    const rows = compareHeights(heights, heights).map(({ service, channel, before }) => [
      service,
      channel,
      String(before),
    ]);
    const summary =
      rows.length === 0
        ? [`stack ${stack}: stop ${running.length} containers; there are no heights to record`]
        : [
            `stack ${stack}: record these heights and stop ${running.length} containers`,
            ...table([["LEDGER", "CHANNEL", "HEIGHT"], ...rows], { indent: "  " }),
          ];
    const run = async () => {
      await cancelRestarts(context, plan.services);
      await stopWaves(wavesOf(plan, plan.services), context, (done) => stopped.push(done));
    };
    return {
      report,
      intent: [...summary, ...operationsOf(plan).stopWarnings],
      audit: { services: plan.services.length },
      lease: { services: plan.services, others: "none" },
      journal: {
        command: "network hibernate",
        facts: heights,
        remains: { name: "hibernated", command: "network wake" },
      },
      phases: [{ name: "stop", run }],
      finish: async () => ({
        text: `stack ${stack} is hibernated; wake it with: ${cliCommand(stackRef, "network wake")}\n`,
      }),
    };
  },
});

async function unableToWake(context: CommandContext): Promise<Refusal[]> {
  const found = context.plan.quorums.map(async (planned) => {
    const names = planned.members.map(({ name }) => name);
    return unableToRestart(names, await observe(quorumWithClient(planned, context), context.runtime));
  });
  return (await Promise.all(found)).flat().map(({ condition }) => ({ message: condition, accept: "outage" }));
}

async function partnerOutages({ plan, runtime }: CommandContext): Promise<Refusal[]> {
  const shared = commandHooks.flatMap((hooks) => hooks.partners.sharedLedgers?.(plan, []) ?? []);
  const outages = await Promise.all(
    commandHooks.map((hooks) => hooks.partners.outages?.(plan, runtime) ?? []),
  );
  return [
    ...(shared.length > 0 ? [`of ${shared.join(", ")} may be unable to write until this stack wakes`] : []),
    ...outages.flat().map((outage) => `would lose their quorum: ${outage}`),
  ].map((impact) => ({
    message: `the other owners ${impact}. Agree on it with them`,
    accept: "partner-outage",
  }));
}

/** The fields of `wake --json`. */
export interface WakeReport {
  readonly started: ServiceResult[];
  heights: readonly HeightComparison[];
  awake: boolean;
  failed?: string;
}

/** Starts all services, compares their heights with the recorded ones, and ends the hibernation. */
export const wakeOperation = operation("wake", {
  observe: observeHibernation,
  refusals: ({ absent, reasons, next }) =>
    absent.length === 0 ? [] : [{ message: reasons.join(". "), accept: "lower-heights", next }],
  procedure(
    { entry: { since, facts: recorded }, lost, services, reasons, next },
    { stackRef, context, accepted },
  ) {
    const { stack } = stackRef;
    const report: WakeReport = { started: [], heights: [], awake: false };
    const names = services.map(({ name }) => name);
    const isLenient = accepted.includes("lower-heights");
    const run = async () => {
      try {
        const options = {
          heights: isLenient ? {} : recorded,
          again: "run npx consortium network wake again to resume",
          guards: await startGuards(stackRef, context),
        };
        await startWaves(
          wavesOf(context.plan, services),
          context,
          (done) => report.started.push(done),
          options,
        );
        if (!isLenient) await waitForRecorded(recorded, context, next);
        report.awake = true;
      } catch (error) {
        // A node that cannot start needs an update, which the hibernation would refuse.
        if (!isLenient) throw error;
        report.failed = messageOf(error);
      } finally {
        report.heights = compareHeights(recorded, await queryHeights(context).catch(() => ({})));
      }
    };
    return {
      report: Object.assign(report, { since, services: names }),
      intent: [
        `stack ${stack}: start ${names.join(", ")}, then compare the block heights with those recorded at ${since}`,
        ...lost
          .slice(0, 1)
          .map(({ server }) => `warning: the monitoring server ${server} is unreachable, and is skipped`),
      ],
      confirm: false,
      audit: { since },
      lease: reasons.length > 0 ? reachableQuorums : { services, others: "none" },
      phases: [{ name: "start", run }],
      ends: ["hibernate"],
      alternative: isLenient ? undefined : next,
      finish: async () => ({ text: wakeText(stack, report), status: report.awake ? 0 : 1 }),
    };
  },
});

/** Finds the services that can start, and the reasons why the others cannot. */
async function observeHibernation({ stackRef, observed, context, journal }: OperationRequest) {
  const entry = entryOf<HeightsByService>(journal, "hibernate");
  if (!entry)
    throw new Refused(
      `stack ${stackRef.stack} is not hibernated. To start stopped services, run npx consortium service start`,
      { started: [], heights: [], awake: false } satisfies WakeReport,
    );
  const lost = await lostMonitoring(context);
  const reachable = context.plan.services.filter((service) => !lost.includes(service));
  const { problems, ...states } = await observeContainers(reachable, context);
  const reasons = new Set(
    [...problems.keys()].map((server) => `${server} cannot be queried; run npx consortium check`),
  );
  const missing = reachable.filter((one) => states.absent.includes(one) || problems.has(one.server));
  const network = await exportState(observed).then(networkOf, () => undefined);
  const emptied = (
    await Promise.all(context.plan.quorums.map((one) => lostMembers(one, network, context)))
  ).flat();
  if (emptied.length > 0)
    reasons.add(
      `the data of ${emptied.join(", ")} is lost. After the hibernation, npx consortium status names the recovery command`,
    );
  if (missing.length > 0)
    reasons.add(
      `cannot start missing containers: ${missing.map(({ name }) => name).join(", ")}. After the hibernation, pulumi up --refresh recreates them with their existing data`,
    );
  const absent = reachable.filter((one) => missing.includes(one) || emptied.includes(one.name));
  const services = reachable.filter((service) => !absent.includes(service));
  const next = cliCommand(stackRef, "network wake --accept lower-heights");
  return { entry, lost, absent, services, reasons: [...reasons], next };
}

/** Seconds without a height increase after which a ledger is considered stuck. */
const catchUpSeconds = 30;

async function waitForRecorded(
  recorded: HeightsByService,
  context: CommandContext,
  remedy: string,
): Promise<void> {
  await waitUntil({
    deadlineSeconds: catchUpSeconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    async probe() {
      const unmet = compareHeights(recorded, await queryHeights(context))
        .filter(({ kept }) => !kept)
        .map(({ service, channel, now = 0, before }) => ({
          member: service,
          ...conditionOf(`${channel}: `, { at: now, of: before }),
        }));
      return { unmet, restarts: {} };
    },
  }).catch((error: unknown) => {
    if (!(error instanceof WaitError)) throw error;
    throw new Error(
      listText(
        `Heights are lower than at hibernation and are not increasing. If you restored a backup and accept losing the later blocks, run ${remedy}`,
        error.unmet.map(({ member, condition }) => `${member}: ${condition}`),
      ),
    );
  });
}

function wakeText(stack: string, { heights, failed }: WakeReport): string {
  const rows = heights.map(({ service, channel, before, now, kept }) => [
    service,
    channel,
    String(before),
    String(now ?? "not read"),
    kept ? "ok" : "LOWER",
  ]);
  const lower = heights.filter(({ kept }) => !kept).length;
  const verified =
    heights.length === 0
      ? "no heights were recorded, so none were verified"
      : `all ${heights.length} heights are verified`;
  return joinLines(
    rows.length > 0 && table([["LEDGER", "CHANNEL", "BEFORE", "NOW", ""], ...rows]),
    failed === undefined
      ? `stack ${stack} is awake: ${lower > 0 ? `${lower} heights are below their recorded values` : verified}`
      : `${failed}\nstack ${stack} is no longer hibernated, but not all services have started`,
  );
}
