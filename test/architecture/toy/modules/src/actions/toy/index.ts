import { type ToyResponse, toyRules } from "../../topology/toy/quorum.js";
import type { Action } from "../action.js";
import type { QuorumProbe } from "../gates/observe-members.js";
import type { NetworkActions } from "../network-type.js";

export const toyProbe: QuorumProbe<ToyResponse> = {
  rules: toyRules,
  silent: {},
  query: async () => ({ count: 1 }),
};

const greet: Action<{ readonly name: string }> = { run: async ({ name }) => ({ greeted: name }) };

/** The toy network's steps. */
export const toyActions = { actions: { "toy:Greeting": async () => greet } } satisfies NetworkActions;
