import { hungContracts } from "../../actions/gates/hung-contracts.js";
import { serverOf, watchedQuorum } from "../../actions/gates/member.js";
import { observeProgress, observeWithDisks } from "../../actions/gates/observe.js";
import { observePaths } from "../../actions/gates/observe-paths.js";
import { probeService } from "../../actions/gates/probe-service.js";
import { explainLastExit } from "../../actions/gates/wait-or-explain.js";
import { readyChecksOf } from "../../actions/networks.js";
import { readJournal } from "../../actions/records/journal.js";
import type { GateMember } from "../../actions/specs.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { sleep } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { withVolumes } from "../../runtime/volume.js";
import { outputsOf, type StateExport } from "../../state/export.js";
import { blocksNothing, isDeclarative } from "../../state/phases.js";
import { emptyStatus, statusIn } from "../../state/status.js";
import { isUpdateUnfinished } from "../../topology/changes/deployed.js";
import { channelsOf } from "../../topology/health/availability/channels.js";
import { highestOf, networkStatusRules, statusOf } from "../../topology/health/status/evaluate.js";
import type { Observation, ObservedQuorum } from "../../topology/health/status/observed.js";
import type { StatusFinding, StatusReport } from "../../topology/health/status/report.js";
import { settledSeconds } from "../../topology/health/status/services.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedQuorum } from "../../topology/plan/model/quorum.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { readBackupFindings } from "../backup/backup-records.js";
import { quorumWithClient } from "../command-context.js";
import type { CommandHooks, QuorumClients } from "../command-hooks.js";
import { externalAccessFindings } from "../kubernetes/external-access.js";
import { maintainFindings } from "../maintain/record.js";
import { commandHooks, readQuorumClients } from "../networks.js";
import { lostServices, unreplicatedText } from "../recovery/lost-services.js";
import type { StackRef } from "../stack/stack-ref.js";
import { exportState } from "../stack/state.js";
import { observeUpdate } from "../stack/state-lock.js";
import { operationsOf } from "../target.js";
import { exportFindings } from "./exports.js";
import { notificationFindings } from "./notifications.js";
import { addressFindings } from "./ssh-addresses.js";
import {
  destroyFindings,
  type InspectedStack,
  isInterrupted,
  recommendedCommands,
  type StackReport,
  unfinishedWork,
  untrackedFindings,
} from "./unfinished.js";

/** Timeout for reading the stack outputs, which runs in parallel with the server queries. */
const outputSeconds = 60;

