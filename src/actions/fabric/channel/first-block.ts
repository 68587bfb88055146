import { randomBytes } from "node:crypto";
import { genesisBlock, readBlock } from "../../../protocols/fabric/blocks/index.js";
import { withRuntime } from "../../../runtime/create-runtime.js";
import { type Attempt, Deadline, failedAttempt, pollUntil } from "../../../runtime/poll.js";
import { logWarning } from "../../../runtime/scope.js";
import type { Action } from "../../action.js";
import { OrdererClient, type OrdererRefusal } from "../orderer-client.js";
import type { ConfigureChannelSecrets, FirstBlockSpec, GenesisSpec } from "../specs.js";
import { ChannelReader } from "./channel-reader.js";

/** A block 0 in base64, and its hash in hex. */
export interface GenesisBlock {
  readonly block: string;
  readonly hash: string;
}

/** Creates the genesis block of a new network. Every run creates a different block, so the result must be stored. */
export const genesis = {
  async run(spec) {
    const block = genesisBlock(spec.genesis, { timestamp: new Date(), nonce: randomBytes(24) }, spec.anchors);
    return { block: Buffer.from(block).toString("base64"), hash: readBlock(block).hash };
  },
} satisfies Action<GenesisSpec, Record<string, never>, GenesisBlock>;

/** Records a new network: Pulumi stores the spec, which holds the genesis settings. Creates the block of a system channel. */
export const genesisRecord: Action<Partial<GenesisSpec>, Record<string, never>, Partial<GenesisBlock>> = {
  run: async (spec) => (spec.genesis ? genesis.run({ genesis: spec.genesis }) : {}),
};

/** Fetches a channel's genesis block from the orderers, or creates it when none of them has the channel. */
export const firstBlock: Action<FirstBlockSpec, Pick<ConfigureChannelSecrets, "sender">, GenesisBlock> = {
  run: (spec, { sender }) =>
    withRuntime(async (runtime) => {
      const { channel } = spec.genesis;
      const deadline = new Deadline(spec.deadlineSeconds);
      const clients = spec.orderers.map((orderer) => new OrdererClient(orderer, sender, runtime));
      const found = await pollUntil(deadline, `the orderers to report whether ${channel} exists`, () =>
        Promise.all(clients.map((client) => client.block(channel, 0))).then(
          firstDeliveredBlock,
          failedAttempt,
        ),
      );
      if (found === "none") return genesis.run(spec);
      const block = await new ChannelReader({ channel }, clients, deadline).genesisBlock();
      if (!block) throw new Error(`channel ${channel} no longer exists on the orderers`);
      return { block: Buffer.from(block).toString("base64"), hash: readBlock(block).hash };
    }),
};

/** `fabric:GenesisHash`: finds the hash of a channel's block 0, which the state pins as a trust anchor. Result `{ hash }`. */
export interface GenesisHashSpec extends Omit<FirstBlockSpec, "genesis"> {
  readonly channel: string;
  /** Hash of the block that the stack created. A channel that is re-added to the stack file keeps its older block. */
  readonly created?: string;
  /** The hash in the state before this run. Overridden only if independent orderers agree on another hash. */
  readonly recorded?: string;
}

export const genesisHash: Action<
  GenesisHashSpec,
  Pick<ConfigureChannelSecrets, "sender">,
  { readonly hash: string }
> = {
  run: ({ channel, created, recorded, orderers, deadlineSeconds }, { sender }) =>
    withRuntime(async (runtime) => {
      const clients = orderers.map((orderer) => new OrdererClient(orderer, sender, runtime));
      const reader = new ChannelReader({ channel }, clients, new Deadline(deadlineSeconds));
      const block = await reader.genesisBlock(recorded ?? created);
      const hash = block ? readBlock(block).hash : created;
      if (block && recorded !== undefined) {
        // Do not fail on a mismatch. The channel update rejects the block and tells the user to replace this action,
        // which is possible only if the action is in the state.
        if (hash === recorded || hash !== (await reader.witnessedGenesisHash())) return { hash: recorded };
      }
      if (hash === undefined) throw new Error(`channel ${channel} does not exist on the orderers`);
      if (created !== undefined && hash !== created)
        logWarning(
          `the orderers already have a channel ${channel}; its genesis block ${hash} is trusted from now on`,
        );
      return { hash };
    }),
};

/** Returns the first block delivered, or `none` when every orderer reports that the channel does not exist. */
export function firstDeliveredBlock(
  responses: readonly (Uint8Array | OrdererRefusal)[],
): Attempt<Uint8Array | "none"> {
  const refused: OrdererRefusal[] = [];
  for (const response of responses) {
    if (response instanceof Uint8Array) return { done: response };
    refused.push(response);
  }
  const other = refused.find(({ status }) => status !== "NOT_FOUND");
  return other ? { observed: other.info || other.status } : { done: "none" };
}
