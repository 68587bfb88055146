/** The two phases of one server's turn in a patch. */

import { waitUntilRecovered } from "../../actions/gates/in-sync.js";
import { Deadline, failedAttempt, pollUntil } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { wavesOf } from "../../topology/health/waves.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { monitoringPhase } from "../../topology/plan/monitoring/roles.js";
import { cancelRestarts } from "../backup/backup-records.js";
import { type CommandContext, observeContainers, quorumWithClient } from "../command-context.js";
import { startGuards, startWaves, stopWaves } from "../power/power.js";
import type { StackRef } from "../stack/stack-ref.js";
import { holdVolumes, releaseVolumes } from "./docker-prune.js";
import { type ServerImpact, waitUntilSpared } from "./impact.js";
import { type Job, type JobSite, runJob } from "./job.js";

/** A server, and the services that must run there afterwards. */
export interface Turn {
  readonly server: JobSite["server"];
  readonly services: readonly PlannedService[];
  /** Its services that have a container, including those that stay stopped. */
  readonly present: readonly PlannedService[];
  readonly impact: ServerImpact;
}

/** Monitoring keeps running, so that it reports a fault of another server. Docker starts it after a reboot. */
export const withoutMonitoring = (services: readonly PlannedService[]) =>
  services.filter(({ phase }) => phase !== monitoringPhase);

/**
 * Returns the waves of the services that a node calls, such as its contracts, and those of the rest. The former start
 * first and stop last, because a node would accept requests that it cannot serve.
 */
function wavesIn(plan: Plan, services: readonly PlannedService[]) {
  const called = services.filter(({ belongsTo }) => belongsTo !== undefined);
  const rest = services.filter((service) => !called.includes(service));
  return [wavesOf(plan, called), wavesOf(plan, rest)] as const;
}

/** Docker restores its containers before it responds. */
const dockerSeconds = 300;

const again = "run the patch again";

/** Returns the work of a turn. Each part is safe to repeat. */
export function workOf(
  { server, services, present, impact }: Turn,
  stackRef: StackRef,
  context: CommandContext,
) {
  const { plan, connections, runtime, silences } = context;
  const stopping = withoutMonitoring(services);
  const site = { stack: plan.stack, server, connections };
  const discoveries: ((() => Promise<void>) | undefined)[] = [];

  /** Stops the services and runs the jobs. After a job has failed, it starts them again. */
  async function patch(jobs: readonly Job[]): Promise<void> {
    for (const service of stopping) discoveries.push(...((await context.watchDiscovery?.(service)) ?? []));
    await waitUntilSpared(server.name, stopping, impact.outages, context);
    if (jobs.some(({ kind }) => kind === "command")) await holdVolumes(site, withoutMonitoring(present));
    await silences?.addServer(server.name);
    await cancelRestarts(context, stopping);
    await stopWaves(wavesIn(plan, stopping).flat(), context);
    for (const job of jobs) {
      logProgress(`${server.name}: ${job.kind === "reboot" ? "rebooting" : "running the command"}`);
      const { failure, hasRebooted } = await runJob(site, job);
      if (failure !== undefined) {
        const result = await start().then(() => "Its services run again", messageOf);
        throw new Error(`${failure}\n${result}`);
      }
      if (hasRebooted) return logProgress(`${server.name} is back, with a new boot ID`);
    }
  }

  /** Starts the services, and waits until they are in sync. */
  async function start(): Promise<void> {
    await silences?.addServer(server.name);
    const absent = await pollUntil(new Deadline(dockerSeconds), `Docker on ${server.name}`, async () => {
      const { problems, absent: done } = await observeContainers(present, context);
      return problems.size === 0 ? { done } : failedAttempt(problems.get(server.name));
    });
    // Nothing else uses the volumes of a deleted container.
    if (absent.length === 0) await releaseVolumes(site);
    const remaining = services.filter((service) => !absent.includes(service));
    const [called, rest] = wavesIn(plan, remaining);
    // A reboot can bring back older data, as from a snapshot.
    const options = { again, guards: await startGuards(stackRef, context) };
    // A broken contract must not keep the nodes stopped.
    await startWaves(called, context, () => {}, options).finally(() =>
      startWaves(rest, context, () => {}, options),
    );
    if (absent.length > 0)
      throw new Error(
        `${server.name} has lost the containers of ${absent.map(({ name }) => name).join(", ")}. Run npx consortium status, which names the repair`,
      );
    for (const { quorum, members } of rest.flatMap(({ quorums }) => quorums))
      for (const member of members)
        await waitUntilRecovered(
          { quorum: quorumWithClient(quorum, context), member, after: [], again },
          runtime,
        );
    for (const discovered of discoveries) await discovered?.();
    await silences?.endServer();
  }

  return { patch, start };
}
