/** A line of `docker events`. `kill` is a signal sent through Docker's API; a crash shows only as `die`. */
export interface ContainerEvent {
  readonly timeMs: number;
  readonly action: string;
  readonly member: string;
}

/** A quorum with the number of members that must run. */
export interface RequiredMembers {
  readonly name: string;
  readonly members: readonly string[];
  readonly needed: number;
}

/**
 * Replays Docker events and returns each stop that made a working quorum unavailable. This check is deliberately
 * independent of the production code.
 * @param before members that were running before the first event
 */
export function quorumLosses(
  quorums: readonly RequiredMembers[],
  before: readonly string[],
  events: readonly ContainerEvent[],
): string[] {
  const running = new Set(before);
  return events
    .toSorted((a, b) => a.timeMs - b.timeMs)
    .flatMap(({ action, member }) => {
      if (action === "start") running.add(member);
      if (action === "start" || !running.delete(member) || action !== "kill") return [];
      return quorums
        .filter(
          ({ members, needed }) =>
            members.includes(member) && members.filter((one) => running.has(one)).length === needed - 1,
        )
        .map(
          ({ name, needed }) =>
            `stopping ${member} left ${needed - 1} members of ${name} running; ${needed} are needed`,
        );
    });
}