/** Observes the selected services and evaluates their health. */
export function collectStatus(
  stackRef: StackRef,
  plan: Plan,
  services: readonly PlannedService[],
): Promise<StackReport> {
  return ConnectionPool.during(async (connections) => {
    const runtime = createRuntime(connections);
    const inspected = operationsOf(plan).inspect(connections, services, [
      "disks",
      "certificates",
      "isolation",
    ]);
    const running = inspected.then((observed) => services.filter((service) => runs(service, observed)));
    const examine = (hooks: CommandHooks) =>
      withVolumes(connections, "inspect", async (open) =>
        hooks.inspection.examine({ stackRef, plan, services, status, runtime, open }),
      );
    // If Pulumi or its state is unavailable, the report lists the skipped checks.
    const state = exportState(stackRef, outputSeconds).catch(() => undefined);
    const status = state.then((known) => (known ? statusIn(known) : emptyStatus));
    const published = state.then(publicOutputs);
    const [journal, servers, exitReasons, quorums, paths, standalone, outputs, called, examined] =
      await Promise.all([
        state.then((known) => readJournal(plan, known, connections)),
        inspected,
        inspected.then((observed) => explainExits(runtime, plan, services, observed)),
        // If the client certificates cannot be read, continue: the probes that need them report the problem.
        readQuorumClients(plan, stackRef)
          .catch(() => ({}))
          .then((clients) => observeQuorums(runtime, plan, services, clients)),
        running.then((known) => observePaths(channelsOf(plan), membersAmong(plan, known), runtime)),
        probeStandaloneServices(runtime, plan, services),
        published,
        Promise.all(commandHooks.flatMap((hooks) => hooks.inspection.call?.(plan, stackRef, running) ?? [])),
        Promise.all([
          ...commandHooks.map(examine),
          operationsOf(plan).findings(services),
          state.then(async (known) => (await readBackupFindings(plan, stackRef, known, connections)) ?? []),
          maintainFindings({ plan, connections }),
          running.then((known) => notificationFindings(plan, known, runtime)),
          state.then(waitingFindings),
          status.then((known) => exportFindings({ plan, connections }, known)),
          status.then((known) => destroyFindings(plan, known)),
          published.then(async (known) => externalAccessFindings(await running, known?.outside)),
        ]),
      ]);
    const unanswered = Object.assign({}, standalone.unanswered, ...called.map((one) => one.unanswered));
    const suspects = Object.keys(unanswered).length > 0 ? membersAmong(plan, await running) : [];
    const observation: Observation = {
      ...servers,
      ...quorums,
      ...paths,
      exitReasons,
      waiting: standalone.waiting,
      unanswered,
      hung: [...(await hungContracts(channelsOf(plan), suspects, runtime)).keys()],
      answered: called.flatMap(({ answered }) => answered),
      failedQueries: [
        ...(servers.failedQueries ?? []),
        ...called.flatMap(({ skippedChecks }) => skippedChecks),
      ],
      ...(outputs ? { outputs } : {}),
      journal,
      unreachable: { ...connections.unreachable, ...servers.unreachable },
      now: new Date(),
    };
    const findings = [...examined.flat(), ...called.flatMap((one) => one.findings ?? [])];
    return withProgress({ stackRef, plan, state: await state, journal, connections }, observation, (more) =>
      statusOf(plan, services, observation, [...more, ...findings]),
    );
  }, failFast);
}

/** Completes a report with what is in progress, and with the commands that lead to health. */
async function withProgress(
  inspected: InspectedStack,
  observation: Observation,
  evaluate: (findings: readonly StatusFinding[]) => StatusReport,
): Promise<StackReport> {
  const { stackRef, plan, state, journal } = inspected;
  const status = state ? statusIn(state) : emptyStatus;
  const unfinished = unfinishedWork(stackRef, plan, state, journal);
  const untracked = untrackedFindings(plan, status, observation);
  const needsRepair = state !== undefined && (untracked.length > 0 || isInterrupted(state, journal));
  // Reading the lock starts Pulumi again, which the status of an idle network need not wait for.
  const mayBeLocked =
    needsRepair || unfinished.length > 0 || isUpdateUnfinished(status) || status.isPartlyDestroyed;
  const update = state && mayBeLocked ? await observeUpdate(stackRef, state, needsRepair) : undefined;
  const inProgress = unfinished
    .filter(({ phase }) => phase !== "hibernated")
    .map(
      ({ kind, message }): StatusFinding => ({
        level: isDeclarative({ kind }) || blocksNothing({ kind }) ? "warn" : "bad",
        subject: kind,
        message,
      }),
    );
  const lost = lostServices(plan, status).unreplicated.map(
    (one): StatusFinding => ({ level: "bad", subject: one.name, message: unreplicatedText(one) }),
  );
  const findings = [
    ...inProgress,
    ...lost,
    ...addressFindings(plan, status, observation, stackRef.stack),
    ...(update?.state === "running" ? [] : untracked),
  ];
  const report = { ...evaluate(findings), unfinished, ...(update && { update }) };
  return { ...report, next: await recommendedCommands(inspected, report, unfinished) };
}

function runs({ server, container }: PlannedService, { servers }: Pick<Observation, "servers">): boolean {
  return (servers[server]?.containers ?? []).some(
    ({ name, status: state }) => name === container && state === "running",
  );
}

