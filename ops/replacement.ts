import { isBroken, isUp } from "../topology/quorum/health.js";
import { heightsOf, heightsOfOthers } from "../topology/quorum/heights.js";
import { lossWithout } from "../topology/quorum/may-restart.js";
import type { Health, Quorum } from "../topology/quorum/rules.js";

/** A member that shall begin anew, as it was found. */
export interface FoundMember {
  readonly name: string;
  readonly quorum: Quorum;
  readonly health: Health;
  /** Whether all its volumes hold data. */
  readonly data: "there" | "gone";
  /** The operator has accepted the loss, and the member is not back yet: an earlier run of this verb was interrupted. */
  readonly accepted: boolean;
  /** Whether the operator gives up data that is there. */
  readonly withData: boolean;
  /** Members of its quorum whose data is gone. Default: none. */
  readonly lost?: readonly string[];
  /** Data that its network type knows to be on no other running node. Default: none. */
  readonly unreplicated?: readonly string[];
}

/** What to do, and what that costs. */
export interface Replacement {
  /**
   * `begin`: the member starts with empty volumes. `delete and begin`: they are emptied before. `go on`: it has begun
   * already, and the run that lets it in was interrupted.
   */
  readonly way: "begin" | "delete and begin" | "go on";
  readonly refused: readonly string[];
  readonly warnings: readonly string[];
}

/** Decides how a member begins anew, and whether its quorum can do without it meanwhile. */
export function replacementOf(found: FoundMember): Replacement {
  const { name, quorum, health, data, accepted, withData } = found;
  const { refused, warnings } = lossWithout(quorum, health, name);
  // Where members refill each other, an empty one must not become part of a majority that lacks the data.
  const harmless =
    (health.rules.refillsExternally || survivorsRefill(found)) && isBroken(quorum, name, health);
  // The same update renews the others first, and until they let it in this one has no vote.
  const renewed =
    data === "gone" && health.rules.afterLoss === "let in by the others" && awaitsRenewal(health, name);
  const refusals =
    refused === undefined || harmless || renewed
      ? []
      : [`the others cannot go on without ${name}: ${refused}`];
  if (accepted || (!withData && data === "there" && lackingOf(quorum, health, name).length > 0))
    return { way: "go on", refused: refusals, warnings };
  if (data === "gone") return { way: "begin", refused: refusals, warnings };
  if (withData) {
    const last = [...lastCopies(found), ...(found.unreplicated ?? [])].map(
      (what) => `${name} may hold the last copy of ${what}; another member must have it and be up first`,
    );
    return { way: "delete and begin", refused: refusals.length > 0 ? refusals : last, warnings };
  }
  return {
    way: "go on",
    refused: [
      `${name} has its data. If only its container is gone, pulumi up --refresh makes it again. If the data is damaged, pass --with-data: it is deleted`,
    ],
    warnings: [],
  };
}

/** Whether the members that still have their data are all up, and have all that this one lost. */
function survivorsRefill(found: FoundMember): boolean {
  const { name, quorum, health, lost = [] } = found;
  return (
    lost.includes(name) &&
    lost.length <= (health.rules.maxEmpty?.(quorum.members.length) ?? 0) &&
    quorum.members.every((one) => lost.includes(one.name) || isUp(one, health)) &&
    lastCopies(found).length === 0
  );
}

/** Whether all other members have expired, or are in a crash loop, as they are when they restart after expiry. */
export function awaitsRenewal({ members }: Health, name: string): boolean {
  return Object.entries(members).every(
    ([other, { expired, container }]) => other === name || expired || container.status === "restarting",
  );
}

/** What would be lost with a member's volumes. */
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

/** Ledgers of the others that a member which is up has not joined, or in which it has no vote. */
export function lackingOf(quorum: Quorum, health: Health, name: string): readonly string[] {
  const member = quorum.members.find((one) => one.name === name);
  if (!member || !isUp(member, health)) return [];
  const own = heightsOf(health, name);
  const missing = Object.keys(heightsOfOthers(health, name)).filter((ledger) => !(ledger in own));
  return [...new Set([...missing, ...(health.rules.voteless?.(member, health) ?? [])])].sort();
}
