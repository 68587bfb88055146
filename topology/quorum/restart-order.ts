import { degradedMembers, isBroken, leaderOf, whyDown } from "./health.js";
import type { Health, Quorum } from "./rules.js";

/** A member's place in the order of a restart, with the reason for it. */
export interface Turn {
  readonly member: string;
  readonly reason: string;
}

/**
 * The order in which members are restarted. First those that are not ready: restarting them costs nothing. Then those
 * that serve, in the planned order. Last the leader, so that leadership moves once and not with every restart.
 * @param chosen names of members of the quorum.
 */
export function restartOrder(quorum: Quorum, health: Health, chosen: readonly string[]): readonly Turn[] {
  const members = quorum.members.filter(({ name }) => chosen.includes(name));
  const leader = leaderOf(quorum, health);
  const unready = members.filter((member) => isBroken(quorum, member.name, health));
  const degraded = degradedMembers(quorum, health).filter((name) => chosen.includes(name));
  const ready = members.filter((member) => !unready.includes(member) && !degraded.includes(member.name));
  return [
    ...unready.map((member) => ({
      member: member.name,
      reason: `not ready, so first: ${health.rules.idle?.(quorum, health).get(member.name) ?? whyDown(member, health)}`,
    })),
    ...degraded.map((member) => ({ member, reason: "partly out of sync, so before the healthy ones" })),
    ...ready
      .filter(({ name }) => name !== leader)
      .map(({ name }) => ({ member: name, reason: "serves, in planned order" })),
    ...ready
      .filter(({ name }) => name === leader)
      .map(({ name }) => ({
        member: name,
        reason: `${health.rules.leaderTitle ?? "leader"}, so last`,
      })),
  ];
}
