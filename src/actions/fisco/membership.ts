import { chainKey, curveOf } from "../../protocols/fisco/keys.js";
import { isAir } from "../../protocols/fisco/release.js";
import type { Receipt } from "../../protocols/fisco/rpc.js";
import { type Call, type ChainIdentity, membershipCall } from "../../protocols/fisco/transactions.js";
import { conditionOf, textOf } from "../../runtime/condition.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import { poll } from "../../runtime/poll.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Waiting } from "../../state/actions.js";
import { changeText, type DesiredMember } from "../../topology/fisco/changes/membership.js";
import type { SealerHealth } from "../../topology/fisco/health/quorum/consensus.js";
import { nextChange, simulateChanges } from "../../topology/fisco/health/quorum/next-change.js";
import type { WaitingNode } from "../../topology/fisco/plan/partners/admission.js";
import type { FiscoPlan } from "../../topology/fisco/plan/types.js";
import { isBroken } from "../../topology/health/quorum/health.js";
import type { Action } from "../action.js";
import { observeMembers } from "../gates/observe-members.js";
import { waitForHealth } from "../gates/wait-for-health.js";
import { recordSignature } from "../records/audit.js";
import { createUpLease, requireLease, withLease } from "../records/lease.js";
import type { GateMember, GateQuorum } from "../specs.js";
import { rpcOf, sealerProbe } from "./sealer.js";
import { submit } from "./submit.js";

/** The desired membership of a chain. */
export interface MembershipSpec {
  readonly chain: ChainIdentity;
  readonly quorum: GateQuorum;
  /** Every ID that the stack has ever had, the current ones first. Other nodes of the chain are left unchanged. */
  readonly nodes: readonly DesiredMember[];
  /** Nodes that were removed from the stack file but still have a container. Only hooks pass them. */
  readonly leaving?: readonly GateMember[];
}

/** The key of the admin account, 64 hex digits. A stack that joins another owner's chain has none. */
export interface MembershipSecrets {
  readonly admin?: string;
}

/** The input of `fisco-membership`. */
export interface ReconcileSpec extends MembershipSpec, Pick<FiscoPlan, "caRotation" | "rotatedKeys"> {
  /** The revision of the chain's record. Only the resource passes it; a hook sets `settled` on the nodes instead. */
  readonly revision?: number;
  /** The revision that last changed each node. */
  readonly changed?: Readonly<Record<string, number>>;
  /** The member that is about to be stopped. */
  readonly before?: string;
}

/**
 * `fisco:ConsensusMembership`: sends the transactions that give the changed nodes their desired roles and weights. It also runs
 * before a member is stopped, so that a rolling update has the fault tolerance of the new membership.
 */
export const fiscoMembership: Action<
  ReconcileSpec,
  MembershipSecrets,
  Waiting & { readonly revision?: number | undefined }
> = {
  run: ({ before, revision, changed, ...spec }, secrets, previous) =>
    ConnectionPool.during(async (connections) => {
      const runtime = createRuntime(connections);
      const completed = previous?.revision ?? 0;
      const nodes = spec.nodes
        .map((node) => (changed ? { ...node, settled: (changed[node.name] ?? 0) <= completed } : node))
        // The member may need its update before it can join. A partner's settled nodes count towards its weight.
        .filter(
          ({ name, role, settled, partner }) => partner || (!settled && (name !== before || role === "free")),
        );
      if (nodes.every(({ settled }) => settled)) return { revision };
      const health = await observeChain(spec, runtime);
      // A broken member is replaced first, because the changes may need it.
      if (before !== undefined && isBroken(withLeaving(spec), before, health)) return {};
      const { change, unmet, waiting: found = [] } = nextChange(withLeaving(spec), health, nodes, 0);
      const waiting =
        change || unmet.length > 0
          ? await withLease(createUpLease(spec.quorum), connections, "give back", () =>
              applyMembership({ ...spec, nodes }, secrets, runtime),
            )
          : found;
      if (waiting.length === 0 || before !== undefined) return { revision };
      for (const { name, reason } of waiting)
        logWarning(`waiting for ${name}, which ${textOf(reason)}. A later pulumi up continues`);
      return { revision, waiting: waiting.map(({ name }) => name) };
    }),
};

/** The input of `fisco-simulate`. Its quorum has the deployed nodes, as they were last applied. */
export interface SimulationSpec extends MembershipSpec {
  /** The node whose ledger moves, if any. */
  readonly moving?: string;
  /** The nodes that get a new ID. */
  readonly rekeyed?: readonly string[];
}

/** `fisco-simulate`: lists the changes of membership, and fails if one of them would break the quorum. */
export const fiscoSimulation: Action<
  SimulationSpec,
  Record<string, never>,
  { readonly changes?: readonly string[] | undefined }
> = {
  run: (spec) =>
    ConnectionPool.during(async (connections) => {
      const { quorum, nodes, moving, rekeyed } = spec;
      // Under load, a single probe can miss a node.
      const result = await poll(
        { pauseMs: 1000 },
        async () =>
          simulateChanges(
            quorum,
            await observeChain(spec, createRuntime(connections)),
            nodes,
            moving,
            rekeyed,
          ),
        (simulated, elapsedMs) => simulated?.obstacle === undefined || elapsedMs > 10_000,
      );
      const postponed = (result?.postponed ?? []).map((change) => `${changeText(change)}, if it is ready`);
      if (result?.obstacle === undefined)
        return { changes: result?.changes.map(changeText).concat(postponed) };
      throw new Error(
        `fisco.agencies: the membership cannot change now: ${result.obstacle}. No node was changed.\n` +
          `Inactive nodes: ${result.inactive.join(", ") || "sealers outside this stack"}\n` +
          `Next: restore them, e.g. with npx consortium service start --stack ${quorum.stack}, then run pulumi up again. If that repair needs an update, first revert this change in the stack file, including a new entry of fisco.rotatedKeys.`,
      );
    }, failFast),
};

