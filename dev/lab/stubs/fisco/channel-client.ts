import { randomBytes } from "node:crypto";
import { connect, type TLSSocket } from "node:tls";
import { z } from "zod";
import { encodeCall, hexOf, Values } from "./abi.js";
import type { Credentials } from "./certificates.js";
import { type CnsEntry, cnsAddress, cnsMethods } from "./cns.js";
import { encodeFrame, frameReader, kinds } from "./frames.js";
import type { Transaction } from "./ledger.js";
import { peerTls } from "./p2p.js";
import { encodeTransaction } from "./rlp-transaction.js";
import { accountOf } from "./signature.js";

const response = z.object({
  result: z.unknown().optional(),
  error: z.object({ code: z.number(), message: z.string() }).optional(),
});
const callResult = z.object({ status: z.string(), output: z.string() });
const receiptResult = z.object({
  contractAddress: z.string(),
  status: z.string(),
  output: z.string(),
  transactionHash: z.string(),
  blockNumber: z.string(),
});
/** A transaction receipt as the node reports it. */
export type ReceiptResult = z.infer<typeof receiptResult>;
const cnsResult = z.array(
  z.object({ name: z.string(), version: z.string(), address: z.string(), abi: z.string() }),
);

/** The SDK's error for a transaction that is not included in a block in time. */
export class ReceiptTimeout extends Error {
  readonly code = 50001;
  constructor() {
    super("Transaction receipt timeout");
    this.name = "ReceiptTimeout";
  }
}

/** An SDK's connection to one node. */
export class ChannelClient {
  readonly #socket: TLSSocket;
  readonly #waiting = new Map<string, (content: string) => void>();
  readonly #group: number;
  readonly #privateKey = randomBytes(32);
  #failure: Error | undefined;

  private constructor(socket: TLSSocket, group: number) {
    this.#socket = socket;
    this.#group = group;
    const read = frameReader();
    socket.on("data", (piece: Buffer) => {
      for (const { sequence, content } of read(piece)) {
        this.#waiting.get(sequence)?.(content);
        this.#waiting.delete(sequence);
      }
    });
    socket.on("error", (error) => {
      this.#failure = error;
    });
  }

  /**
   * Connects and performs the handshake.
   * @param peer `host:port` of a node's channel
   * @throws Error if the connection or the handshake fails
   */
  static async open(
    peer: string,
    credentials: Credentials,
    group: number,
    seconds = 10,
  ): Promise<ChannelClient> {
    const [host = "", port = ""] = peer.split(":");
    const socket = await new Promise<TLSSocket>((resolve, reject) => {
      const opened = connect({
        ...peerTls(credentials),
        host,
        port: Number(port),
        checkServerIdentity: () => undefined,
      });
      const timer = setTimeout(
        () => opened.destroy(new Error(`no response in ${seconds} s`)),
        seconds * 1000,
      );
      const failed = (error: Error) => {
        clearTimeout(timer);
        reject(new Error(`init channel network error: connect to ${peer} failed: ${error.message}`));
      };
      opened.once("error", failed);
      opened.once("secureConnect", () => {
        clearTimeout(timer);
        opened.off("error", failed);
        resolve(opened);
      });
    });
    const client = new ChannelClient(socket, group);
    const hello = { minimumProtocol: 1, maximumProtocol: 3, clientType: "stub" };
    await client.#query(kinds.handshake, JSON.stringify(hello), seconds);
    return client;
  }

  close(): void {
    this.#socket.destroy();
  }

  /** Calls a JSON-RPC method of the node. @throws Error with the node's message */
  async rpc(method: string, params: readonly unknown[], seconds = 10): Promise<unknown> {
    const content = await this.#query(
      kinds.rpc,
      JSON.stringify({ jsonrpc: "2.0", method, params: [this.#group, ...params], id: 1 }),
      seconds,
    );
    const { result, error } = response.parse(JSON.parse(content));
    if (error) throw new Error(`${method}: ${error.message} (${error.code})`);
    return result;
  }

  /** Sends a transaction and waits for its receipt. @throws ReceiptTimeout after `seconds` */
  async send(content: Pick<Transaction, "to" | "data">, seconds: number): Promise<ReceiptResult> {
    const version = z.object({ "Chain Id": z.string() }).parse(await this.rpc("getClientVersion", []));
    const raw = encodeTransaction(
      {
        ...content,
        nonce: String(BigInt(hexOf(randomBytes(16)))),
        blockLimit: Number(await this.rpc("getBlockNumber", [])) + 500,
        chainId: Number(version["Chain Id"]),
        groupId: this.#group,
      },
      this.#privateKey,
    );
    const hash = z.string().parse(await this.rpc("sendRawTransaction", [raw]));
    const deadline = Date.now() + seconds * 1000;
    while (Date.now() < deadline) {
      const receipt = await this.rpc("getTransactionReceipt", [hash]);
      if (receipt !== null) return receiptResult.parse(receipt);
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    throw new ReceiptTimeout();
  }

  /** Queries the name service. Entries are ordered from oldest to newest. */
  async names(name: string, version?: string): Promise<readonly CnsEntry[]> {
    const data =
      version === undefined
        ? encodeCall(cnsMethods.byName, name)
        : encodeCall(cnsMethods.byNameAndVersion, name, version);
    const { output } = callResult.parse(
      await this.rpc("call", [{ from: accountOf(this.#privateKey), to: cnsAddress, value: "0x0", data }]),
    );
    return cnsResult.parse(JSON.parse(new Values(output).text(0)));
  }

  #query(kind: number, content: string, seconds: number): Promise<string> {
    if (this.#socket.destroyed)
      return Promise.reject(this.#failure ?? new Error("the node closed the channel"));
    const sequence = randomBytes(16).toString("hex");
    return new Promise((resolve, reject) => {
      const lost = () => {
        clearTimeout(timer);
        reject(
          new Error(
            `the node closed the channel${this.#failure ? `: ${this.#failure.message}` : ". Check that the node's agency issued the SDK certificate"}`,
          ),
        );
      };
      const timer = setTimeout(() => {
        this.#socket.off("close", lost);
        reject(new Error(`the node did not respond in ${seconds} s`));
      }, seconds * 1000);
      this.#socket.once("close", lost);
      this.#waiting.set(sequence, (response) => {
        clearTimeout(timer);
        this.#socket.off("close", lost);
        resolve(response);
      });
      this.#socket.write(encodeFrame({ kind, sequence, result: 0, content }));
    });
  }
}
