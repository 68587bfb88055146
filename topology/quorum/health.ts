import type { Health, Member, Quorum, Unmet } from "./rules.js";

/** Whether a member takes part in its quorum now. */
export function isUp(member: Member, health: Health): boolean {
  const answer = health.members[member.name];
  return answer?.container.status === "running" && !answer.expired && health.rules.serves(member, health);
}

/** Whether a member is down, or runs without taking part in consensus. Stopping it costs the quorum nothing. */
export function isBroken(quorum: Quorum, name: string, health: Health): boolean {
  const up = quorum.members.some((member) => member.name === name && isUp(member, health));
  return !up || (health.rules.idle?.(quorum, health).has(name) ?? false);
}

/** Members that are not broken, but take part in only some of their channels or partitions. */
export function degradedMembers(quorum: Quorum, health: Health): string[] {
  return [...new Set(health.rules.degraded?.(quorum, health))].filter(
    (name) => !isBroken(quorum, name, health),
  );
}

/** The member that leads, if one does. */
export function leaderOf(quorum: Quorum, health: Health): string | undefined {
  return health.rules.leader?.(quorum, health);
}

/** Why a member is not up, for messages. */
export function whyDown(member: Member, health: Health): string {
  const answer = health.members[member.name];
  if (answer === undefined) return "was not asked";
  const { status, exitCode, outOfMemory, obstacle } = answer.container;
  if (obstacle) return `its pod does not run: ${obstacle.says}`;
  const memory = outOfMemory ? " (its memory limit was reached)" : "";
  const problem = answer.problem === undefined ? "" : ` (${answer.problem})`;
  if (status === "absent") return "its container is absent";
  if (status === "unknown") return `its server does not answer${problem}`;
  if (status !== "running")
    return `its container is ${status}${exitCode === undefined ? "" : `, exit code ${exitCode}`}${memory}`;
  if (answer.expired) return `its certificate expired at ${answer.expired}`;
  return health.rules.trouble?.(member, health) ?? `runs and does not serve yet${problem}${memory}`;
}

/** The members that are not up, each with the reason. */
export function downMembers(quorum: Quorum, health: Health): Unmet[] {
  return quorum.members
    .filter((member) => !isUp(member, health))
    .map((member) => ({ member: member.name, condition: whyDown(member, health) }));
}
