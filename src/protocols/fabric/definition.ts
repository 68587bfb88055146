import type { CollectionSettings } from "../../config/fabric/schema.js";
import { commandLine } from "../../runtime/ssh/quote.js";
import { parseSignaturePolicy, type SignatureTree } from "./blocks/policy/policy-text.js";
import { formatPolicy } from "./blocks/policy/satisfied.js";

/** A chaincode definition as the stack file states it, possibly without a sequence. */
export interface WrittenDefinition {
  readonly name: string;
  readonly version: string;
  /** Absent if it is derived from the definition that is committed on the channel. */
  readonly sequence?: number;
  readonly policy: string;
  readonly init?: { readonly function: string; readonly args: readonly string[] };
  readonly collections: readonly CollectionSettings[];
}

/** The fields of a chaincode that are committed to a channel. */
export type DefinedChaincode = WrittenDefinition & { readonly sequence: number };

/** The parts of a chaincode definition that are compared with the committed definition. */
export interface Definition {
  readonly sequence: number;
  /** Version, policy, collections and `initRequired`, in normal form. */
  readonly content: string;
}

/** A policy in normal form: the required signatures, or the path of a channel policy. */
export type NormalPolicy = SignatureTree | { readonly channel: string };

/** The policy of a definition that specifies none. */
export const defaultPolicy = "/Channel/Application/Endorsement";

/**
 * Returns whether Fabric enforces `init`. This applies only to the first definition, because a later `init` could
 * overwrite the data.
 */
export function initRequired(chaincode: Pick<DefinedChaincode, "init" | "sequence">): boolean {
  return chaincode.init !== undefined && chaincode.sequence === 1;
}

/** Returns the command that calls the `init` of a committed chaincode. */
export function initCommand(
  channel: string,
  name: string,
  init: NonNullable<DefinedChaincode["init"]>,
): string {
  const call = commandLine([name, init.function, ...init.args]);
  return `npx consortium chaincode invoke --channel ${channel} --org ORGANIZATION -- ${call}`;
}

/** Returns the desired definition in normal form. @throws Error if a policy is invalid */
export function desiredDefinition(chaincode: DefinedChaincode): Definition {
  return {
    sequence: chaincode.sequence,
    content: JSON.stringify({
      version: chaincode.version,
      initRequired: initRequired(chaincode),
      policy: readPolicy(chaincode.policy),
      collections: chaincode.collections.map(normalCollection),
    }),
  };
}

/**
 * Returns a definition with its sequence. If the stack file states none, an unchanged definition keeps the committed
 * sequence, and a changed one gets the next. New code alone needs no new sequence, which would invalidate the
 * transactions that are in flight when it is committed.
 */
export function withSequence(
  written: WrittenDefinition,
  committed: Definition | undefined,
): DefinedChaincode {
  const now = committed?.sequence ?? 0;
  const isCommitted = desiredDefinition({ ...written, sequence: now }).content === committed?.content;
  return { ...written, sequence: written.sequence ?? (isCommitted ? now : now + 1) };
}

/** Parses a policy. @throws Error if it is invalid */
export function readPolicy(text: string): NormalPolicy {
  return text.startsWith("/") ? { channel: text } : parseSignaturePolicy(text);
}

/** The defaults that `peer` applies to a collection (internal/peer/chaincode/common.go). */
export const fabricCollectionDefaults = {
  requiredPeerCount: 0,
  maxPeerCount: 1,
  blockToLive: 0,
  memberOnlyRead: false,
  memberOnlyWrite: false,
};

/** Normalises a collection with Fabric's defaults. The planner has applied the stack's. */
export function normalCollection(given: CollectionSettings) {
  const { signaturePolicy, channelConfigPolicy }: Partial<Record<string, string>> =
    given.endorsementPolicy ?? {};
  const channelPolicy = channelConfigPolicy ? { channel: channelConfigPolicy } : null;
  return {
    name: given.name,
    policy: parseSignaturePolicy(given.policy),
    requiredPeerCount: given.requiredPeerCount ?? fabricCollectionDefaults.requiredPeerCount,
    maxPeerCount: given.maxPeerCount ?? fabricCollectionDefaults.maxPeerCount,
    blockToLive: given.blockToLive ?? fabricCollectionDefaults.blockToLive,
    memberOnlyRead: given.memberOnlyRead ?? fabricCollectionDefaults.memberOnlyRead,
    memberOnlyWrite: given.memberOnlyWrite ?? fabricCollectionDefaults.memberOnlyWrite,
    endorsementPolicy: signaturePolicy ? readPolicy(signaturePolicy) : channelPolicy,
  };
}

