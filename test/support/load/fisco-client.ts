import { randomBytes } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { z } from "zod";
import { chainKey, curveOf } from "../../../src/protocols/fisco/keys.js";
import { RpcError } from "../../../src/protocols/fisco/rpc.js";
import {
  type ChainIdentity,
  hashCall,
  type SignedTransaction,
  signTransaction,
} from "../../../src/protocols/fisco/transactions.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { NodeConnection } from "./fisco-node.js";
import type { Application } from "./load.js";
import { PeerSelector } from "./peer-selector.js";
import type { Transaction } from "./record.js";

/** Interval between transactions, and between the attempts to send one. */
const intervalMs = 400;
/** No new transaction is sent while this many have no outcome. */
const maxPending = 20;
/** Time until a transaction counts as unknown, from when it was first sent and from `stop`. */
const outcomeMs = 180_000;
const settleMs = 30_000;
/** The Java SDK's validity of a transaction, in blocks. */
const validBlocks = 500;

const acknowledgement = z.object({ blockNumber: z.int(), status: z.int() });

/** The node methods that a client uses. */
export type ClientNode = Pick<NodeConnection, "name" | "send" | "receipt">;

/**
 * Simulates one agency's application, which sends 2.5 transactions a second. Without a receipt, it sends the same signed
 * transaction to the next node. The nonce ensures that it is executed at most once.
 */
export class FiscoClient implements Application {
  readonly name: string;
  readonly #nodes: PeerSelector<ClientNode>;
  readonly #transactions: Transaction[] = [];
  readonly #pending = new Set<Promise<void>>();
  readonly #timer: NodeJS.Timeout;
  #height: number;
  #stoppedAt = Number.POSITIVE_INFINITY;

  /**
   * @param prefix prefix of the hashed texts, unique to this client
   * @param nodes the available nodes, starting with those of the client's agency
   */
  constructor(
    name: string,
    prefix: string,
    nodes: readonly ClientNode[],
    chain: ChainIdentity & { readonly height: number },
  ) {
    this.name = name;
    this.#nodes = new PeerSelector(nodes);
    this.#height = chain.height;
    const key = chainKey(randomBytes(32), curveOf(chain));
    let number = 0;
    this.#timer = setInterval(() => {
      if (this.#pending.size >= maxPending) return;
      const amount = ++number;
      const sent = { client: name, account: `${prefix}-${amount}`, amount, begun: Date.now() };
      const nonce = BigInt(`0x${randomBytes(16).toString("hex")}`);
      const call = { ...hashCall(chain, sent.account), nonce, blockLimit: this.#height + validBlocks };
      const signed = signTransaction(chain, call, key);
      const known = this.#send(signed).then((result) => {
        this.#transactions.push({ ...sent, id: signed.hash, ended: Date.now(), ...result });
        this.#pending.delete(known);
      });
      this.#pending.add(known);
    }, intervalMs);
  }

  get committed(): number {
    return this.#transactions.filter(({ outcome }) => outcome === "committed").length;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stoppedAt = Math.min(this.#stoppedAt, Date.now());
  }

  async settled(): Promise<readonly Transaction[]> {
    await Promise.all(this.#pending);
    return this.#transactions;
  }

  async #send({
    data,
    hash,
  }: SignedTransaction): Promise<Pick<Transaction, "outcome" | "reason" | "resends">> {
    const deadline = Date.now() + outcomeMs;
    let reason = "";
    for (let attempt = 0; Date.now() < Math.min(deadline, this.#stoppedAt + settleMs); attempt += 1) {
      const node = this.#nodes.select(Date.now());
      try {
        const { block, status } = await node.send(data).then(
          async (response) => {
            const { blockNumber, status } = acknowledgement.parse(response);
            // An observer of 3.16.4 responds with an empty receipt, whose status is always 0.
            const receipt = blockNumber === 0 ? await node.receipt(hash) : { block: blockNumber, status };
            if (!receipt) throw new Error("the acknowledged transaction has no receipt");
            return receipt;
          },
          async (error: unknown) => {
            const receipt = error instanceof RpcError && error.isDuplicate && (await node.receipt(hash));
            if (!receipt) throw error;
            return receipt;
          },
        );
        this.#height = Math.max(this.#height, block);
        return status === 0
          ? { outcome: "committed", resends: attempt }
          : { outcome: "invalid", reason: `${node.name}: status ${status}` };
      } catch (error) {
        reason = `${node.name}: ${messageOf(error)}`;
        this.#nodes.recordFailure(node, Date.now());
        await pause(intervalMs);
      }
    }
    return { outcome: "unknown", reason };
  }
}
