import { conditionOf, type Reason } from "../../../runtime/condition.js";
import type { Health, Member, Quorum, Tolerance, UnmetCondition } from "./rules.js";

/** Checks whether a member currently participates in its quorum. */
export function isUp(member: Member, health: Health): boolean {
  const response = health.members[member.name];
  if (response?.container.status !== "running" || isLockedOut(member.name, health)) return false;
  return response.writeFailure === undefined && health.rules.serves(member, health);
}

/** Describes why the network rejects the certificate with which a member runs. Such a member is replaced first. */
export function certificateFault(name: string, { members }: Health): string | undefined {
  const { expired, validFrom, isRevoked } = members[name] ?? {};
  if (expired) return `its certificate expired at ${expired}`;
  if (validFrom) return `its certificate is not valid before ${validFrom}`;
  return isRevoked ? "it runs with a revoked certificate" : undefined;
}

/**
 * Checks whether a member counts as down because its certificate is not valid now. Clients cannot connect to it, but a
 * voter keeps its connections and its vote. If several voters are affected, none can return before the others are
 * replaced, so the quorum cannot be kept.
 */
export function isLockedOut(name: string, health: Health): boolean {
  const invalid = Object.keys(health.members).filter((one) => hasInvalidCertificate(one, health));
  return invalid.includes(name) && (health.rules.refillsExternally === true || invalid.length > 1);
}

/** Checks whether a member's certificate is expired or not yet valid. */
export function hasInvalidCertificate(name: string, { members }: Health): boolean {
  return (members[name]?.expired ?? members[name]?.validFrom) !== undefined;
}

/** Describes each of these members that runs, but whose certificate would keep it from starting again. */
export function unableToRestart(names: readonly string[], health: Health): UnmetCondition[] {
  return names.flatMap((member) => {
    const { container, expired } = health.members[member] ?? {};
    if (container?.status !== "running" || !hasInvalidCertificate(member, health)) return [];
    const remedy = expired ? "run pulumi up, which renews it" : "correct its server's clock";
    return {
      member,
      condition: `${member} would not start again, because ${certificateFault(member, health)}; ${remedy}`,
    };
  });
}

/** Checks whether a member's state is unknown. Gates do not count on such a member, and reports do not call it down. */
export function isUnobserved(member: Member, health: Health): boolean {
  const response = health.members[member.name];
  if (isUp(member, health) || isLockedOut(member.name, health)) return false;
  return !response || response.container.status === "unknown" || response.unprobed === true;
}

/** Checks whether it depends on unobserved members whether a quorum works. Its tolerance counts them as down. */
export function isUnconfirmed(quorum: Quorum, health: Health): boolean {
  const unobserved = quorum.members.filter((member) => isUnobserved(member, health)).length;
  const { failures } = health.rules.tolerance?.(quorum, health) ?? {};
  if (failures === undefined || unobserved === 0) return false;
  return unobserved === quorum.members.length || (failures < 0 && failures + unobserved >= 0);
}

/** Checks whether a member is down or not participating in consensus. Stopping such a member cannot harm the quorum. */
export function isBroken(quorum: Quorum, name: string, health: Health): boolean {
  const up = quorum.members.some((member) => member.name === name && isUp(member, health));
  return !up || (health.rules.idle?.(quorum, health).has(name) ?? false);
}

/** Returns the members that are not broken but participate in only some of their channels or partitions. */
export function degradedMembers(quorum: Quorum, health: Health): string[] {
  return [...new Set(health.rules.degraded?.(quorum, health))].filter(
    (name) => !isBroken(quorum, name, health),
  );
}

/** Returns the leader, if any. */
export function leaderOf(quorum: Quorum, health: Health): string | undefined {
  return health.rules.leader?.(quorum, health);
}

/** Describes why a member is not up. */
export function whyDown(member: Member, health: Health): Reason {
  const response = health.members[member.name];
  if (response === undefined) return "was not probed";
  const { status, exitCode, outOfMemory, obstacle } = response.container;
  if (obstacle) return `its pod is not running: ${obstacle.message}`;
  const memory = outOfMemory ? " (its memory limit was reached)" : "";
  const problem = response.problem === undefined ? "" : ` (${response.problem})`;
  if (status === "absent") return "its container is absent";
  if (status === "unknown") return `its server does not respond${problem}`;
  if (status !== "running")
    return `its container is ${status}${exitCode === undefined ? "" : `, exit code ${exitCode}`}${memory}`;
  const fault = certificateFault(member.name, health);
  if (fault) return fault;
  if (response.writeFailure) return `its disk accepts no writes: ${response.writeFailure}`;
  if (response.replay) return response.replay;
  if (response.unprobed) return `could not be probed${problem}`;
  return health.rules.notReadyReason?.(member, health) ?? `is running but not ready${problem}${memory}`;
}

/** Returns the members that are not up, each with the reason. */
export function downMembers(quorum: Quorum, health: Health): UnmetCondition[] {
  return quorum.members
    .filter((member) => !isUp(member, health))
    .map((member) => ({ member: member.name, ...conditionOf(whyDown(member, health)) }));
}

/** Returns the tolerance of a quorum that works while `needed` members are up. */
export function toleranceAbove(needed: number, quorum: Quorum, health: Health): Tolerance {
  const up = quorum.members.filter((member) => isUp(member, health)).length;
  return { failures: up - needed, reason: `${up} of ${quorum.members.length} are up, and ${needed} must be` };
}

/** Checks whether a member may still run with a revoked key: it has had one, and its container is outdated. */
export function awaitsNewKey({ name, rekeyed, spec }: Member, { members }: Health): boolean {
  return rekeyed === true && spec !== undefined && spec !== members[name]?.container.spec;
}
