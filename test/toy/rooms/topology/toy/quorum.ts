import type { Answer } from "../quorum/rules.js";
import { left, noLoss, type QuorumRules, refusal } from "../quorum/rules.js";

/** A member's response with its current count. */
export interface ToyAnswer extends Answer {
  readonly count?: number;
}

/** The toy quorum is available while a majority of members is counting. */
export const toyRules: QuorumRules<ToyAnswer> = {
  kind: "toy",
  members: "toys",
  backWhen: "it counts",
  refill: "it restarts at one.",
  serves: ({ name }, { members }) => members[name]?.count !== undefined,
  lossWithout(away, walk) {
    const rest = left(walk, away).length;
    return rest * 2 > walk.quorum.members.length ? noLoss : refusal(`${rest} toys would be left`);
  },
  notBack: () => [],
  notWhole: () => [],
};
