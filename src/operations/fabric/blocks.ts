import type { OperatedChannel, Operations } from "../../actions/fabric/specs.js";
import { conflictFinder, isConflict } from "../../protocols/fabric/browser/conflict.js";
import {
  type BlockSource,
  type DescribedBlock,
  type DescribedTransaction,
  type Details,
  headerOnly,
  type Selection,
} from "../../protocols/ledger.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { StackRef } from "../stack/stack-ref.js";
import { onOneLine } from "../text/lines.js";
import type { Caller } from "./caller.js";
import { asCaller, type CallerOptions, membersOf, selectCaller } from "./caller.js";
import { readOperations } from "./operations.js";

/** Reads a block from any organisation's peer. */
export async function blockIn(stackRef: StackRef, ledger: string, number: number | undefined) {
  const operations = await readOperations(stackRef);
  const channel = operations.channels.find(({ name }) => name === ledger);
  if (!channel) return "unmanaged";
  // A user may have been revoked outside the stack. Every update needs the admin.
  return asAnyMember(operations, channel, { user: "Admin" }, (caller) =>
    fetchBlock(caller, number, headerOnly),
  );
}

/** Tries each of the stack's organisations in a channel, unless the options select one. @throws the first failure */
export async function asAnyMember<T>(
  operations: Operations,
  channel: OperatedChannel,
  options: CallerOptions,
  read: (caller: Caller) => Promise<T>,
): Promise<T> {
  const others = (options.org ?? options.peer) === undefined ? membersOf(operations, channel).slice(1) : [];
  let failure: unknown;
  for (const attempt of [options, ...others.map(({ name }) => ({ ...options, org: name }))])
    try {
      return await read(selectCaller(operations, channel, attempt));
    } catch (error) {
      failure ??= error;
    }
  throw failure;
}

/** What a peer's block store reports for an unknown block or transaction (common/ledger/blkstorage/blockindex.go). */
const notFound = /no such (block number|transaction ID)/i;

/** One peer's copy of a channel's ledger. */
interface PeerLedger {
  readonly channel: string;
  readonly node: string;
  latest(): Promise<number>;
  /** @param key a block number or transaction ID @returns undefined if the peer has no such block */
  block(key: number | string): Promise<Uint8Array | undefined>;
}

async function withLedger<T>(caller: Caller, work: (ledger: PeerLedger) => Promise<T>): Promise<T> {
  // Loaded on demand, here and below, so that other commands do not load Fabric's protobuf modules.
  const { payloadOf, queryPeerHeight, systemCall } = await import("../../actions/fabric/peers.js");
  const channel = caller.channel.name;
  return asCaller(caller, (client, target) =>
    work({
      channel,
      node: target.node.name,
      latest: async () => ((await queryPeerHeight(client, target, channel)) ?? 1) - 1,
      async block(key) {
        const query = typeof key === "number" ? "GetBlockByNumber" : "GetBlockByTxID";
        const response = await client.query(
          target,
          systemCall("qscc", query, [channel, String(key)], channel),
        );
        if ("failure" in response && notFound.test(response.reason)) return undefined;
        return payloadOf(client, target, query, response);
      },
    }),
  );
}

/** @param key a block number or transaction ID. Default: the latest block */
export function fetchBlock(caller: Caller, key: number | string | undefined, selection: Selection) {
  return withLedger(caller, async (ledger) =>
    readDescribed(ledger, key ?? (await ledger.latest()), selection),
  );
}

/** Runs `work` with the blocks of one peer, over one connection. */
export function withPeerBlocks<T>(caller: Caller, work: (source: BlockSource) => Promise<T>): Promise<T> {
  return withLedger(caller, async (ledger) =>
    work({
      node: ledger.node,
      latest: await ledger.latest(),
      read: (number, selection) => readDescribed(ledger, number, selection),
    }),
  );
}

