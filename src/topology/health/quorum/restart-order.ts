import { textOf } from "../../../runtime/condition.js";
import { awaitsNewKey, certificateFault, degradedMembers, isBroken, leaderOf, whyDown } from "./health.js";
import type { Health, Quorum } from "./rules.js";

/** A member's position in the restart order, with the reason. */
export interface Turn {
  readonly member: string;
  readonly reason: string;
}

/**
 * Returns the restart order: unready members first, because restarting them is harmless; then healthy members in
 * planned order; the leader last, so that leadership changes only once.
 * @param chosen names of quorum members
 */
export function restartOrder(quorum: Quorum, health: Health, chosen: readonly string[]): readonly Turn[] {
  const members = quorum.members.filter(({ name }) => chosen.includes(name));
  const leader = leaderOf(quorum, health);
  const unready = members.filter((member) => isBroken(quorum, member.name, health));
  const degraded = degradedMembers(quorum, health).filter((name) => chosen.includes(name));
  const healthy = members.filter((member) => !unready.includes(member) && !degraded.includes(member.name));
  const rejected = healthy.filter(({ name }) => certificateFault(name, health));
  // The others may already reject its key, so it cannot serve in their place.
  const revoked = healthy.filter(
    (member) => !rejected.includes(member) && health.rules.refillsExternally && awaitsNewKey(member, health),
  );
  const ready = healthy.filter((member) => !rejected.includes(member) && !revoked.includes(member));
  return [
    ...unready.map((member) => ({
      member: member.name,
      reason: `first (not ready): ${textOf(health.rules.idle?.(quorum, health).get(member.name) ?? whyDown(member, health))}`,
    })),
    ...degraded.map((member) => ({ member, reason: "before healthy members (partly out of sync)" })),
    ...rejected.map(({ name }) => ({
      member: name,
      reason: `before healthy members (${certificateFault(name, health)})`,
    })),
    ...revoked.map(({ name }) => ({
      member: name,
      reason: "before healthy members (its key may be revoked)",
    })),
    ...ready
      .filter(({ name }) => name !== leader)
      .map(({ name }) => ({ member: name, reason: "healthy, in planned order" })),
    ...ready
      .filter(({ name }) => name === leader)
      .map(({ name }) => ({
        member: name,
        reason: `last (${health.rules.leaderTitle ?? "leader"})`,
      })),
  ];
}
