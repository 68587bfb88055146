import { setTimeout as pause } from "node:timers/promises";
import { keccak_256 } from "@noble/hashes/sha3.js";
import type { TlsClient } from "../../../src/actions/tls-over.js";
import { inParallel } from "../../../src/runtime/in-parallel.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { FiscoPlan } from "../../../src/topology/fisco/plan/types.js";
import type { LedgerReading } from "./audit.js";
import { FiscoClient } from "./fisco-client.js";
import { connectToNode, type NodeConnection } from "./fisco-node.js";
import { type LoadTarget, retryUntil } from "./load.js";
import type { Transaction } from "./record.js";

/** A chain's plan and its stack output `sdks`. */
export interface FiscoClientSettings {
  readonly plan: FiscoPlan;
  readonly sdks: Readonly<Record<string, TlsClient>>;
}

/** The agencies that run an application. Two applications send 5 transactions a second. */
const agencies = ["bank", "insurer"] as const;

/** A node that is synchronising stores a block at least this often. */
const syncMs = 2000;

/** Connects to all sealers and observers as an agency, starting with its own sealers. */
export function connectToChain(
  { plan, sdks }: FiscoClientSettings,
  agency: string = agencies[0],
): NodeConnection[] {
  const sdk = sdks[agency];
  if (!sdk) throw new Error(`the stack has no SDK certificate for ${agency}`);
  return plan.nodes
    .filter(({ role }) => role !== "free")
    .toSorted(
      (a, b) =>
        Number(b.role === "sealer") - Number(a.role === "sealer") ||
        Number(b.agency === agency) - Number(a.agency === agency),
    )
    .map((node) => connectToNode(node, sdk));
}

/**
 * Waits until all nodes have the newest block of any of them. The deadline does not apply while a node is
 * synchronising, because a new node needs longer the longer the chain is.
 * @returns that block's number
 * @throws Error if a node lacks it at the deadline, or if its hash differs. The hash also covers all earlier blocks
 */
export async function requireOneChain(
  nodes: readonly Pick<NodeConnection, "name" | "state" | "blockHash">[],
  deadline: number,
): Promise<number> {
  const query = <T>(read: (node: (typeof nodes)[number]) => Promise<T>) =>
    Promise.all(
      nodes.map((node) =>
        retryUntil(deadline, () => read(node)).catch((error: unknown) => {
          throw new Error(`${node.name}: ${messageOf(error)}`);
        }),
      ),
    );
  const block = Math.max(...(await query(async (node) => (await node.state()).height)));
  const hashes = await query(async (node) => {
    let { height } = await node.state();
    for (let before = -1; before < height && height < block;) {
      await pause(syncMs);
      [before, height] = [height, (await node.state()).height];
    }
    if (height < block) throw new Error(`is at block ${height} of ${block}`);
    return node.blockHash(block);
  });
  if (new Set(hashes).size === 1) return block;
  throw new Error(
    `block ${block} differs: ${nodes.map(({ name }, at) => `${name} ${hashes[at]}`).join(", ")}`,
  );
}

/** A FISCO BCOS 3.x chain. A transaction hashes its account's name, and its receipt is its entry in the ledger. */
export class FiscoTarget implements LoadTarget {
  readonly #settings: () => Promise<FiscoClientSettings>;
  readonly #connections: NodeConnection[] = [];

  /** @param settings reads the current plan and stack output */
  constructor(settings: () => Promise<FiscoClientSettings>) {
    this.#settings = settings;
  }

  async startApplications(name: string): Promise<FiscoClient[]> {
    const settings = await this.#settings();
    const states = await Promise.all(this.#connect(settings).map((node) => node.state()));
    const chain = { ...settings.plan, height: Math.max(...states.map(({ height }) => height)) };
    return agencies.map(
      (agency) => new FiscoClient(agency, `${name}-${agency}`, this.#connect(settings, agency), chain),
    );
  }

  /** @throws Error also if the nodes' block hashes differ */
  async readLedgers(transactions: readonly Transaction[], deadline: number): Promise<LedgerReading[]> {
    const nodes = this.#connect(await this.#settings());
    await requireOneChain(nodes, deadline);
    return Promise.all(
      nodes.map(async (node) => {
        const found = await inParallel(2, transactions, async ({ id = "", account, amount }) => {
          const receipt = await retryUntil(deadline, () => node.receipt(id));
          const expected = `0x${Buffer.from(keccak_256(Buffer.from(account))).toString("hex")}`;
          return receipt?.status === 0 && receipt.output === expected ? [[account, String(amount)]] : [];
        });
        return { peer: node.name, accounts: Object.fromEntries(found.flat()) };
      }),
    );
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  #connect(settings: FiscoClientSettings, agency?: string): NodeConnection[] {
    const connections = connectToChain(settings, agency);
    this.#connections.push(...connections);
    return connections;
  }
}
