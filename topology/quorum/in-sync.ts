import { downMembers, isUp, whyDown } from "./health.js";
import { mayRestart } from "./may-restart.js";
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
 * What keeps the roll from going on past a member: it is not back itself, or another member went down meanwhile, so
 * that one of the members `after` it in the order of the roll could not be spared.
 */
export function cannotGoOn(
  quorum: Quorum,
  name: string,
  health: Health,
  { target, after }: { readonly target: Heights; readonly after: readonly string[] },
): readonly Unmet[] {
  const [next] = after;
  // Creating an absent container takes nothing away. If all members were removed, none can be in sync until the others
  // are back.
  if (next !== undefined && health.members[next]?.container.status === "absent") return [];
  if (next !== undefined && health.rules.provedTogether?.(quorum, health))
    return downMembers(quorum, health).filter(({ member }) => member === name);
  const unmet = notInSync(quorum, name, health, target);
  if (unmet.length > 0) return unmet;
  const permission = mayRestart(quorum, health, after);
  return permission.ok
    ? []
    : [
        { member: name, condition: `is back, but ${permission.refused}; ${permission.remedy}` },
        ...downMembers(quorum, health),
      ];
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
