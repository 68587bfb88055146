import { isDeepStrictEqual } from "node:util";
import {
  type ChaincodeCall,
  configOf,
  minimalSigners,
  signerInRole,
} from "../../../protocols/fabric/blocks/index.js";
import { endorsementPolicyAt } from "../../../protocols/fabric/blocks/policy/signers.js";
import { type Definition, desiredDefinition, initRequired } from "../../../protocols/fabric/definition.js";
import { scaled } from "../../../runtime/limits.js";
import { type Attempt, Deadline, pollUntil, sleep } from "../../../runtime/poll.js";
import type { Waiting } from "../../../state/actions.js";
import type { CommitSpec, SharedDefinition } from "../../../topology/fabric/state/specs.js";
import { type Failure, retryableFailures } from "../failures.js";
import { adminAction, OrganizationClient, type RequestFailure } from "../organization-client.js";
import { callOf } from "../peers.js";
import { firstPeers, type Target } from "../targets.js";
import { commitAction, sharedStage } from "./actions.js";
import { commit, commitCall, queryCommitReadiness, queryCommitted } from "./lifecycle.js";

const commitOrWait = adminAction<CommitSpec, Waiting & Record<string, unknown>>(async (client, spec) => {
  const endorsers = firstPeers(spec.organizations);
  const { mspId } = spec.adminContext.organization;
  const own = endorsers.find((one) => one.mspId === mspId);
  if (!own) throw client.error(`no peer of ${mspId} in the channel`);
  if (spec.shared) return commitShared(client, spec, spec.shared, own);
  const committed = await commitOnce(client, spec, own, endorsers);
  await Promise.all(endorsers.map((one) => waitForCommittedSequence(client, spec, one)));
  const initialized = await initializeOnce(client, spec, own, (call) => client.order(endorsers, call));
  return { committed, initialized };
});

/** Commits the definition once all organisations have approved it, then calls `init` if it was never called. */
export const commitChaincode: typeof commitOrWait = {
  run: commitOrWait.run,
  observe: ({ adminContext, channel, chaincode, organizations }, secrets) =>
    OrganizationClient.use({ ...adminContext, deadlineSeconds: 5 }, secrets, async (client) => {
      const own = firstPeers(organizations).find(({ mspId }) => mspId === adminContext.organization.mspId);
      const found = own && (await queryCommitted(client, own, channel, chaincode.name));
      if (!found) return { sequence: "none" };
      const fieldsOf = ({ sequence, content }: Definition): Record<string, unknown> => ({
        sequence,
        ...JSON.parse(content),
      });
      const desired = fieldsOf(desiredDefinition(chaincode));
      return Object.fromEntries(
        Object.entries(fieldsOf(found))
          .filter(([field, value]) => !isDeepStrictEqual(value, desired[field]))
          .map(([field, value]) => [field, typeof value === "string" ? value : JSON.stringify(value)]),
      );
    }),
};

/** How long to try the other owners' peers before the action leaves a transaction to the next update. */
const partnerSeconds = scaled(45);

