import { observeStopImpact } from "../../actions/gates/stop-impact.js";
import { outageText } from "../../topology/health/availability/evaluate.js";
import type { Wave } from "../../topology/health/waves.js";
import { wavesOf } from "../../topology/health/waves.js";
import { monitoringPhase } from "../../topology/plan/monitoring/roles.js";
import { withMembers } from "../../topology/plan/sidecars.js";
import { cancelRestarts } from "../backup/backup-records.js";
import type { CommandContext } from "../command-context.js";
import { queryContainerStates } from "../command-context.js";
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

/** Returns what the quorums and the channels would lose. */
async function evaluateStopImpact(
  waves: readonly Wave[],
  { plan, clients, runtime }: CommandContext,
): Promise<string[]> {
  const stopping = waves.flatMap(({ services }) => services);
  const { quorums, outages } = await observeStopImpact(plan, stopping, clients, runtime);
  const names = stopping.map(({ name }) => name).join(", ");
  return [
    ...quorums.flatMap(({ name, losses }) => losses.map((loss) => `${name}: ${loss}`)),
    ...outages.map((one) => outageText({ ...one, repairFirst: [] }, names)),
  ];
}
