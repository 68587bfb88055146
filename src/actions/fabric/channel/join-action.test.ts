import { expect, test } from "vitest";
import { type MissingOrderer, ordererJoin } from "./channel-orderers.js";

/** Returns the action, or the start of the reason for a rejection. */
function joinDecision(observed: Omit<MissingOrderer, "name">): string {
  const response = ordererJoin({ name: "orderer2", ...observed });
  return response.action === "refuse" ? response.reason.slice(0, 25) : response.action;
}

test.each([
  { title: "a new channel", channel: "new", listed: true, heights: [0, 0], message: "join" },
  {
    title: "an interrupted channel creation",
    channel: "new",
    listed: true,
    heights: [1, 0],
    message: "join",
  },
  { title: "an additional orderer", channel: "existing", listed: false, heights: [7, 7, 0], message: "join" },
  {
    title: "a consenter that lost its ledger",
    channel: "existing",
    listed: true,
    heights: [7, 7, 0],
    message: "orderer2 is a consenter a",
  },
  {
    title: "a consenter that lost a ledger with only the genesis block",
    channel: "existing",
    listed: true,
    heights: [1, 1, 0],
    message: "orderer2 is a consenter a",
  },
  {
    title: "a consenter that lost its ledger, with the channel's step missing from the state",
    channel: "new",
    listed: true,
    heights: [7, 7, 0],
    message: "orderer2 is a consenter a",
  },
  {
    title: "a channel whose orderers all lost their ledgers",
    channel: "existing",
    listed: false,
    heights: [0, 0, 0],
    message: "no orderer has the channe",
  },
] as const)("for $title, the decision is $message", ({ message, channel, listed, heights }) => {
  expect(joinDecision({ channel, listed, heights })).toBe(message);
});