/** Returns those of these services that are members of a quorum. */
function membersAmong(plan: Plan, services: readonly PlannedService[]): GateMember[] {
  return plan.quorums.flatMap((quorum) => {
    const members = quorum.members.filter(({ name }) => services.some((one) => one.name === name));
    return watchedQuorum(plan, { ...quorum, members }).members;
  });
}

/** Returns the known exit reasons of the services that may be in a crash loop. */
async function explainExits(
  runtime: Runtime,
  plan: Plan,
  services: readonly PlannedService[],
  { servers }: Pick<Observation, "servers">,
): Promise<Record<string, string>> {
  const restarted = services.filter(({ server, container }) =>
    servers[server]?.containers.some(
      ({ name, status: state, restarts, upSeconds = 0 }) =>
        name === container && state !== "exited" && restarts > 0 && upSeconds < settledSeconds,
    ),
  );
  const reasons = await Promise.all(
    restarted.map(async (service) => {
      const reason = await explainLastExit({ ...service, server: serverOf(plan, service) }, runtime);
      return reason === undefined ? [] : [[service.name, reason] as const];
    }),
  );
  return Object.fromEntries(reasons.flat());
}

/** Returns the non-secret outputs of the last `pulumi up`. */
function publicOutputs(state: StateExport | undefined): Observation["outputs"] | undefined {
  const { certificates, outside } = state ? outputsOf(state) : {};
  return state && ({ certificates, outside } as Observation["outputs"]);
}

/** Reports what the last `pulumi up` left to other owners. */
function waitingFindings(state: StateExport | undefined): StatusFinding[] {
  return (state ? statusIn(state).waiting : []).map(({ action, line }) => ({
    level: "warn" as const,
    subject: action,
    message: `${line}; the next pulumi up checks again`,
  }));
}

/** Delay before a lagging ledger is observed again. */
const catchUpMs = 3000;

/**
 * Probes the quorums of the selected services as their gates do, and determines the height that each ledger must
 * reach. Members that require a client certificate get one from `clients`. If a ledger lags, all are queried again
 * after a delay, because under load the members rarely have the same height at the same moment.
 */
async function observeQuorums(
  runtime: Runtime,
  plan: Plan,
  services: readonly PlannedService[],
  clients: QuorumClients,
): Promise<Pick<Observation, "quorums" | "heights">> {
  const chosen = new Set(services.map(({ name }) => name));
  const quorums = plan.quorums.filter(({ members }) => members.some(({ name }) => chosen.has(name)));
  const observeOne = async (planned: PlannedQuorum): Promise<ObservedQuorum> => {
    const health = await observeWithDisks(quorumWithClient(planned, { plan, clients }), runtime);
    // The result is printed and recorded, so it must not include the client key used for the probe.
    return { name: planned.name, quorum: watchedQuorum(plan, planned), health };
  };
  const probe = () => Promise.all(quorums.map(observeOne));
  // Some consensus types need several probes to show that all members make progress.
  const first = await observeProgress(probe, (all) =>
    Math.max(0, ...all.map(({ quorum, health }) => health.rules.probeTimeoutMs?.(quorum, health) ?? 0)),
  );
  const heights = highestOf(first);
  const observed = { quorums: first, heights };
  if (networkStatusRules.every(({ behind }) => !behind?.(plan, observed).length)) return observed;
  await sleep(catchUpMs);
  return { quorums: await probe(), heights };
}

/** Runs the gate checks of services outside any quorum and returns the unmet conditions by service. */
async function probeStandaloneServices(runtime: Runtime, plan: Plan, services: readonly PlannedService[]) {
  const unanswered: Record<string, string> = {};
  const waiting: Record<string, string> = {};
  await Promise.all(
    services.map(async (service) => {
      const checks = readyChecksOf(service) ?? [];
      if (checks.length === 0) return;
      const { name, container } = service;
      const server = serverOf(plan, service);
      const found = await probeService({ name, container, server, checks }, runtime);
      for (const { condition } of found.unmet) unanswered[name] = condition;
      if (found.waiting) waiting[name] = found.waiting;
    }),
  );
  return { unanswered, waiting };
}