/** Commits a definition as soon as its approvals satisfy the channel's policy. The peer's gateway collects endorsements. */
async function commitShared(
  client: OrganizationClient,
  spec: CommitSpec,
  role: SharedDefinition,
  own: Target,
) {
  const { channel, genesisHash, chaincode } = spec;
  const desired = desiredDefinition(chaincode);
  const wait = (reason: string) => ({
    waiting: [`${chaincode.name} at sequence ${chaincode.sequence}: ${reason}`],
  });
  const partnerTimeout = new Deadline(partnerSeconds);
  for (let turn = 0; ; turn++) {
    const before = await queryCommitted(client, own, channel, chaincode.name);
    const stage = sharedStage(desired, before, role);
    if (stage.action !== "proceed")
      return stage.action === "wait" ? wait(stage.reason) : { isSuperseded: true };
    const action = commitAction(desired, before, {});
    if (action.action === "refuse") throw client.error(`chaincode ${chaincode.name}`, action.reason);
    if (action.action === "nothing") break;
    const readiness = await queryCommitReadiness(client, own, channel, chaincode);
    if (readiness === "outdated") continue;
    const block = await client.reader({ channel, genesisHash }).configBlock();
    if (!block) throw client.error(`channel ${channel} does not exist`);
    const policy = endorsementPolicyAt(configOf(block).root, "/Channel/Application/LifecycleEndorsement");
    const { approvals, mismatches } = readiness;
    const approved = Object.keys(approvals).filter((mspId) => approvals[mspId]);
    // Each turn prefers other organisations, because one that approved may be down.
    const candidates = approved.map((_, index) =>
      signerInRole(approved[(index + turn) % approved.length] ?? "", "peer"),
    );
    const endorsing = minimalSigners([policy], candidates)?.map(({ mspId }) => mspId);
    const missing = Object.keys(approvals)
      .filter((mspId) => !approvals[mspId])
      .map((mspId) => `${mspId}${mismatchText(mismatches.get(mspId) ?? [])}`);
    const sent = endorsing && (await client.submit(own, commitCall(channel, chaincode), endorsing));
    if (sent && "status" in sent && sent.status === "VALID") continue;
    if (sent && partnerTimeout.left > 0) {
      await sleep(2000);
      continue;
    }
    const reason = sent
      ? `waits for the peers of ${approved.join(", ")} (${"status" in sent ? sent.status : sent.reason})`
      : `waits for the approval of ${missing.join(", ")}`;
    if (role === "next" || !before) return wait(reason);
    // A successful update would go on to delete the servers of the committed definition.
    throw client.error(
      `${chaincode.name} at sequence ${chaincode.sequence} cannot be committed yet: it ${reason}`,
      `restore the definition with sequence ${before.sequence}, and put the new one under \`next\`, which keeps both running`,
    );
  }
  let absent: string | undefined;
  await initializeOnce(client, spec, own, async (call) => {
    const sent = await client.submit(own, call, []);
    if ("status" in sent)
      return sent.status === "VALID" ? undefined : { failure: "conflict", reason: sent.status };
    // The stack's own peer endorses first, so any other failure is that of another owner.
    if (sent.mspId === own.mspId) return sent;
    if (partnerTimeout.left > 0) return { ...sent, failure: "unreachable" };
    absent = sent.reason;
    return undefined;
  });
  return absent === undefined ? {} : wait(`init waits for the other owners' peers (${absent})`);
}

/** Names the fields in which an organisation's approval differs. Without an approval, Fabric names another item. */
function mismatchText(items: readonly string[]): string {
  const names: Readonly<Record<string, string>> = {
    EndorsementInfo: "version or init",
    ValidationInfo: "policy",
    Collections: "collections",
  };
  const fields = items.flatMap((item) => names[item.split(" ")[0] ?? ""] ?? []);
  return fields.length > 0 ? ` (its approval differs in ${fields.join(", ")})` : "";
}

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
    const readiness = isNextSequence(desired, before)
      ? await queryCommitReadiness(client, own, channel, chaincode)
      : { approvals: {} };
    if (readiness === "outdated") return { observed: "this sequence is being committed" };
    const action = commitAction(desired, before, readiness.approvals);
    if (action.action === "nothing") return { done: true };
    if (action.action === "refuse") throw client.error(`chaincode ${chaincode.name}`, action.reason);
    if (action.action === "wait") return { observed: `not approved by ${action.waiting.join(", ")}` };
    sent = true;
    const refused = await commit(client, endorsers, channel, chaincode);
    if (refused && !retryableFailures.includes(refused.failure))
      throw client.error(`committing ${chaincode.name}`, refused.reason);
    return { observed: refused?.reason ?? "the commit is not visible yet" };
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
        : { observed: `sequence ${known?.sequence ?? "none"}` };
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
  const again: readonly Failure[] = ["chaincode-unreachable", "unreachable", "unknown-outcome", "conflict"];
  return again.includes(failure) ? "again" : "failed";
}

/** Calls `init` unless it was already called. Retries until the chaincode is up, and rechecks before each attempt. */
async function initializeOnce(
  client: OrganizationClient,
  { channel, chaincode }: CommitSpec,
  own: Target,
  submit: (call: ChaincodeCall) => Promise<RequestFailure | undefined>,
): Promise<"now" | "before" | "not wanted"> {
  const { name, init } = chaincode;
  if (!init || !initRequired(chaincode)) return "not wanted";
  let called = false;
  await pollUntil(client.deadline, `init of ${name}`, async (): Promise<Attempt<true>> => {
    const observed = await client.query(own, callOf(channel, name, { function: "isInitialized", args: [] }));
    const state = initState("failure" in observed ? observed.failure : undefined);
    if (state === "done") return { done: true };
    if (state === "unknown") return { observed: "reason" in observed ? observed.reason : "no response" };
    const refused = await submit({ ...callOf(channel, name, init), isInit: true });
    if (!refused) {
      called = true;
      return { done: true };
    }
    const next = afterInit(refused.failure);
    if (next === "done") return { done: true };
    if (next === "failed")
      throw client.error(`init of ${name}: ${init.function} ${init.args.join(" ")}`, refused.reason);
    return { observed: refused.reason };
  });
  return called ? "now" : "before";
}
