import { setTimeout as pause } from "node:timers/promises";
import type { OperatedOrganization, Operations } from "../../../src/steps/fabric/specs.js";
import { type Audit, audit, type LedgerReading } from "./audit.js";
import { LoadClient } from "./client.js";
import { GatewayPeer, type PeerEndpoint, peersOf } from "./gateway-peer.js";
import type { LoadRecord } from "./record.js";

/** The identity used for each organisation: its first non-admin user. */
const userName = "User1";
/** Concurrent queries per peer. */
const queryConcurrency = 8;

/** Runs one application per organisation of a channel, in parallel, and audits their records against every ledger. */
export class Load {
  readonly #name: string;
  #clients: readonly LoadClient[];
  /** Clients that `interrupt` has stopped and replaced. */
  readonly #former: LoadClient[] = [];
  readonly #connections: GatewayPeer[] = [];
  readonly #destination: { readonly channel: string; readonly chaincode: string };
  readonly #begun = Date.now();

  /**
   * Starts the load immediately.
   * @param name account name prefix, unique to each run
   * @throws Error if the network has no channel with a chaincode
   */
  constructor(name: string, operations: Operations) {
    const channel = operations.channels.find(({ chaincodes }) => chaincodes.length > 0);
    const chaincode = channel?.chaincodes[0];
    if (!channel || !chaincode) throw new Error("the network has no channel with a chaincode");
    this.#destination = { channel: channel.name, chaincode: chaincode.name };
    this.#name = name;
    this.#clients = this.#start(name, operations);
  }

  /** Stops the applications during `work`, and starts them again with the credentials that it returns. */
  async interrupt(work: () => Promise<Operations>): Promise<void> {
    for (const client of this.#clients) client.stop();
    const operations = await work();
    this.#former.push(...this.#clients);
    this.#clients = this.#start(`${this.#name}-${this.#former.length}`, operations);
  }

  #start(name: string, operations: Operations): LoadClient[] {
    const channel = operations.channels.find((one) => one.name === this.#destination.channel);
    const members = operations.organizations.filter((one) => channel?.organizations.includes(one.name));
    return members.map((member) => {
      const ownFirst = [member, ...members.filter((other) => other !== member)];
      const peers = this.#connect(member, ownFirst.flatMap(peersOf));
      return new LoadClient(member.name, `${name}-${member.name}`, peers, this.#destination);
    });
  }

  /** Waits until every client has observed `count` more commits. @throws Error after `seconds` */
  async waitForCommits(count: number, seconds: number): Promise<void> {
    const desired = this.#clients.map((client) => ({ client, commits: client.committed + count }));
    const deadline = Date.now() + seconds * 1000;
    for (;;) {
      const behind = desired.filter(({ client, commits }) => client.committed < commits);
      if (behind.length === 0) return;
      if (Date.now() > deadline) {
        const names = behind.map(({ client }) => client.name).join(", ");
        throw new Error(`${names}: fewer than ${count} commits within ${seconds} s`);
      }
      await pause(100);
    }
  }

  /** Stops the load and waits until every transaction has an outcome or has timed out. */
  async stop(): Promise<LoadRecord> {
    for (const client of this.#clients) client.stop();
    const ended = Date.now();
    const transactions = await Promise.all(
      [...this.#former, ...this.#clients].map((client) => client.settled()),
    );
    return { begun: this.#begun, ended, transactions: transactions.flat() };
  }

  /**
   * Compares every account of a record with every peer's ledger. Retries for up to `seconds`, because a peer that was
   * down may still be catching up.
   * @param now the current stack output, so that peers added during the load are also audited
   */
  async audit({ transactions }: LoadRecord, now: Operations, seconds: number): Promise<Audit> {
    const joined = now.channels.find(({ name }) => name === this.#destination.channel)?.peers ?? [];
    const peers = now.organizations.flatMap((one) =>
      this.#connect(
        one,
        peersOf(one).filter(({ name }) => joined.includes(name)),
      ),
    );
    if (peers.length === 0) throw new Error(`no peer is in ${this.#destination.channel}`);
    const deadline = Date.now() + seconds * 1000;
    for (;;) {
      const readings = await Promise.all(
        peers.map((connection) =>
          this.#read(
            connection,
            transactions.map(({ account }) => account),
            deadline,
          ),
        ),
      );
      const found = audit(transactions, readings);
      if ((found.lost.length === 0 && found.differing.length === 0) || Date.now() > deadline) return found;
      await pause(2_000);
    }
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  #connect({ name, mspId, identities }: OperatedOrganization, peers: readonly PeerEndpoint[]): GatewayPeer[] {
    const identity = identities[userName];
    if (!identity) throw new Error(`${name} has no ${userName}`);
    const connections = peers.map((node) => new GatewayPeer(node, { mspId, ...identity }));
    this.#connections.push(...connections);
    return connections;
  }

  async #read(
    connection: GatewayPeer,
    accounts: readonly string[],
    deadline: number,
  ): Promise<LedgerReading> {
    const { channel, chaincode } = this.#destination;
    const read: Record<string, string> = {};
    const left = [...accounts];
    const reader = async () => {
      for (let account = left.shift(); account !== undefined; account = left.shift()) {
        const amount = await retryUntil(deadline, async () => {
          const reported = await connection.query(channel, chaincode, ["query", account]);
          if ("answer" in reported) return reported.answer;
          if (reported.refused.includes("no account")) return undefined;
          // The query also fails while the chaincode is still restarting.
          throw new Error(`${connection.name}, query ${account}: ${reported.refused}`);
        });
        if (amount !== undefined) read[account] = amount;
      }
    };
    await Promise.all(Array.from({ length: queryConcurrency }, reader));
    return { peer: connection.name, accounts: read };
  }
}

/** Retries a query until it succeeds or the deadline passes. */
async function retryUntil<T>(deadline: number, query: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await query();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await pause(1_000);
    }
  }
}
