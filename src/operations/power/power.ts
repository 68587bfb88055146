import { waitUntilUp } from "../../actions/gates/in-sync.js";
import { serverOf } from "../../actions/gates/member.js";
import { waitUntilServing } from "../../actions/gates/standalone-service.js";
import { checkStart, prepareStart } from "../../actions/networks.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Heights } from "../../topology/health/quorum/rules.js";
import type { Wave } from "../../topology/health/waves.js";
import { wavesOf } from "../../topology/health/waves.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import {
  type CommandContext,
  queryContainerStates,
  quorumWithClient,
  runServiceAction,
  secondsSince,
} from "../command-context.js";
import type { StartGuard } from "../command-hooks.js";
import { commandHooks } from "../networks.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";

/** Exit status of a container that was killed after its stop timeout. */
export const killedExitCode = 137;

/** The result for a service that was stopped or started. */
export interface ServiceResult {
  readonly service: string;
  readonly server: string;
  readonly seconds: number;
  /** Exit code of a stopped service. */
  readonly exitCode?: number;
}

/**
 * Stops the services of each wave in parallel, starting with the last wave. Skips services that are already stopped.
 * @param reported called after each service has stopped.
 * @throws Error when a service cannot be stopped; the remaining waves are not touched.
 */
export async function stopWaves(
  waves: readonly Wave[],
  context: CommandContext,
  reported: (done: ServiceResult) => void = () => {},
): Promise<void> {
  await operationsOf(context.plan).requireDurableVolumes(waves.flatMap(({ services }) => services));
  for (const wave of [...waves].reverse()) {
    const { running } = await queryContainerStates(wave.services, context);
    await awaitAll(
      running.map(async (service) => {
        const stopped = await stopOne(service, context);
        reported(stopped);
        logProgress(
          `${service.name} on ${service.server} stopped after ${stopped.seconds} s` +
            (stopped.exitCode === killedExitCode
              ? ` and was killed, because it did not exit within ${service.stopSeconds} s`
              : ""),
        );
      }),
    );
  }
}

async function stopOne(service: PlannedService, context: CommandContext): Promise<ServiceResult> {
  await context.silences?.add("outage", service);
  const seconds = await runServiceAction("stop", service, context);
  const stoppedService = await context.runtime.to({ ...service, server: serverOf(context.plan, service) });
  const { exitCode } = await stoppedService.state();
  const stopped = { service: service.name, server: service.server, seconds };
  return exitCode === undefined ? stopped : { ...stopped, exitCode };
}

/** Options for starting services. */
export interface StartOptions {
  /** The heights recorded at hibernation. A node's stored ledger is checked against them before it starts. */
  readonly heights?: Readonly<Record<string, Heights>>;
  /** The retry instruction shown after a failure. */
  readonly again: string;
  /** Needed unless this command has stopped the services itself. Default: none. */
  readonly guards?: readonly StartGuard[];
}

/** Returns the guards of all network types. */
export async function startGuards(stackRef: StackRef, context: CommandContext): Promise<StartGuard[]> {
  const guards = await Promise.all(commandHooks.map((hooks) => hooks.members?.guardStart(stackRef, context)));
  return guards.filter((one) => one !== undefined);
}

/**
 * Starts the services of each wave in parallel, and waits until they are ready before starting the next wave.
 * @param reported called after each service has become ready.
 * @throws Error with the log of a service that does not start; the remaining waves are not touched.
 */
export async function startWaves(
  waves: readonly Wave[],
  context: CommandContext,
  reported: (done: ServiceResult) => void,
  { heights = {}, again, guards = [] }: StartOptions,
): Promise<void> {
  for (const wave of waves) {
    const running = new Set((await queryContainerStates(wave.services, context)).running);
    const stopped = wave.services.filter((service) => !running.has(service));
    context.silences?.adopt(stopped);
    await checkStart(context, stopped, heights);
    for (const guard of guards) await guard.before(stopped);
    await prepareStart(context, stopped, heights);
    const begun = Date.now();
    await awaitAll(stopped.map((service) => runServiceAction("start", service, context)));
    const ready = async (services: readonly PlannedService[], wait: Promise<void>) => {
      await wait;
      const seconds = secondsSince(begun);
      for (const service of services.filter((one) => !running.has(one))) {
        await context.silences?.add("maintenance", service);
        reported({ service: service.name, server: service.server, seconds });
        logProgress(`${service.name} on ${service.server} is ready after ${seconds} s`);
      }
    };
    await awaitAll([
      ...wave.quorums.map(({ quorum, members }) =>
        ready(
          wave.services.filter(({ name }) => members.includes(name)),
          waitUntilUp({ quorum: quorumWithClient(quorum, context), members, again }, context.runtime),
        ),
      ),
      ...wave.singles.map((service) =>
        ready([service], waitUntilServing(service, serverOf(context.plan, service), again, context.runtime)),
      ),
    ]);
    await checkStarted(stopped, context, guards);
  }
}

/** @throws Error, after it has stopped these services again, if a guard refuses */
export async function checkStarted(
  started: readonly PlannedService[],
  context: CommandContext,
  guards: readonly StartGuard[],
) {
  for (const guard of guards)
    await guard.after(started).catch(async (error: unknown) => {
      await stopWaves(wavesOf(context.plan, started), context);
      throw error;
    });
}

/** Waits until all promises have settled. @throws Error with every failure */
async function awaitAll(works: readonly Promise<unknown>[]): Promise<void> {
  const results = await Promise.allSettled(works);
  const failures = results.flatMap((result) =>
    result.status === "rejected" ? [messageOf(result.reason)] : [],
  );
  if (failures.length > 0) throw new Error(failures.join("\n"));
}