/** A conflict is usually a block or two old. An application may submit a transaction much later, though. */
const searchedBlocks = 100;

/** Returns the key on which a transaction of a block has lost, and the transaction that won. */
async function conflictOf(
  ledger: Pick<PeerLedger, "block">,
  { number, bytes }: { readonly number: number; readonly bytes: Uint8Array },
  loser: DescribedTransaction,
): Promise<Details | string> {
  const { describeBlock } = await import("../../protocols/fabric/browser/block.js");
  const find = conflictFinder(loser, number);
  let at = number;
  for (; at >= Math.max(0, number - searchedBlocks); at--) {
    const earlier = at === number ? bytes : await ledger.block(at).catch(() => undefined);
    if (!earlier) break;
    const found = find(describeBlock(earlier, { depth: "details" }));
    if (found) return found;
  }
  return `the transaction that won is not in blocks ${at + 1} to ${number}, or is too large to decode`;
}

/** Describes a block. The details of a configuration block take two more reads, and those of a single conflict some. */
export async function readDescribed(
  ledger: Pick<PeerLedger, "channel" | "block">,
  key: number | string,
  selection: Selection,
): Promise<DescribedBlock | undefined> {
  const { describeBlock } = await import("../../protocols/fabric/browser/block.js");
  const { describeUpdate } = await import("../../protocols/fabric/browser/governance.js");
  const bytes = await ledger.block(key);
  if (!bytes) return undefined;
  const block = { ledger: ledger.channel, ...describeBlock(bytes, selection) };
  if (typeof key === "number" && block.number !== key)
    throw new Error(`the peer delivers block ${block.number} instead of ${key}`);
  const [first, ...others] = block.transactions;
  if (selection.depth === "summary" || !first) return block;
  if (selection.count === 1 && isConflict(first)) {
    const conflict = await conflictOf(ledger, { number: block.number, bytes }, first);
    return { ...block, transactions: [{ ...first, details: { conflict, ...first.details } }] };
  }
  if (first.details.type !== "CONFIG") return block;
  const required = async (number = 0) =>
    (await ledger.block(number)) ?? Promise.reject(new Error(`the peer has no block ${number}`));
  let update: Details;
  try {
    const preceding =
      block.number > 0 ? describeBlock(await required(block.number - 1), headerOnly) : undefined;
    update = describeUpdate(bytes, preceding && (await required(preceding.lastConfig)));
  } catch (error) {
    // A peer that joined from a snapshot lacks earlier blocks.
    update = { problem: `the changes and signers are unknown: ${onOneLine(messageOf(error))}` };
  }
  return { ...block, transactions: [{ ...first, details: { type: "CONFIG", ...update } }, ...others] };
}

/** Reads a channel's members, chaincodes and policies from one peer. */
export async function fetchConfiguration(caller: Caller): Promise<Details> {
  const { payloadOf, systemCall } = await import("../../actions/fabric/peers.js");
  const { queryAllCommitted } = await import("../../actions/fabric/chaincode/lifecycle.js");
  const { describeChannel } = await import("../../protocols/fabric/browser/governance.js");
  const channel = caller.channel.name;
  return asCaller(caller, async (client, target) => {
    const response = await client.query(target, systemCall("cscc", "GetConfigBlock", [channel]));
    const block = payloadOf(client, target, "GetConfigBlock", response);
    // By default, this query needs the Writers policy, and the one above only Readers.
    const described = await queryAllCommitted(client, target, channel).then(
      (committed) => describeChannel(block, committed),
      (error: unknown) => ({
        problem: `the chaincodes are unknown: ${onOneLine(messageOf(error))}`,
        ...describeChannel(block, new Map()),
      }),
    );
    const ownPeers = membersOf(caller.operations, caller.channel).flatMap(({ peers }) =>
      peers.map(({ name }) => name),
    );
    return { readFrom: target.node.name, ownPeers, ...described };
  });
}
