import { messageOf } from "../hosts/ssh/errors.js";
import { waitUntilUp } from "../steps/gates/in-sync.js";
import { serverOf } from "../steps/gates/member.js";
import { waitUntilServing } from "../steps/gates/single.js";
import { checkStart, prepareStart } from "../steps/networks.js";
import type { PlannedService } from "../topology/model/service.js";
import type { Heights } from "../topology/quorum/rules.js";
import type { Wave } from "../topology/waves.js";
import { requireClaims } from "./kubernetes/claims.js";
import { act, containersNow, runs, type Site, secondsSince, watched } from "./site.js";

/** Prints a progress line. */
export type Say = (line: string) => void;

/** Exit status of a container that was killed after its stop timeout. */
export const killed = 137;

/** The result for a service that was stopped or started. */
export interface Done {
  readonly service: string;
  readonly server: string;
  readonly seconds: number;
  /** Exit code of a stopped service. */
  readonly exitCode?: number;
}

/**
 * Stops the services of each wave in parallel, starting with the last wave. Skips services that are already stopped.
 * @param told called after each service that is stopped.
 * @throws Error when a service cannot be stopped; the remaining waves are not touched.
 */
export async function stopWaves(
  waves: readonly Wave[],
  site: Site,
  say: Say,
  told: (done: Done) => void,
): Promise<void> {
  await requireClaims(
    site.plan,
    waves.flatMap(({ services }) => services),
  );
  for (const wave of [...waves].reverse()) {
    const running = await runningOf(wave.services, site);
    await settled(
      running.map(async (service) => {
        const stopped = await stopOne(service, site);
        told(stopped);
        say(
          `${service.name} on ${service.server} stopped after ${stopped.seconds} s` +
            (stopped.exitCode === killed ? `, killed: it did not exit within ${service.stopSeconds} s` : ""),
        );
      }),
    );
  }
}

async function stopOne(service: PlannedService, site: Site): Promise<Done> {
  const seconds = await act("stop", service, site);
  const stoppedService = await site.reach.to({ ...service, server: serverOf(site.plan, service) });
  const { exitCode } = await stoppedService.state();
  const stopped = { service: service.name, server: service.server, seconds };
  return exitCode === undefined ? stopped : { ...stopped, exitCode };
}

/** How services are started. */
export interface StartOptions {
  /** Heights at hibernation, with which stored data is compared before it is used. Default none. */
  readonly heights?: Readonly<Record<string, Heights>>;
  /** The retry instruction shown after a failure. */
  readonly again: string;
}

/**
 * Starts the services of each wave in parallel, and waits until they are ready before starting the next wave.
 * @param told called after each service that is ready.
 * @throws Error with the log of a service that does not start; the remaining waves are not touched.
 */
export async function startWaves(
  waves: readonly Wave[],
  site: Site,
  say: Say,
  told: (done: Done) => void,
  { heights = {}, again }: StartOptions,
): Promise<void> {
  for (const wave of waves) {
    const running = new Set(await runningOf(wave.services, site));
    const stopped = wave.services.filter((service) => !running.has(service));
    await checkStart(site.plan, stopped, heights);
    await prepareStart(site.plan, stopped, heights);
    const begun = Date.now();
    await settled(
      stopped.map(async (service) => {
        await act("start", service, site);
      }),
    );
    const ready = async (services: readonly PlannedService[], wait: Promise<void>) => {
      await wait;
      const seconds = secondsSince(begun);
      for (const service of services.filter((one) => !running.has(one))) {
        told({ service: service.name, server: service.server, seconds });
        say(`${service.name} on ${service.server} is ready after ${seconds} s`);
      }
    };
    await settled([
      ...wave.quorums.map(({ quorum, members }) =>
        ready(
          wave.services.filter(({ name }) => members.includes(name)),
          waitUntilUp({ quorum: watched(quorum, site), members, again }, site.reach),
        ),
      ),
      ...wave.singles.map((service) =>
        ready([service], waitUntilServing(service, serverOf(site.plan, service), again, site.reach)),
      ),
    ]);
  }
}

/** Returns the services whose containers are running. */
export async function runningOf(services: readonly PlannedService[], site: Site): Promise<PlannedService[]> {
  const states = await containersNow(services, site);
  return services.filter(({ name }) => {
    const state = states.get(name);
    return state !== undefined && runs(state);
  });
}

/** Waits until all promises have settled. @throws Error with every failure */
async function settled(works: readonly Promise<void>[]): Promise<void> {
  const results = await Promise.allSettled(works);
  const failures = results.flatMap((result) =>
    result.status === "rejected" ? [messageOf(result.reason)] : [],
  );
  if (failures.length > 0) throw new Error(failures.join("\n"));
}
