import { type Attempt, pollUntil } from "../../runtime/poll.js";
import { initRequired } from "../../topology/fabric/definition.js";
import { callOf } from "./calls.js";
import type { Failure } from "./failures.js";
import type { OrganizationClient } from "./organization-client.js";
import type { CommitSpec } from "./specs.js";
import type { Target } from "./targets.js";

/**
 * Derives the state of `init` from a query's failure. Fabric checks that `init` was called before it forwards any
 * other call, so every response except Fabric's own rejection proves that it was.
 */
export function initState(failure: Failure | undefined): "needed" | "done" | "unknown" {
  if (failure === "not-initialized") return "needed";
  const unknown: readonly (Failure | undefined)[] = ["unreachable", "no-channel", "no-definition"];
  return unknown.includes(failure) ? "unknown" : "done";
}

/** Classifies a failed `init`: already called, retryable, or invalid. */
export function afterInit(failure: Failure): "done" | "again" | "failed" {
  if (failure === "initialized") return "done";
  const again: readonly Failure[] = ["chaincode-away", "unreachable", "unknown-outcome", "conflict"];
  return again.includes(failure) ? "again" : "failed";
}

/** Calls `init` if Fabric reports that it was never called. Waits for the chaincode, and queries before each try. */
export async function initializeOnce(
  client: OrganizationClient,
  { channel, chaincode }: CommitSpec,
  own: Target,
  endorsers: readonly Target[],
): Promise<"now" | "before" | "not wanted"> {
  const { name, init } = chaincode;
  if (!init || !initRequired(chaincode)) return "not wanted";
  let called = false;
  await pollUntil(client.deadline, `init of ${name}`, async (): Promise<Attempt<true>> => {
    const observed = await client.query(own, callOf(channel, name, { function: "isInitialized", args: [] }));
    const state = initState("failure" in observed ? observed.failure : undefined);
    if (state === "done") return { done: true };
    if (state === "unknown") return { instead: "reason" in observed ? observed.reason : "no response" };
    const refused = await client.order(endorsers, { ...callOf(channel, name, init), isInit: true });
    if (!refused) {
      called = true;
      return { done: true };
    }
    const next = afterInit(refused.failure);
    if (next === "done") return { done: true };
    if (next === "failed")
      throw client.error(`init of ${name}: ${init.function} ${init.args.join(" ")}`, refused.reason);
    return { instead: refused.reason };
  });
  return called ? "now" : "before";
}
