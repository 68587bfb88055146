import { degradedMembers, isBroken } from "./health.js";
import { mayRestart, type Permission } from "./may-restart.js";
import { restartOrder } from "./restart-order.js";
import type { Health, Member, Quorum } from "./rules.js";

/** What one `pulumi up` does to a formed quorum, by the members' names. */
export interface Rollout {
  /** Members whose container is created or replaced. */
  readonly changing: readonly string[];
  /** Members that the quorum did not have before. */
  readonly joining: readonly string[];
}

/** Names of all members in the order in which they take their turns. Undefined: the planned one. */
export function rolloutOrder(quorum: Quorum, health: Health): string[] | undefined {
  const all = quorum.members.map(({ name }) => name);
  const healthy =
    !all.some((name) => isBroken(quorum, name, health)) && degradedMembers(quorum, health).length === 0;
  if (healthy && !health.rules.leaderLast) return undefined;
  return restartOrder(quorum, health, all).map(({ member }) => member);
}

/** The members' names in the order of {@link rolloutOrder}. */
export function inTurn(members: readonly Pick<Member, "name">[], order: readonly string[] = []): string[] {
  return members.map(({ name }) => name).sort((one, other) => order.indexOf(one) - order.indexOf(other));
}

/** Whether the quorum goes on working through all of a rollout. */
export function mayRollOut(quorum: Quorum, health: Health, rollout: Rollout): Permission {
  const { changing } = rollout;
  const statusOf = (name: string) => health.members[name]?.container.status;
  // One that an interrupted run has made is past this question.
  const joining = rollout.joining.filter((name) => statusOf(name) === "absent");
  const stayDown = quorum.members
    .map(({ name }) => name)
    .filter((name) => isBroken(quorum, name, health))
    .filter((name) => !changing.includes(name) || statusOf(name) === "unknown");
  // A further vote raises the majority before its owner can help: 2 of 3 work, 2 of 4 do not.
  if (health.rules.voteless && joining.length > 0 && stayDown.length > 0)
    return {
      ok: false,
      refused: `${joining.join(", ")} cannot join while a member is down`,
      remedy: `bring back first, or take out of the stack in a run of its own: ${stayDown.join(", ")}`,
    };
  const turns = inTurn(quorum.members, rolloutOrder(quorum, health));
  // A new peer joins its channels only after the rolling update, so it is no spare during it.
  const useless = health.rules.voteless ? [] : joining;
  const permission = mayRestart(
    quorum,
    health,
    turns.filter((name) => changing.includes(name) && !useless.includes(name)),
  );
  // A container that an interrupted update deleted must come back. The quorum check still protects the others.
  const missing = changing.some((name) => statusOf(name) === "absent" && !rollout.joining.includes(name));
  if (!permission.ok && missing && joining.length === 0) return { ok: true, warnings: [permission.refused] };
  if (permission.ok || joining.length === 0 || stayDown.length > 0) return permission;
  return {
    ...permission,
    remedy: `take two runs: first add ${joining.join(", ")}, then make the other change`,
  };
}

/** Members whose container is absent or has another specification, and those whose specification is not given. */
export function changingMembers(
  { members }: { readonly members: readonly { readonly name: string; readonly spec?: string }[] },
  health: Health,
): string[] {
  return members
    .filter(({ name, spec }) => spec === undefined || health.members[name]?.container.spec !== spec)
    .map(({ name }) => name);
}
