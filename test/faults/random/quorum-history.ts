/** A member's container on a host. */
export interface MemberContainer {
  readonly member: string;
  readonly host: string;
}

/** A line of `docker events`. `kill` is a signal sent through Docker's API; a crash shows only as `die`. */
export interface ContainerEvent extends MemberContainer {
  readonly timeMs: number;
  readonly action: string;
}

/** A quorum with the total weight of the members that must run. */
export interface RequiredMembers {
  readonly name: string;
  readonly members: readonly string[];
  /** Weights by member. Default: 1. */
  readonly weights?: Readonly<Record<string, number>>;
  readonly needed: number;
}

const inOrder = (events: readonly ContainerEvent[]) => events.toSorted((a, b) => a.timeMs - b.timeMs);

/**
 * Replays Docker events and returns each stop that made a working quorum unavailable. This check is deliberately
 * independent of the production code.
 * @param before containers that were running before the first event
 */
export function quorumLosses(
  quorumsAt: (timeMs: number) => readonly RequiredMembers[],
  before: readonly MemberContainer[],
  events: readonly ContainerEvent[],
): string[] {
  const running = new Set(before.map(({ member }) => member));
  return inOrder(events).flatMap(({ timeMs, action, member }) => {
    if (action === "start") running.add(member);
    if (action === "start" || !running.delete(member) || action !== "kill") return [];
    return quorumsAt(timeMs).flatMap(({ name, members, weights, needed }) => {
      const weightOf = (one: string) => (members.includes(one) ? (weights?.[one] ?? 1) : 0);
      const left = [...running].reduce((sum, one) => sum + weightOf(one), 0);
      return left < needed && left + weightOf(member) >= needed
        ? `stopping ${member} took down ${name}: ${left} running, ${needed} needed`
        : [];
    });
  });
}

/** Replays Docker events and returns each start of a member that was still running on another host. */
export function duplicateMembers(
  before: readonly MemberContainer[],
  events: readonly ContainerEvent[],
): string[] {
  let running = before;
  return inOrder(events).flatMap(({ action, member, host }) => {
    if (action === "kill") return [];
    running = running.filter((one) => one.member !== member || one.host !== host);
    if (action === "die") return [];
    const other = running.find((one) => one.member === member);
    running = [...running, { member, host }];
    return other ? `${member} started on ${host} while it was running on ${other.host}` : [];
  });
}
