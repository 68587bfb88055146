import { downMembers, isBroken, isUp } from "../../topology/health/quorum/health.js";
import { heightsOf, heightsOfOthers } from "../../topology/health/quorum/heights.js";
import { lossWithout } from "../../topology/health/quorum/may-restart.js";
import type { Health, Quorum } from "../../topology/health/quorum/rules.js";
import type { Refusal } from "../operation.js";

/** The observed state of a member that is to be rebuilt. */
export interface FoundMember {
  readonly name: string;
  readonly quorum: Quorum;
  readonly health: Health;
  /** Whether all its volumes hold data. */
  readonly data: "there" | "gone";
  /** Whether an interrupted earlier run already accepted the loss. */
  readonly accepted: boolean;
  /** Whether existing data may be deleted. */
  readonly withData: boolean;
  /** Members of its quorum whose data is missing. Default: none. */
  readonly lost?: readonly string[];
  /** Members that an unfinished update is adding. Default: none. */
  readonly joining?: readonly string[];
}

/** The rebuild decision, with its refusals and warnings. */
export interface RebuildDecision {
  /**
   * `begin`: start with empty volumes. `delete and begin`: delete the volumes first. `continue`: resume an interrupted
   * rebuild.
   */
  readonly strategy: "begin" | "delete and begin" | "continue";
  readonly refused: readonly string[];
  readonly warnings: readonly string[];
  /** Set if it is refused because there is nothing to rebuild. */
  readonly isIntact?: true;
}

/** Decides how to rebuild a member, and whether its quorum can operate without it in the meantime. */
export function decideRebuild(planned: FoundMember): RebuildDecision {
  const found = withoutPendingMembers(planned);
  const { name, quorum, health, data, accepted, withData } = found;
  const { refused, warnings } = lossWithout(quorum, health, name);
  // A broken member can be rebuilt without a quorum only if its data can come from outside or from the survivors.
  const harmless =
    (health.rules.refillsExternally || survivorsRefill(found)) && isBroken(quorum, name, health);
  // If the other members' certificates have expired, the update renews them first. They then add this member back.
  const renewed = data === "gone" && health.rules.afterLoss === "rejoin" && awaitsRenewal(health, name);
  const down = quorum.members
    .map((one) => one.name)
    .filter((other) => other !== name && !found.lost?.includes(other) && isBroken(quorum, other, health));
  const remedy =
    down.length > 0 ? `restore first: ${down.join(", ")}` : "for the next step, run npx consortium status";
  const refusals =
    refused === undefined || harmless || renewed
      ? []
      : [`the quorum cannot operate without ${name}: ${refused}; ${remedy}`];
  if (accepted || (!withData && data === "there" && missingLedgers(quorum, health, name).length > 0))
    return { strategy: "continue", refused: refusals, warnings };
  if (data === "gone") return { strategy: "begin", refused: refusals, warnings };
  if (withData) {
    const last = lastCopies(found).map(
      (what) =>
        `${name} may hold the last copy of ${what}; first make sure that another running member has this data`,
    );
    return { strategy: "delete and begin", refused: refusals.length > 0 ? refusals : last, warnings };
  }
  return {
    strategy: "continue",
    refused: [
      `${name} still has its data. If only its container is missing, pulumi up --refresh recreates it. If the data is corrupt, repeat this command for ${name} alone with --with-data, which deletes it`,
    ],
    isIntact: true,
    warnings: [],
  };
}

/** Omits the joining members that are not up. They have no vote yet, so they must not count as down. */
function withoutPendingMembers(found: FoundMember): FoundMember {
  const { name, quorum, health, joining = [] } = found;
  const members = quorum.members.filter(
    (one) => one.name === name || !joining.includes(one.name) || isUp(one, health),
  );
  return { ...found, quorum: { ...quorum, members } };
}

/** Refuses a rebuild whose update would wait for a joining member that was created, but does not start. */
export function failedAdditions(joining: readonly string[], quorum: Quorum, health: Health): Refusal[] {
  return downMembers(quorum, health)
    .filter(({ member }) => joining.includes(member) && health.members[member]?.container.status !== "absent")
    .map(({ member, condition }) => ({
      message: `the rebuild would wait for the new member ${member}, which is down (${condition}). First correct or remove it in the stack file (docs/guides/changes.md#roll-back-a-failed-update)`,
      accept: "pending-changes",
    }));
}

/** Checks that all members with data are up and have everything that this member lost. */
function survivorsRefill(found: FoundMember): boolean {
  const { name, quorum, health, lost = [] } = found;
  return (
    lost.includes(name) &&
    lost.length <= (health.rules.maxEmpty?.(quorum.members.length) ?? 0) &&
    quorum.members.every((one) => lost.includes(one.name) || isUp(one, health)) &&
    lastCopies(found).length === 0
  );
}

/** Checks whether all other members have expired certificates or are in the crash loop that follows expiry. */
export function awaitsRenewal({ members }: Health, name: string): boolean {
  return Object.entries(members).every(
    ([other, { expired, container }]) => other === name || expired || container.status === "restarting",
  );
}

/** Returns the data that would be lost with a member's volumes. */
function lastCopies({ name, quorum, health }: FoundMember): readonly string[] {
  const member = quorum.members.find((one) => one.name === name);
  if (!member || health.rules.refillsExternally) return [];
  if (!quorum.members.some((one) => one !== member && isUp(one, health))) return ["its data"];
  const others = heightsOfOthers(health, name);
  // Under load a member may be read one block later than the others.
  const ahead = Object.entries(heightsOf(health, name)).filter(
    ([ledger, height]) => height > (others[ledger] ?? -1) + 1,
  );
  return [
    ...ahead.map(([ledger]) => `blocks of ${health.rules.ledger ?? ""}${ledger}`),
    ...(health.rules.unreplicated?.(quorum, member, health) ?? []),
  ];
}

/** Returns the quorum's ledgers that a running member has not joined or in which it has no vote. */
export function missingLedgers(quorum: Quorum, health: Health, name: string): readonly string[] {
  const member = quorum.members.find((one) => one.name === name);
  if (!member || !isUp(member, health)) return [];
  const own = heightsOf(health, name);
  const missing = Object.keys(heightsOfOthers(health, name)).filter((ledger) => !(ledger in own));
  return [...new Set([...missing, ...(health.rules.voteless?.(member, health) ?? [])])].sort();
}