/** Returns why a definition cannot replace the committed one, with a remedy, or undefined if it can. */
export function cannotFollow(desired: Definition, committed: Definition | undefined): string | undefined {
  const now = committed?.sequence ?? 0;
  if (desired.sequence < now)
    return `sequence ${desired.sequence} is lower than the committed sequence ${now}; raise sequence to ${now + 1}, or remove it`;
  if (desired.sequence === now && desired.content !== committed?.content)
    return (
      `sequence ${now} is committed with different content (${difference(committed?.content, desired.content)}); ` +
      `raise sequence to ${now + 1}, or remove it`
    );
  if (desired.sequence > now + 1)
    return `sequence ${desired.sequence} leaves a gap: the committed sequence is ${now || "none"}; set sequence to ${now + 1}, or remove it`;
  return committed && lostCollection(desired, committed);
}

/** Returns the keys in which two normal forms differ. */
export function difference(a: string | undefined, b: string): string {
  const [one, other] = [a ?? "{}", b].map((text) => JSON.parse(text) as Record<string, unknown>);
  const keys = Object.keys({ ...one, ...other });
  return keys.filter((key) => JSON.stringify(one?.[key]) !== JSON.stringify(other?.[key])).join(", ");
}

/** Fabric rejects removing a collection or changing its `blockToLive` (core/chaincode/lifecycle/scc.go). */
function lostCollection(desired: Definition, committed: Definition): string | undefined {
  const kept = collectionsIn(desired);
  for (const { name, blockToLive } of collectionsIn(committed)) {
    const found = kept.find((one) => one.name === name);
    if (!found) return `collection ${name} is missing, and Fabric cannot remove a collection; restore it`;
    if (found.blockToLive !== blockToLive)
      return `blockToLive of collection ${name} is immutable; restore ${blockToLive}`;
  }
  return undefined;
}

/** Returns a definition's private data collections. */
export function collectionsIn({ content }: Definition) {
  return (JSON.parse(content) as { collections?: ReturnType<typeof normalCollection>[] }).collections ?? [];
}

/** Returns one line per change in a new definition. */
export function definitionChanges(before: DefinedChaincode, now: DefinedChaincode): string[] {
  const collections = new Map(before.collections.map((one) => [one.name, one]));
  return [
    ...differing(before, now, ["sequence", "version", "policy"]),
    ...now.collections.flatMap((collection) => {
      const old = collections.get(collection.name);
      const name = `collection ${collection.name}`;
      if (!old) return [`${name} is new`];
      const from = { ...fabricCollectionDefaults, ...old };
      const to = { ...fabricCollectionDefaults, ...collection };
      const keys = Object.keys({ ...from, ...to }) as (keyof CollectionSettings)[];
      return differing(from, to, keys).map((line) => `${name}, ${line}`);
    }),
  ];
}

function differing<Compared extends object>(
  before: Compared,
  now: Compared,
  keys: readonly (keyof Compared & string)[],
): string[] {
  const shown = (value: unknown) =>
    value === undefined ? "default" : typeof value === "string" ? value : JSON.stringify(value);
  return keys
    .filter((key) => shown(before[key]) !== shown(now[key]))
    .map((key) => `${key}: ${shown(before[key])} → ${shown(now[key])}`);
}

/** Returns the fields of a definition for display. Collections are listed by name. */
export function contentOf(definition: Definition) {
  const {
    version,
    initRequired: init,
    policy,
  } = JSON.parse(definition.content) as {
    readonly version: string;
    readonly initRequired: boolean;
    readonly policy: NormalPolicy;
  };
  return {
    version,
    policy: typeof policy === "object" && "channel" in policy ? policy.channel : formatPolicy(policy),
    collections: collectionsIn(definition).map(({ name }) => name),
    init,
  };
}

/** Describes a collection with the values that another owner must state to get the same one. */
function collectionText(collection: ReturnType<typeof normalCollection>): string {
  const values = Object.entries(fabricCollectionDefaults).flatMap(([key, byDefault]) => {
    const value: unknown = Object(collection)[key];
    return typeof value === "boolean" || value !== byDefault ? `${key}: ${value}` : [];
  });
  return `collection ${collection.name} (${values.join(", ")})`;
}

/** Describes a definition in one line, with the policy in the syntax of a stack file. */
export function definitionText(definition: Definition): string {
  const { version, policy, init } = contentOf(definition);
  const written = policy.replace(/(\d+) of \(/g, "OutOf($1, ").replace(/[\w.-]+\.[a-z]+(?=[,)])/g, "'$&'");
  const rest = [...(init ? ["init"] : []), ...collectionsIn(definition).map(collectionText)];
  return [`version ${version}`, `sequence ${definition.sequence}`, `policy ${written}`, ...rest].join(", ");
}
