import type { BftPlan } from "../../types.js";

/** Formats the BFT timing as one line of a plan. */
export function bftText({ options }: BftPlan): string {
  const { leaderHeartbeatTimeout, leaderHeartbeatCount, requestForwardTimeout, requestComplainTimeout } =
    options;
  return [
    `BFT: a new leader after ${leaderHeartbeatTimeout} ms without a heartbeat or when a transaction waits for ${requestForwardTimeout + requestComplainTimeout} ms`,
    `a heartbeat every ${leaderHeartbeatTimeout / leaderHeartbeatCount} ms`,
  ].join(", ");
}