/** Returns the quorum with the nodes that are being removed. */
export function withLeaving({ quorum, leaving = [] }: MembershipSpec): GateQuorum {
  return { ...quorum, members: [...quorum.members, ...leaving] };
}

/** Probes all nodes once. */
export async function observeChain(spec: MembershipSpec, runtime: Runtime): Promise<SealerHealth> {
  return (await observeMembers(sealerProbe, withLeaving(spec).members, runtime)) as SealerHealth;
}

/** How long an update waits after a change for a partner's node to catch up. A long chain takes hours. */
const partnerSyncMs = 30_000;

/**
 * Applies the changes one at a time. Before each, waits until it keeps the quorum and the node is ready for its role.
 * Requires the lease.
 * @returns the partners' nodes that are not ready for their roles
 * @throws Error with the unmet conditions, or the chain's reason for rejecting a change
 */
export async function applyMembership(
  spec: MembershipSpec,
  secrets: MembershipSecrets,
  runtime: Runtime,
): Promise<readonly WaitingNode[]> {
  const quorum = withLeaving(spec);
  const applied: string[] = [];
  for (let height = 0; ;) {
    let next: ReturnType<typeof nextChange> | undefined;
    const since = Date.now();
    await waitForHealth(
      {
        title: "the chain's membership cannot change",
        goal: "the next membership change is safe",
        quorum,
        evaluate(health) {
          next = nextChange(quorum, health as SealerHealth, spec.nodes, height);
          const syncing = (next.waiting ?? []).filter(
            (one) => one.synchronising && Date.now() - since < partnerSyncMs,
          );
          return [
            ...next.unmet,
            ...syncing.map(({ name, reason }) => ({ member: name, ...conditionOf(reason) })),
          ];
        },
      },
      () => observeChain(spec, runtime),
      runtime,
    );
    const sender = quorum.members.find(({ name }) => name === next?.sender);
    if (!next?.change || !sender) return next?.waiting ?? [];
    const text = changeText(next.change);
    // Never repeat a change: a node that misreports the membership could otherwise obtain any number of signatures.
    if (applied.includes(text)) throw new Error(`"${text}" was committed, but the nodes do not report it`);
    height = await applyChange(spec, secrets, runtime, sender, {
      text,
      subject: `node ID ${next.change.id}`,
      call: membershipCall(spec.chain, next.change),
    });
    applied.push(text);
  }
}

/**
 * Sends one change as the admin account, and logs its `text`. Requires the lease.
 * @returns the number of its block
 * @throws Error unless the change was executed
 */
export async function applyChange(
  { chain, quorum }: Pick<MembershipSpec, "chain" | "quorum">,
  { admin }: MembershipSecrets,
  runtime: Runtime,
  sender: GateMember,
  { text, subject, call }: { readonly text: string; readonly subject?: string; readonly call: Call },
): Promise<number> {
  requireLease();
  const key = admin === undefined ? undefined : chainKey(Buffer.from(admin, "hex"), curveOf(chain));
  const change = `"${text}"${subject ? ` (${subject})` : ""}`;
  if (key) await recordSignature(quorum, { signers: ["admin"], change: text });
  const receipt = await submit(rpcOf(await runtime.to(sender), sender), chain, call, key).catch(
    (error: unknown) => {
      throw new Error(
        `${change} was sent to ${sender.name}: ${messageOf(error)}\nNext: run pulumi up again.`,
      );
    },
  );
  refuseFailure(change, receipt, chain);
  logProgress(`${text} (block ${receipt.block})`);
  return receipt.block;
}

/** Explanations of result codes (FISCO-BCOS bcos-executor, precompiled/common/Common.h). */
const codes: Readonly<Record<string, string>> = {
  "-50000": "the stack's account is not permitted to make this change",
  "-52002": "another account has become the chain's committee",
  "-51101": "the last sealer cannot be removed",
};

/** @throws Error unless the receipt shows that the change was executed */
export function refuseFailure(
  change: string,
  { status, output, events }: Receipt,
  chain: Pick<ChainIdentity, "version" | "permissionControl">,
): void {
  const fail = (reason: string, next = "apply the change in the console, then run pulumi up again") => {
    throw new Error(`${change} was not applied: ${reason}.\nNext: ${next}.`);
  };
  const word = (hex: string) => BigInt.asIntN(256, BigInt(`0x0${hex.replace(/^0x/, "").slice(0, 64)}`));
  if (status !== 0) {
    // A revert reason follows a selector, an offset and a length.
    const reason = Buffer.from(output.replace(/^0x/, ""), "hex").subarray(68).toString().replaceAll("\0", "");
    fail(`the transaction failed with status ${status}${reason === "" ? "" : ` (${reason})`}`);
  }
  // The committee contract reports the result in an event, once the proposal has enough votes.
  const result = chain.permissionControl ? events.at(-1) : output;
  if (result === undefined)
    fail(
      `proposal ${word(output)} needs the votes of other governors`,
      "ask them to run voteProposal in the console, then run pulumi up again",
    );
  const code = word(result ?? "");
  // 2.9 returns the number of changed rows.
  if (isAir(chain) ? code !== 0n : code < 0)
    fail(`${codes[String(code)] ?? "the chain rejected it"} (${code})`);
}
