import { conditionOf } from "../../../runtime/condition.js";
import { downMembers, isBroken, isUp, whyDown } from "./health.js";
import { inRolloutOrder } from "./rollout.js";
import type { Health, Heights, Quorum, UnmetCondition } from "./rules.js";

/** Returns the conditions that a member must still meet to be in sync. Empty if the member is in sync. */
export function notInSync(
  quorum: Quorum,
  name: string,
  health: Health,
  target: Heights,
): readonly UnmetCondition[] {
  const member = quorum.members.find((one) => one.name === name);
  if (!member) throw new Error(`${name} is not a member of the quorum`);
  if (!isUp(member, health)) return [{ member: name, ...conditionOf(whyDown(member, health)) }];
  return health.rules.unmetMemberConditions(quorum, member, health, target);
}

/**
 * Returns the unmet conditions that prevent the rollout from continuing after this member is updated. The quorum check
 * for the next member is not included, because it runs immediately before that member stops.
 */
export function rolloutBlockers(
  quorum: Quorum,
  name: string,
  health: Health,
  { target, after }: { readonly target: Heights; readonly after: readonly string[] },
): readonly UnmetCondition[] {
  const [next] = after;
  if (next === undefined) return notInSync(quorum, name, health, target);
  // Do not wait if the next member is already down. This member might not sync until that one is replaced, and
  // replacing a broken member does not reduce availability.
  if (["absent", "exited", "restarting"].includes(health.members[next]?.container.status ?? "")) return [];
  // A renewed member rejects members with expired certificates, so it may not be ready until those are renewed too.
  const renewing = after.some((other) => health.members[other]?.expired) && isBroken(quorum, next, health);
  if (renewing && health.members[name]?.container.status === "running") return [];
  if (isBroken(quorum, next, health) || health.rules.verifiedTogether?.(quorum, health))
    return downMembers(quorum, health).filter(({ member }) => member === name);
  return notInSync(quorum, name, health, target);
}

/**
 * Returns the members that `pulumi up` may replace after this one.
 * @param order the rollout order. Default: the planned order
 */
export function plannedAfter({ members }: Quorum, name: string, order?: readonly string[]): string[] {
  const rolloutNames = inRolloutOrder(members, order);
  return rolloutNames.slice(rolloutNames.indexOf(name) + 1);
}

/** Returns the conditions that a quorum must still meet: all members must be up, and replicated data in sync. */
export function unmetQuorumConditions(quorum: Quorum, health: Health): readonly UnmetCondition[] {
  const down = downMembers(quorum, health);
  return down.length > 0 ? down : health.rules.unmetSyncConditions(quorum, health);
}
