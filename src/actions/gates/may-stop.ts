/** The checks that precede the stop of one service, in updates and in commands. */

import type { Runtime } from "../../runtime/runtime.js";
import { outageText } from "../../topology/health/availability/evaluate.js";
import { obstaclesToStopping } from "../../topology/health/quorum/may-restart.js";
import type { WatchedQuorum } from "../specs.js";
import { observeOutages, type WatchedChannels, waitUntilDispensable } from "./availability.js";
import { waitForQuorum } from "./wait-for-quorum.js";

/** The channels that a service serves. */
export interface ServedChannels extends WatchedChannels {
  /** Set if the service must stop at the cost of an outage. */
  readonly isUrgent?: boolean;
}

/** A service that is about to stop. */
export interface Stop {
  readonly service: string;
  /** The quorum that it is a member of, or was removed from. */
  readonly quorum?: WatchedQuorum | undefined;
  /** Members that were removed from the stack file, but must still be probed. */
  readonly removed?: WatchedQuorum["members"];
  readonly channels?: ServedChannels | undefined;
  /** How to continue after a failed quorum check. Default: another update. */
  readonly again?: string;
}

const updateAgain = 'run pulumi up again; see "Quorum check" in docs/recovery/failed-check.md';

/**
 * Waits until the quorum, and then the channels, can do without a service.
 * @returns a warning for each outage that no repair would avoid
 * @throws Error with the reason and the remedy
 */
export async function waitUntilMayStop(
  { service, quorum, removed = [], channels, again = updateAgain }: Stop,
  runtime: Runtime,
): Promise<string[]> {
  if (quorum)
    await waitForQuorum(
      {
        title: `${quorum.name}: the quorum check failed, so ${service} was not stopped`,
        goal: `${quorum.name} can tolerate stopping ${service}`,
        quorum: { ...quorum, members: [...quorum.members, ...removed] },
        stopping: [service],
        evaluate: (health) => obstaclesToStopping(quorum, health, service),
        again,
      },
      runtime,
    );
  if (!channels) return [];
  if (!channels.isUrgent) return waitUntilDispensable(channels, service, runtime);
  const outages = await observeOutages(channels, [service], runtime);
  return outages.map((one) => outageText({ ...one, repairFirst: [] }, service));
}
