import { observeOutages } from "../../actions/gates/availability.js";
import { observe, observeBeforeStop } from "../../actions/gates/observe.js";
import { outageText } from "../../topology/availability/evaluate.js";
import { monitoringPhase } from "../../topology/monitoring/roles.js";
import { lossOfStopping } from "../../topology/quorum/may-restart.js";
import { withMembers } from "../../topology/sidecars.js";
import type { Wave } from "../../topology/waves.js";
import { wavesOf } from "../../topology/waves.js";
import { cancelRestarts } from "../backup/backup-records.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates, quorumWithClient, watchedChannels } from "../command-context.js";
import { type OperationRequest, operation } from "../operation.js";
import { selectServices } from "../selection.js";
import { operationsOf } from "../target.js";
import type { ServiceResult } from "./power.js";
import { stopWaves } from "./power.js";

/** Stops the running services that match these patterns. */
export const stopOperation = operation("stop", {
  async observe({ context }: OperationRequest, patterns: readonly string[]) {
    const { plan } = context;
    // A server's exporter reports that its services were stopped on purpose, so `server:` leaves it running.
    const named = selectServices(plan, patterns).filter(
      ({ phase }) => phase !== monitoringPhase || patterns.some((one) => !one.startsWith("server:")),
    );
    const services = withMembers(named, plan.services);
    const { running } = await queryContainerStates(services, context);
    await operationsOf(plan).requireDurableVolumes(running);
    const waves = wavesOf(plan, running);
    return { services, running, waves, losses: await evaluateStopImpact(waves, context) };
  },
  refusals: ({ losses }) => losses.map((message) => ({ message, accept: "outage" })),
  procedure({ services, running, waves, losses }, { stackRef: { stack }, context }) {
    const names = running.map(({ name }) => name);
    const stopped: ServiceResult[] = [];
    const report = { services: names, losses, stopped };
    if (running.length === 0 && !context.plan.backup)
      return { report, intent: [`stack ${stack}: none of the selected services is running`] };
    return {
      report,
      intent: [
        `stack ${stack}: ${running.length > 0 ? `stop ${names.join(", ")}` : "keep the selected services stopped"}`,
        ...operationsOf(context.plan).stopWarnings,
      ],
      audit: { services: names },
      lease: { services: running, others: "same channels" },
      phases: [
        { name: "cancel-restarts", run: () => cancelRestarts(context, services) },
        { name: "stop", run: () => stopWaves(waves, context, (done) => stopped.push(done)) },
      ],
    };
  },
});

/** Evaluates the impact of stopping these services on each quorum. */
async function evaluateStopImpact(waves: readonly Wave[], context: CommandContext): Promise<string[]> {
  const stopping = waves.flatMap(({ services }) => services);
  const losses = await Promise.all(
    context.plan.quorums.map(async (quorum) => {
      const names = quorum.members.map(({ name }) => name);
      const members = names.filter((name) => stopping.some((one) => one.name === name));
      if (members.length === 0 && !stopping.some(({ belongsTo = "" }) => names.includes(belongsTo)))
        return [];
      const requested = quorumWithClient(quorum, context);
      const health = await observeBeforeStop(requested, members, () => observe(requested, context.runtime));
      const sidecarLosses = health.rules.lossWithoutDependants?.(stopping, requested, health) ?? [];
      const lost = new Set([...lossOfStopping(requested, health, members), ...sidecarLosses]);
      return [...lost].map((loss) => `${quorum.name}: ${loss}`);
    }),
  );
  const watched = watchedChannels(stopping, context);
  const names = stopping.map(({ name }) => name);
  // Services without replicas are stopped on request.
  const outages = watched.quorums.length > 0 ? await observeOutages(watched, names, context.runtime) : [];
  return [
    ...losses.flat(),
    ...outages.map((one) => outageText({ ...one, repairFirst: [] }, names.join(", "))),
  ];
}
