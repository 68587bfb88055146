import { randomBytes } from "node:crypto";
import { type ChainKey, chainKey, curveOf } from "../../protocols/fisco/keys.js";
import { type NodeRpc, type Receipt, RpcError } from "../../protocols/fisco/rpc.js";
import { type Call, type ChainIdentity, signTransaction } from "../../protocols/fisco/transactions.js";
import { Deadline, failedAttempt, pollUntil } from "../../runtime/poll.js";

/** The number of blocks for which a transaction is valid. The value is the Java SDK's; a node accepts up to 1000. */
const validBlocks = 500;

/** Time limit for a commit. It covers several view changes. */
const commitSeconds = 120;

/**
 * Signs a call on this machine, sends it to a node and waits for its receipt.
 * @param key the account's key. Default: a new account
 * @throws RpcError if the node rejects the transaction; TimeoutError if it is not committed
 */
export async function submit(
  node: NodeRpc,
  chain: ChainIdentity,
  call: Call,
  key: ChainKey = chainKey(randomBytes(32), curveOf(chain)),
): Promise<Receipt> {
  const { height } = await node.state();
  const nonce = BigInt(`0x${randomBytes(16).toString("hex")}`);
  const { data, hash } = signTransaction(chain, { ...call, nonce, blockLimit: height + validBlocks }, key);
  // Without a response, the transaction may still have reached the node. 3.16.4 broadcasts a transaction before it adds it to
  // its pool, and can then refuse even the first attempt as a duplicate.
  await node.send(data).catch((error: unknown) => {
    if (error instanceof RpcError && !error.isDuplicate) throw error;
  });
  return pollUntil(new Deadline(commitSeconds), `the receipt of transaction ${hash}`, () =>
    node.receipt(hash).then((done) => (done ? { done } : { observed: "not committed" }), failedAttempt),
  );
}
