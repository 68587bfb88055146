import { type ToyResponse, toyRules } from "../../topology/toy/quorum.js";
import type { QuorumProbe } from "../gates/observe-members.js";
import type { NetworkSteps } from "../network-type.js";
import type { Step } from "../step.js";

export const toyProbe: QuorumProbe<ToyResponse> = {
  rules: toyRules,
  silent: {},
  query: async () => ({ count: 1 }),
};

const greet: Step<{ readonly name: string }> = { run: async ({ name }) => ({ greeted: name }) };

/** The toy network's steps. */
export const toySteps: NetworkSteps = {
  steps: { "toy-greet": async () => greet },
};
