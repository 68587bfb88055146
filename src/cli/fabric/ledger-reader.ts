import {
  asAnyMember,
  fetchBlock,
  fetchConfiguration,
  withPeerBlocks,
} from "../../operations/fabric/blocks.js";
import {
  type Caller,
  type CallerOptions,
  onlyChannel,
  selectChannels,
} from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import type { LedgerReader } from "../command-extension.js";
import { callerOptions } from "./caller-options.js";

async function onChannel<T>(
  stackRef: StackRef,
  options: CallerOptions,
  read: (caller: Caller) => Promise<T>,
) {
  const operations = await readOperations(stackRef);
  return asAnyMember(operations, onlyChannel(selectChannels(operations, options)), options, read);
}

/** `block` and `tx` for a Fabric network. */
export const fabricLedgerReader: LedgerReader<CallerOptions> = {
  key: "fabric",
  title: "Fabric",
  help: `
Reads from one peer, with a client identity. The status is the peer's validation code. Private data appears as hashes.
A configuration block shows its changes, and its signers are verified against the previous configuration.
Without --channel, tx searches all channels.`,
  examples: [],
  options: callerOptions("read"),
  senders: "organisation",
  block: (stackRef, number, selection, options) =>
    onChannel(stackRef, options, (caller) => fetchBlock(caller, number, selection)),
  ledgersOf: ({ networks }) =>
    (networks.fabric?.channels ?? []).map(({ name }) => ({ name, options: { channel: name } })),
  withBlocks: (stackRef, options, work) =>
    onChannel(stackRef, options, (caller) => withPeerBlocks(caller, work)),
  configuration: (stackRef, options) => onChannel(stackRef, options, fetchConfiguration),
  async blockOf(stackRef, id, options) {
    const operations = await readOperations(stackRef);
    for (const channel of selectChannels(operations, options)) {
      const block = await asAnyMember(operations, channel, options, (caller) =>
        fetchBlock(caller, id, { depth: "details", id, count: 1 }),
      );
      if (block) return block;
    }
    return undefined;
  },
};
