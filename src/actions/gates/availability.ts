import { conditionOf } from "../../runtime/condition.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { poll } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import {
  type ChannelObservation,
  faultyServices,
  type Outage,
  outagesOfStopping,
  outageText,
  quorumBatches,
} from "../../topology/health/availability/evaluate.js";
import { isLockedOut, isUp } from "../../topology/health/quorum/health.js";
import type { Channel } from "../../topology/plan/model/channel.js";
import type { Action } from "../action.js";
import type { WatchedQuorum } from "../specs.js";
import { hungContracts } from "./hung-contracts.js";
import { observe, observeWithDisks } from "./observe.js";
import { confirmationMs } from "./observe-members.js";
import { observePaths } from "./observe-paths.js";
import { waitOrExplain } from "./wait-or-explain.js";

/** Channels with the quorums of their nodes. */
export interface WatchedChannels {
  readonly channels: readonly Channel[];
  readonly quorums: readonly WatchedQuorum[];
}

/** Probes the nodes of these channels once. */
export async function observeChannels(
  { quorums }: WatchedChannels,
  runtime: Runtime,
  probe: typeof observe,
): Promise<ChannelObservation> {
  const probes = quorums.map(async (quorum) => ({
    name: quorum.name,
    quorum,
    health: await probe(quorum, runtime),
  }));
  return { quorums: await Promise.all(probes) };
}

const isAvoidable = ({ repairFirst }: Outage) => repairFirst.length > 0;

/**
 * Returns the outages that stopping these services would cause now. A running node that a channel needs counts as down
 * only after it has failed every probe for {@link confirmationMs}.
 */
export async function observeOutages(
  watched: WatchedChannels,
  stopping: readonly string[],
  runtime: Runtime,
): Promise<Outage[]> {
  const isUnconfirmed = (observed: ChannelObservation) => {
    const repaired = stopping.filter((name) =>
      observed.quorums.some(({ health }) => {
        const isRunning = health.members[name]?.container.status === "running";
        return isRunning && !isLockedOut(name, health) && !isUp({ name }, health);
      }),
    );
    return (
      repaired.length > 0 &&
      outagesOfStopping(watched.channels, stopping, { ...observed, repaired }).some(isAvoidable)
    );
  };
  const nodes = watched.quorums.flatMap(({ members }) => members);
  const [observed, paths, faults] = await Promise.all([
    poll(
      { pauseMs: 1000 },
      () => observeChannels(watched, runtime, observeWithDisks),
      (found, elapsedMs) => elapsedMs > confirmationMs || !isUnconfirmed(found),
    ),
    observePaths(watched.channels, nodes, runtime),
    hungContracts(watched.channels, nodes, runtime),
  ]);
  return outagesOfStopping(watched.channels, stopping, { ...observed, ...paths, faults });
}

/** Long enough for a container that the same update creates, and for gossip to reconnect, which takes up to 25 s. */
const repairSeconds = 45;

/**
 * Waits until stopping a service causes no avoidable outage.
 * @returns a warning for each unavoidable one
 * @throws Error with the services to repair
 */
export async function waitUntilDispensable(
  watched: WatchedChannels,
  service: string,
  runtime: Runtime,
): Promise<string[]> {
  let outages: readonly Outage[] = [];
  await waitOrExplain(
    {
      title: `the availability check failed, so ${service} was not stopped`,
      goal: `the channels can tolerate stopping ${service}`,
      again: "run the command again",
      deadlineSeconds: repairSeconds,
      watched: watched.quorums.flatMap(({ members }) => members),
      async probe() {
        outages = await observeOutages(watched, [service], runtime);
        const refused = outages.filter(isAvoidable);
        const faults = new Map(
          refused.flatMap(({ repairFirst }) => repairFirst.map((one) => [one.service, one.reason])),
        );
        const unmet = [
          ...refused.map((one) => ({
            member: "refused",
            condition: outageText(one, service),
            isAdvice: true,
          })),
          ...[...faults].map(([member, reason]) => ({ member, ...conditionOf(reason) })),
        ];
        return { unmet, restarts: {} };
      },
    },
    runtime,
  );
  return outages.map((one) => outageText(one, service));
}

/** The order of an update across quorums. */
export interface ChannelOrder {
  /** Names of quorums. Those of one batch are updated together. */
  readonly batches: readonly (readonly string[])[];
  /** The services that do not work, and therefore wait for nothing. */
  readonly faulty: readonly string[];
}

/** Returns the {@link ChannelOrder}. */
export const channelOrder: Action<WatchedChannels, Record<string, never>, ChannelOrder> = {
  run: (watched) =>
    withRuntime(async (runtime): Promise<ChannelOrder> => {
      const observed = await observeChannels(watched, runtime, observe);
      return {
        batches: quorumBatches(watched.channels, observed),
        faulty: [...faultyServices(watched.channels, observed)],
      };
    }),
};
