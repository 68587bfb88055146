import { downMembers, isBroken, isUp, whyDown } from "./health.js";
import { inTurn } from "./rollout.js";
import type { Health, Heights, Quorum, Unmet } from "./rules.js";

/** What keeps a member from being back in its quorum. Empty when it is back. */
export function notInSync(quorum: Quorum, name: string, health: Health, target: Heights): readonly Unmet[] {
  const member = quorum.members.find((one) => one.name === name);
  if (!member) throw new Error(`${name} is no member of the quorum`);
  if (!isUp(member, health)) return [{ member: name, condition: whyDown(member, health) }];
  return health.rules.notBack(quorum, member, health, target);
}

/**
 * What keeps a rolling update from continuing past a member. The quorum check for the next member is not part of this: it
 * runs immediately before that member stops.
 */
export function cannotGoOn(
  quorum: Quorum,
  name: string,
  health: Health,
  { target, after }: { readonly target: Heights; readonly after: readonly string[] },
): readonly Unmet[] {
  const [next] = after;
  if (next === undefined) return notInSync(quorum, name, health, target);
  // With several broken members, none may get in sync until the others are replaced too, and replacing them costs nothing.
  if (["absent", "exited", "restarting"].includes(health.members[next]?.container.status ?? "")) return [];
  // A renewed member rejects those whose certificates have expired, so it may not even serve until they are renewed too.
  const renewing = after.some((other) => health.members[other]?.expired) && isBroken(quorum, next, health);
  if (renewing && health.members[name]?.container.status === "running") return [];
  if (isBroken(quorum, next, health) || health.rules.provedTogether?.(quorum, health))
    return downMembers(quorum, health).filter(({ member }) => member === name);
  return notInSync(quorum, name, health, target);
}

/**
 * The members that `pulumi up` may replace after this one.
 * @param order of the rollout. Default: the planned one
 */
export function plannedAfter({ members }: Quorum, name: string, order?: readonly string[]): string[] {
  const turns = inTurn(members, order);
  return turns.slice(turns.indexOf(name) + 1);
}

/** What keeps a quorum from being whole. It is whole when every member is up and, if members replicate, in sync. */
export function notFormed(quorum: Quorum, health: Health): readonly Unmet[] {
  const down = downMembers(quorum, health);
  return down.length > 0 ? down : health.rules.notWhole(quorum, health);
}
