import { type Condition, conditionOf, joinConditions, type Reason } from "../../../runtime/condition.js";
import type { PlannedQuorum } from "../../plan/model/quorum.js";
import {
  certificateFault,
  degradedMembers,
  downMembers,
  hasInvalidCertificate,
  isBroken,
  isLockedOut,
  isUp,
  whyDown,
} from "./health.js";
import {
  type Health,
  interruption,
  type Loss,
  type Quorum,
  type QuorumRules,
  type UnmetCondition,
} from "./rules.js";

/** The verdict on restarting members one at a time. */
export type RestartVerdict =
  | {
      readonly ok: true;
      /** Unavoidable interruptions, because the quorum is too small to tolerate a member being down. */
      readonly warnings: readonly string[];
    }
  | {
      readonly ok: false;
      readonly refused: string;
      readonly remedy: string;
      readonly parts?: Condition["parts"];
    };

/**
 * Simulates restarting these members one at a time, in order. A broken member may always restart and counts as up
 * afterwards. A healthy member may restart only if the rest keep the quorum. An unreachable member stays down. A quorum
 * without fault tolerance (one or two ZooKeeper servers, a single broker) may restart, with an outage warning.
 */
export function mayRestart(quorum: Quorum, health: Health, order: readonly string[]): RestartVerdict {
  const up = upMembers(quorum, health, []);
  const idle = new Map(idleMembers(quorum, health));
  const degraded = degradedMembers(quorum, health);
  const warnings = new Set<string>();
  for (const name of order) {
    if (upMembers(quorum, health, [name]).has(name)) up.add(name);
    if (up.has(name) && !idle.has(name)) {
      const loss = health.rules.lossWithout([name], { quorum, health, up, idle });
      if (loss.refused !== undefined) {
        const missing = quorum.members.flatMap((one): Reason[] => {
          const why = idle.get(one.name);
          if (why !== undefined) return [conditionOf(`${one.name} (`, why, ")")];
          if (degraded.includes(one.name)) return [`${one.name} (partly out of sync)`];
          if (!up.has(one.name)) return [one.name];
          return isUp(one, health) && health.rules.voteless?.(one, health).length
            ? [`${one.name} (has no vote; see npx consortium status)`]
            : [];
        });
        const { condition: remedy, parts } =
          missing.length > 0
            ? conditionOf("restore first: ", joinConditions(missing, ", "))
            : conditionOf(loss.remedy ?? "wait until the replicas have caught up");
        return { ok: false, refused: `${name} cannot be stopped now: ${loss.refused}`, remedy, parts };
      }
      for (const warning of loss.warnings) warnings.add(warning);
    }
    // The simulation cannot predict whether a degraded member recovers, or what a rejected one will serve. The next
    // member's quorum check decides that.
    if (degraded.includes(name) || certificateFault(name, health)) break;
    // A member on an unreachable server does not recover.
    if (health.members[name]?.container.status === "unknown") continue;
    up.add(name);
    idle.delete(name);
  }
  return { ok: true, warnings: [...warnings] };
}

/**
 * Returns the impact of stopping these members simultaneously. Empty if the quorum keeps working. Members that are
 * already down have no impact.
 */
export function lossOfStopping(
  quorum: Quorum,
  health: Health,
  stopping: readonly string[],
): readonly string[] {
  const up = upMembers(quorum, health, stopping);
  const idle = idleMembers(quorum, health);
  const stoppingLive = stopping.filter((name) => up.has(name));
  if (stoppingLive.every((name) => idle.has(name))) return [];
  const { refused, warnings } = health.rules.lossWithout(stoppingLive, { quorum, health, up, idle });
  return refused === undefined ? warnings : [refused];
}

/**
 * Checks whether no repair would let the quorum do without these members. The members of other owners are not
 * observed, so in a shared quorum only its size can prove that.
 */
export function isLossUnavoidable(quorum: Quorum, health: Health, stopping: readonly string[]): boolean {
  const degraded = degradedMembers(quorum, health);
  const isFaulty = (name: string) => isBroken(quorum, name, health) || degraded.includes(name);
  if (quorum.members.some(({ name }) => !stopping.includes(name) && isFaulty(name))) return false;
  const verdict = mayRestart(quorum, health, stopping);
  return verdict.ok && (!quorum.shared || verdict.warnings.length > 0);
}

/** Returns the impact of this member being down, regardless of its current state. */
export function lossWithout(quorum: Quorum, health: Health, name: string): Loss {
  const up = upMembers(quorum, health, [name]).add(name);
  return health.rules.lossWithout([name], { quorum, health, up, idle: idleMembers(quorum, health) });
}

/** Checks whether a member that the quorum needs is running but failed this probe. The member might only be slow. */
export function unconfirmedFailure(quorum: Quorum, health: Health, name: string): boolean {
  const member = quorum.members.find((one) => one.name === name);
  const isRunning = health.members[name]?.container.status === "running";
  if (!member || !isRunning || isLockedOut(name, health) || isUp(member, health)) return false;
  return lossWithout(quorum, health, name).refused !== undefined;
}

/** Returns the reasons why a member may not stop now. A removed member may stop only if the rest work without it. */
export function obstaclesToStopping(quorum: Quorum, health: Health, name: string): readonly UnmetCondition[] {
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
    return [{ member: name, ...conditionOf(whyDown({ name }, health)) }];
  const permission = mayRestart(quorum, health, [name]);
  if (permission.ok) return [];
  const { refused, remedy, parts } = permission;
  return [{ member: "refused", ...conditionOf(`${refused}; `, { condition: remedy, parts }) }, ...down];
}

/** Returns an outage warning if a quorum of this size cannot stay available while one member is replaced. */
export function unavoidableOutage(quorum: Quorum, rules: QuorumRules): string | undefined {
  // The size of a shared quorum is known only to its running members.
  if (quorum.shared) return undefined;
  const names = quorum.members.map(({ name }) => name);
  const simulation = { quorum, health: { rules, members: {} }, up: new Set(names), idle: new Map() };
  return (
    names.length === 1 ? interruption(1, rules.members) : rules.lossWithout(names.slice(0, 1), simulation)
  ).warnings[0];
}

/** Returns how many members of a healthy quorum may be down at once. Undefined if other owners have members too. */
export function faultTolerance(quorum: PlannedQuorum, rules: QuorumRules): number | undefined {
  if (quorum.shared || quorum.mayFail !== undefined) return quorum.mayFail;
  const names = quorum.members.map(({ name }) => name);
  const simulation = { quorum, health: { rules, members: {} }, up: new Set(names), idle: new Map() };
  const first = names.findIndex((_, index) => {
    const { refused, warnings } = rules.lossWithout(names.slice(0, index + 1), simulation);
    return refused !== undefined || warnings.length > 0;
  });
  return first < 0 ? names.length - 1 : first;
}

/**
 * Returns the members that count while these stop. A voter whose certificate is not valid loses its vote with its
 * connections, so the quorum may need it, but no other member may stop in reliance on it.
 */
function upMembers(quorum: Quorum, health: Health, stopping: readonly string[]): Set<string> {
  const up = quorum.members.filter((member) => isUp(member, health)).map(({ name }) => name);
  return new Set(up.filter((name) => stopping.includes(name) || !hasInvalidCertificate(name, health)));
}

function idleMembers(quorum: Quorum, health: Health): ReadonlyMap<string, Reason> {
  return health.rules.idle?.(quorum, health) ?? new Map();
}
