import { isUp } from "../../quorum/health.js";
import { heightsOf, laggingLedgers } from "../../quorum/heights.js";
import {
  interruption,
  noLoss,
  type Quorum,
  type QuorumRules,
  refusal,
  remainingMembers,
  type UnmetCondition,
} from "../../quorum/rules.js";
import { faultTolerance } from "../fault-tolerance.js";
import { progressWindowSeconds } from "../health/readings.js";
import { consensusOf, type SealerHealth, type SealerResponse } from "./consensus.js";

/**
 * A chain is available while enough sealers agree on a block. A sealer has recovered when it has caught up, is
 * connected to all other running sealers and, if a quorum is running, consensus makes progress.
 */
export const sealerRules: QuorumRules<SealerResponse> = {
  kind: "sealer",
  members: "sealers",
  backWhen: "it has caught up, is connected to the other sealers and consensus progresses",
  refill: "it synchronises the whole chain from the other nodes.",
  // Nodes with empty volumes must be too few to seal a block on their own.
  maxEmpty: (size) => faultTolerance(size).needed - 1,
  // Empty, because the ledger name `group 1` needs no prefix.
  ledger: "",
  serves: ({ name }, { members }) => members[name]?.connected !== undefined,
  idle: (quorum, health) => consensusOf(quorum, health).idle,
  lossWithout(unreachable, walk) {
    const { tolerance, sealing, externalSealers } = consensusOf(walk.quorum, walk.health);
    const { sealers, needed } = tolerance;
    const rest = remainingMembers(walk, unreachable);
    const activeSealers = rest.filter((name) => !walk.idle.has(name)).length + externalSealers;
    if (activeSealers >= needed) return noLoss;
    const others = rest.filter((name) => sealing.has(name)).length;
    if (needed === sealers && others === sealers - 1) return interruption(sealers, sealerRules.members);
    return refusal(
      `${activeSealers} of ${sealers} sealers would be left, but ${needed} must agree on a block`,
    );
  },
  unmetMemberConditions: (quorum, { name }, health, target) => [
    ...laggingLedgers(health, name, heightsOf(health, name), target),
    ...disconnected(quorum, name, health),
    ...stalled(quorum, name, health),
  ],
  unmetSyncConditions: (quorum, health) =>
    quorum.members.flatMap(({ name }) => [
      ...disconnected(quorum, name, health),
      ...stalled(quorum, name, health),
    ]),
  // Only a change of height or view proves that the chain works.
  probeTimeoutMs({ members }, health) {
    const progressObserved = Object.values(health.members).every(
      ({ readings, moving }) => readings === undefined || moving,
    );
    return progressObserved ? 0 : 1000 * progressWindowSeconds(faultTolerance(members.length).mayFail);
  },
  // A chain without fault tolerance stalls until all nodes are back. Nodes may also reconnect only after all of them
  // have been updated, e.g. when their server's address changes.
  verifiedTogether: (quorum, health) => consensusOf(quorum, health).tolerance.mayFail === 0,
};

/** Reports a sealer that is not connected to all other running sealers. */
function disconnected(quorum: Quorum, name: string, health: SealerHealth): UnmetCondition[] {
  const others = sealersUp(quorum, health).filter((other) => other !== name).length;
  const connected = health.members[name]?.connected ?? 0;
  return connected >= others
    ? []
    : [{ member: name, condition: `is connected to ${connected} of ${others} other sealers that are up` }];
}

/** Reports a sealer whose height and view are stalled although a quorum is running. */
function stalled(quorum: Quorum, name: string, health: SealerHealth): UnmetCondition[] {
  const { needed } = consensusOf(quorum, health).tolerance;
  if (sealersUp(quorum, health).length < needed || health.members[name]?.moving) return [];
  return [{ member: name, condition: "does not take part in consensus: height and view are stalled" }];
}

/** Returns the sealers that respond. */
function sealersUp(quorum: Quorum, health: SealerHealth): string[] {
  const { sealing } = consensusOf(quorum, health);
  return quorum.members
    .filter((member) => sealing.has(member.name) && isUp(member, health))
    .map(({ name }) => name);
}
