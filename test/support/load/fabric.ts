import type { OperatedOrganization, Operations } from "../../../src/steps/fabric/specs.js";
import type { LedgerReading } from "./audit.js";
import { type Destination, LoadClient } from "./client.js";
import { GatewayPeer, type PeerEndpoint, peersOf } from "./gateway-peer.js";
import { type LoadTarget, retryUntil } from "./load.js";
import type { Transaction } from "./record.js";

/** The identity used for each organisation: its first non-admin user. */
const userName = "User1";
/** Concurrent queries per peer. */
const queryConcurrency = 8;

/** The first channel that has a chaincode, with one application per organisation. */
export class FabricTarget implements LoadTarget {
  readonly #operations: () => Promise<Operations>;
  readonly #connections: GatewayPeer[] = [];
  #destination: Destination = { channel: "", chaincode: "" };

  /** @param operations reads the current stack output */
  constructor(operations: () => Promise<Operations>) {
    this.#operations = operations;
  }

  /** @throws Error if the network has no channel with a chaincode */
  async startApplications(name: string): Promise<LoadClient[]> {
    const operations = await this.#operations();
    const channel = operations.channels.find(({ chaincodes }) => chaincodes.length > 0);
    const chaincode = channel?.chaincodes[0];
    if (!channel || !chaincode) throw new Error("the network has no channel with a chaincode");
    this.#destination = { channel: channel.name, chaincode: chaincode.name };
    const members = operations.organizations.filter((one) => channel.organizations.includes(one.name));
    return members.map((member) => {
      const ownFirst = [member, ...members.filter((other) => other !== member)];
      const peers = this.#connect(member, ownFirst.flatMap(peersOf));
      return new LoadClient(member.name, `${name}-${member.name}`, peers, this.#destination);
    });
  }

  async readLedgers(transactions: readonly Transaction[], deadline: number): Promise<LedgerReading[]> {
    const now = await this.#operations();
    const joined = now.channels.find(({ name }) => name === this.#destination.channel)?.peers ?? [];
    const peers = now.organizations.flatMap((one) =>
      this.#connect(
        one,
        peersOf(one).filter(({ name }) => joined.includes(name)),
      ),
    );
    if (peers.length === 0) throw new Error(`no peer is in ${this.#destination.channel}`);
    const accounts = transactions.map(({ account }) => account);
    return Promise.all(peers.map((peer) => this.#read(peer, accounts, deadline)));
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
