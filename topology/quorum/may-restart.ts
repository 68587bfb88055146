import { degradedMembers, downMembers, isUp, whyDown } from "./health.js";
import { type Health, interruption, type Loss, type Quorum, type QuorumRules, type Unmet } from "./rules.js";

/** Whether members may be taken down and brought back one after the other. */
export type Permission =
  | {
      readonly ok: true;
      /** Interruptions that cannot be avoided, because the quorum is too small to spare a member. */
      readonly warnings: readonly string[];
    }
  | { readonly ok: false; readonly refused: string; readonly remedy: string };

/**
 * May these members be replaced or restarted, one at a time, in this order? The walk is simulated: a member that is
 * broken may always go and counts as up afterwards. A member that is up may go only if the rest keeps the quorum
 * meanwhile. A member that could not be seen stays down. A quorum that can never spare a member (one or two ZooKeeper servers, a single broker) may go, with a
 * warning that the service is interrupted.
 */
export function mayRestart(quorum: Quorum, health: Health, order: readonly string[]): Permission {
  const up = upMembers(quorum, health);
  const idle = new Map(idleMembers(quorum, health));
  const degraded = degradedMembers(quorum, health);
  const warnings = new Set<string>();
  for (const name of order) {
    if (up.has(name) && !idle.has(name)) {
      const loss = health.rules.lossWithout([name], { quorum, health, up, idle });
      if (loss.refused !== undefined) {
        const missing = quorum.members.flatMap((one) => {
          const why = idle.get(one.name);
          if (why !== undefined) return [`${one.name} (${why})`];
          if (degraded.includes(one.name)) return [`${one.name} (partly out of sync)`];
          return up.has(one.name) ? [] : [one.name];
        });
        return {
          ok: false,
          refused: `${name} cannot be spared now: ${loss.refused}`,
          remedy:
            missing.length > 0
              ? `bring back first: ${missing.join(", ")}`
              : (loss.remedy ?? "wait until the copies have caught up"),
        };
      }
      for (const warning of loss.warnings) warnings.add(warning);
    }
    // What its restart repairs shows only afterwards, in the check before the next member.
    if (degraded.includes(name)) break;
    // Nobody brings back a member whose server does not answer.
    if (health.members[name]?.container.status === "unknown") continue;
    up.add(name);
    idle.delete(name);
  }
  return { ok: true, warnings: [...warnings] };
}

/**
 * What the quorum loses if these members are stopped and stay away together. Empty when the rest goes on. Members that
 * are down already count as no loss.
 */
export function lossOfStopping(
  quorum: Quorum,
  health: Health,
  stopping: readonly string[],
): readonly string[] {
  const up = upMembers(quorum, health);
  const idle = idleMembers(quorum, health);
  const going = stopping.filter((name) => up.has(name));
  if (going.every((name) => idle.has(name))) return [];
  const { refused, warnings } = health.rules.lossWithout(going, { quorum, health, up, idle });
  return refused === undefined ? warnings : [refused];
}

/**
 * What the quorum loses while this member is away, whether it is up now or not: what the members that are up besides it
 * cannot do.
 */
export function lossWithout(quorum: Quorum, health: Health, name: string): Loss {
  const up = upMembers(quorum, health).add(name);
  return health.rules.lossWithout([name], { quorum, health, up, idle: idleMembers(quorum, health) });
}

/** Whether a member that the quorum cannot spare runs and failed this probe. It may only be slow. */
export function unconfirmedFailure(quorum: Quorum, health: Health, name: string): boolean {
  const member = quorum.members.find((one) => one.name === name);
  const { container, expired } = health.members[name] ?? {};
  if (!member || container?.status !== "running" || expired || isUp(member, health)) return false;
  return lossWithout(quorum, health, name).refused !== undefined;
}

/** Why a member may not stop now. For one that was removed from the quorum, the remaining members must work without it. */
export function obstaclesToStopping(quorum: Quorum, health: Health, name: string): readonly Unmet[] {
  const down = downMembers(quorum, health);
  if (quorum.members.every((member) => member.name !== name)) {
    const { [name]: _removed, ...members } = health.members;
    const { refused, warnings } = lossWithout(quorum, { ...health, members }, name);
    const condition = refused ?? warnings[0];
    if (condition !== undefined) return [{ member: "refused", condition }, ...down];
    return health.rules.obstaclesToRemoval?.(quorum, name, health) ?? [];
  }
  // An unreachable member may be up.
  if (health.members[name]?.container.status === "unknown")
    return [{ member: name, condition: whyDown({ name }, health) }];
  const permission = mayRestart(quorum, health, [name]);
  return permission.ok
    ? []
    : [{ member: "refused", condition: `${permission.refused}; ${permission.remedy}` }, ...down];
}

/** Why even a healthy quorum of this size stops serving while a member is replaced. Undefined if it keeps serving. */
export function unavoidableOutage(quorum: Quorum, rules: QuorumRules): string | undefined {
  const names = quorum.members.map(({ name }) => name);
  const walk = { quorum, health: { rules, members: {} }, up: new Set(names), idle: new Map() };
  return (names.length === 1 ? interruption(1, rules.members) : rules.lossWithout(names.slice(0, 1), walk))
    .warnings[0];
}

function upMembers(quorum: Quorum, health: Health): Set<string> {
  return new Set(quorum.members.filter((member) => isUp(member, health)).map(({ name }) => name));
}

function idleMembers(quorum: Quorum, health: Health): ReadonlyMap<string, string> {
  return health.rules.idle?.(quorum, health) ?? new Map();
}
