import type { MemberProbeResult } from "../health/quorum/rules.js";
import { noLoss, type QuorumRules, refusal, remainingMembers } from "../health/quorum/rules.js";

/** A member's response with its current count. */
export interface ToyResponse extends MemberProbeResult {
  readonly count?: number;
}

/** The toy quorum is available while a majority of members is counting. */
export const toyRules: QuorumRules<ToyResponse> = {
  kind: "toy",
  members: "toys",
  backWhen: "it counts",
  refill: "it restarts at one.",
  serves: ({ name }, { members }) => members[name]?.count !== undefined,
  lossWithout(unreachable, walk) {
    const rest = remainingMembers(walk, unreachable).length;
    return rest * 2 > walk.quorum.members.length ? noLoss : refusal(`${rest} toys would be left`);
  },
  unmetMemberConditions: () => [],
  unmetSyncConditions: () => [],
};
