import { awaitsNewKey, certificateFault, degradedMembers, isBroken } from "./health.js";
import { mayRestart, type RestartVerdict } from "./may-restart.js";
import { restartOrder } from "./restart-order.js";
import type { Health, Member, Quorum } from "./rules.js";

/** The changes of one `pulumi up` to a bootstrapped quorum, by member name. */
export interface Rollout {
  /** Members whose container is created or replaced. */
  readonly changing: readonly string[];
  /** New members. */
  readonly joining: readonly string[];
}

/**
 * Returns the new members that must start after the existing members were updated. Before that update, the existing
 * members cannot resolve the new host names, so the new members could not register.
 */
export function startingLast({ rules }: Health, joining: readonly string[]): readonly string[] {
  return rules.newMembersLast ? joining : [];
}

/**
 * Returns all member names in rollout order, or undefined for the planned order.
 * @param joining the new members
 */
export function rolloutOrder(
  quorum: Quorum,
  health: Health,
  joining: readonly string[],
): string[] | undefined {
  const last = startingLast(health, joining);
  const all = quorum.members.map(({ name }) => name).filter((name) => !last.includes(name));
  const healthy =
    !all.some((name) => isBroken(quorum, name, health) || certificateFault(name, health)) &&
    degradedMembers(quorum, health).length === 0;
  if (healthy && !health.rules.leaderLast && !quorum.members.some((one) => awaitsNewKey(one, health)))
    return undefined;
  return [...restartOrder(quorum, health, all).map(({ member }) => member), ...last];
}

/** Returns the member names in the order of {@link rolloutOrder}. */
export function inRolloutOrder(
  members: readonly Pick<Member, "name">[],
  order: readonly string[] = [],
): string[] {
  return members.map(({ name }) => name).sort((one, other) => order.indexOf(one) - order.indexOf(other));
}

/** Checks whether the quorum stays available throughout a rollout. */
export function mayRollOut(quorum: Quorum, health: Health, rollout: Rollout): RestartVerdict {
  const { changing } = rollout;
  const statusOf = (name: string) => health.members[name]?.container.status;
  // A member that an interrupted run already created no longer counts as joining.
  const joining = rollout.joining.filter((name) => statusOf(name) === "absent");
  const stayDown = quorum.members
    .map(({ name }) => name)
    .filter((name) => isBroken(quorum, name, health))
    .filter((name) => !changing.includes(name) || statusOf(name) === "unknown");
  // A new voter raises the majority before it can participate: 2 of 3 is a majority, 2 of 4 is not.
  if (health.rules.voteless && joining.length > 0 && stayDown.length > 0)
    return {
      ok: false,
      refused: `${joining.join(", ")} cannot join while a member is down`,
      remedy: `restore first, or remove from the stack in a separate update: ${stayDown.join(", ")}`,
    };
  const rolloutNames = inRolloutOrder(quorum.members, rolloutOrder(quorum, health, rollout.joining));
  // A new peer joins its channels only after the rolling update, so it adds no redundancy during that update.
  const notYetServing = health.rules.voteless ? [] : joining;
  const permission = mayRestart(
    quorum,
    health,
    rolloutNames.filter((name) => changing.includes(name) && !notYetServing.includes(name)),
  );
  // A container that an interrupted update deleted must be recreated. The quorum check still guards the other members.
  const missing = changing.some((name) => statusOf(name) === "absent" && !rollout.joining.includes(name));
  if (!permission.ok && missing && joining.length === 0) return { ok: true, warnings: [permission.refused] };
  if (permission.ok || joining.length === 0 || stayDown.length > 0) return permission;
  return {
    ...permission,
    remedy: `use two updates: first add ${joining.join(", ")}, then make the other change`,
  };
}

/** Returns the members whose container is absent or has a different spec, or whose spec is unknown. */
export function changingMembers(
  { members }: { readonly members: readonly { readonly name: string; readonly spec?: string }[] },
  health: Health,
): string[] {
  return members
    .filter(({ name, spec }) => spec === undefined || health.members[name]?.container.spec !== spec)
    .map(({ name }) => name);
}
