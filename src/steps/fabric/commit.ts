import { type Attempt, pollUntil } from "../../runtime/poll.js";
import { type Definition, desiredDefinition, initRequired } from "../../topology/fabric/definition.js";
import { commitAction } from "./actions.js";
import { type Failure, retryableFailures } from "./failures.js";
import { commit, queryCommitReadiness, queryCommitted } from "./lifecycle.js";
import { adminStep, type OrganizationClient } from "./organization-client.js";
import { callOf } from "./peers.js";
import type { CommitSpec } from "./specs.js";
import { firstPeers, type Target } from "./targets.js";

/** Commits the definition once all organisations have approved it, then calls `init` if it was never called. */
export const commitChaincode = adminStep(async (client, spec: CommitSpec) => {
  const endorsers = firstPeers(spec.organizations);
  const { mspId } = spec.place.organization;
  const own = endorsers.find((one) => one.mspId === mspId);
  if (!own) throw client.error(`no peer of ${mspId} in the channel`);
  const committed = await commitOnce(client, spec, own, endorsers);
  await Promise.all(endorsers.map((one) => waitForCommittedSequence(client, spec, one)));
  const initialized = await initializeOnce(client, spec, own, endorsers);
  return { committed, initialized };
});

async function commitOnce(
  client: OrganizationClient,
  { channel, chaincode }: CommitSpec,
  own: Target,
  endorsers: readonly Target[],
): Promise<"now" | "before"> {
  const desired = desiredDefinition(chaincode);
  let sent = false;
  await pollUntil(client.deadline, `the commit of ${chaincode.name}`, async (): Promise<Attempt<true>> => {
    const before = await queryCommitted(client, own, channel, chaincode.name);
    const approvals = isNextSequence(desired, before)
      ? await queryCommitReadiness(client, own, channel, chaincode)
      : {};
    if (approvals === "outdated") return { instead: "this sequence is being committed" };
    const action = commitAction(desired, before, approvals);
    if (action.action === "nothing") return { done: true };
    if (action.action === "refuse") throw client.error(`chaincode ${chaincode.name}`, action.reason);
    if (action.action === "wait") return { instead: `not approved by ${action.waiting.join(", ")}` };
    sent = true;
    const refused = await commit(client, endorsers, channel, chaincode);
    if (refused && !retryableFailures.includes(refused.failure))
      throw client.error(`committing ${chaincode.name}`, refused.reason);
    return { instead: refused?.reason ?? "the commit is not visible yet" };
  });
  return sent ? "now" : "before";
}

/** Checks whether approvals can be queried: Fabric rejects the query for a committed sequence. */
function isNextSequence(desired: Definition, committed: Definition | undefined): boolean {
  return desired.sequence === (committed?.sequence ?? 0) + 1;
}

/** Waits until a peer reports the committed sequence. */
async function waitForCommittedSequence(
  client: OrganizationClient,
  { channel, chaincode: { name, sequence } }: CommitSpec,
  target: Target,
): Promise<void> {
  await pollUntil(
    client.deadline,
    `${target.node.name} to report ${name} at sequence ${sequence}`,
    async () => {
      const known = await queryCommitted(client, target, channel, name);
      return known && known.sequence >= sequence
        ? { done: true }
        : { instead: `sequence ${known?.sequence ?? "none"}` };
    },
  );
}

/**
 * Determines from a query's failure whether `init` has been called. Until then, Fabric rejects every other call as
 * not initialised, so any response from the chaincode itself proves that `init` was called.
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

/** Calls `init` unless it was already called. Retries until the chaincode is up, and rechecks before each attempt. */
async function initializeOnce(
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
