import {
  cannotFollow,
  type Definition,
  definitionText,
  difference,
} from "../../../protocols/fabric/definition.js";
import type { SharedDefinition } from "../../../topology/fabric/state/specs.js";

/** Pure functions that decide, from the observed state, what a chaincode action must do. */

/** The reason why an operation is rejected, with a remedy. */
export interface Refusal {
  readonly action: "refuse";
  readonly reason: string;
}

/** The genesis block hashes that are compared before a join: the peer's (if it has a ledger) and the orderers'. */
export interface ObservedMember {
  readonly ledger: string | undefined;
  readonly orderers: string;
}

/** Decides whether a peer must join the channel. Refuses if the peer's ledger belongs to another network. */
export function joinAction({
  ledger,
  orderers,
}: ObservedMember): { readonly action: "join" | "nothing" } | Refusal {
  if (ledger === undefined) return { action: "join" };
  if (ledger === orderers) return { action: "nothing" };
  return {
    action: "refuse",
    reason:
      `the peer's genesis block is ${ledger.slice(0, 16)}…, but the channel's is ${orderers.slice(0, 16)}…: ` +
      "the peer holds data of another network. Give the peer an empty volume, or restore the network that the data belongs to",
  };
}

export interface ObservedChaincode {
  /** The definition that is committed in the channel. */
  readonly committed: Definition | undefined;
  /** The organisation's approval at the desired sequence, with its package. */
  readonly approved: (Definition & { readonly packageId: string }) | undefined;
}

function refusal(desired: Definition, committed: Definition | undefined): Refusal | undefined {
  const reason = cannotFollow(desired, committed);
  return reason === undefined ? undefined : { action: "refuse", reason };
}

/**
 * Decides whether the organisation must approve. Re-approving a committed definition changes only its package.
 * @param shared set if the channel has other owners, whose definition the stack must not simply replace
 */
export function approveAction(
  desired: Definition & { readonly packageId: string },
  { committed, approved }: ObservedChaincode,
  shared?: SharedDefinition,
): { readonly action: "approve" | "nothing" } | Refusal {
  if (shared && committed?.sequence === desired.sequence && committed.content !== desired.content)
    return {
      action: "refuse",
      reason: `the stack file differs in ${difference(committed.content, desired.content)} from the committed definition: ${definitionText(committed)}. Use those settings. To propose others, put them under \`next\``,
    };
  const refused = refusal(desired, committed);
  if (refused) return refused;
  const same = approved?.content === desired.content && approved.packageId === desired.packageId;
  return { action: same ? "nothing" : "approve" };
}

/** Decides whether to commit. `waiting` lists the organisations that have not approved this definition yet. */
export function commitAction(
  desired: Definition,
  committed: Definition | undefined,
  approvals: Readonly<Record<string, boolean>>,
):
  | { readonly action: "commit" | "nothing" }
  | { readonly action: "wait"; readonly waiting: readonly string[] }
  | Refusal {
  const refused = refusal(desired, committed);
  if (refused) return refused;
  if (committed?.sequence === desired.sequence) return { action: "nothing" };
  const waiting = Object.keys(approvals)
    .filter((mspId) => approvals[mspId] !== true)
    .sort();
  return waiting.length > 0 ? { action: "wait", waiting } : { action: "commit" };
}

/**
 * Decides whether a definition can be approved and committed in a channel whose other owners commit definitions too. A
 * conflict that involves the serving definition is left to {@link approveAction}, which refuses it.
 */
export function sharedStage(
  desired: Definition,
  committed: Definition | undefined,
  role: SharedDefinition,
): { readonly action: "proceed" | "nothing" } | { readonly action: "wait"; readonly reason: string } {
  const now = committed?.sequence ?? 0;
  if (role === "current" && now > desired.sequence) return { action: "nothing" };
  if (role === "next" && desired.sequence > now + 1)
    return { action: "wait", reason: `waits until sequence ${desired.sequence - 1} is committed` };
  const differs =
    now > desired.sequence ||
    (role === "next" && now === desired.sequence && desired.content !== committed?.content);
  if (!differs) return { action: "proceed" };
  const fields = difference(committed?.content, desired.content) || "nothing else";
  return {
    action: "wait",
    reason: `other owners committed sequence ${now}, which differs from the stack file in ${fields}. The stack's peers endorse again when the stack file has that definition; see npx consortium chaincode list`,
  };
}

/** What an organisation has approved when a package is released. */
export interface ObservedRelease {
  /** The package to release. */
  readonly packageId: string;
  /** Whether the desired definition is the committed one. */
  readonly isUnchanged: boolean;
  /** The package that the organisation has approved for that definition, if its peer has the approval. */
  readonly approved: string | undefined;
  /** The package of the last release that completed under the committed definition. */
  readonly served: string | undefined;
}

/**
 * Decides an organisation's part in a release. With `register`, its servers must register, and the approval action does
 * the rest. With `switch`, the release also approves and checks the package, and can return to `from`.
 */
export function releaseAction({ packageId, isUnchanged, approved, served }: ObservedRelease) {
  // An interrupted release has approved a package that no check has confirmed.
  const from = isUnchanged && approved ? (served ?? approved) : packageId;
  if (from !== packageId) return { action: "switch", from } as const;
  return { action: approved === packageId ? "nothing" : "register" } as const;
}
