import type { OperatedOrganization, Operations } from "../../../src/actions/fabric/specs.js";
import type { LedgerReading } from "./audit.js";
import { type ClientTiming, type Destination, LoadClient } from "./client.js";
import { GatewayPeer, type PeerEndpoint, peersOf } from "./gateway-peer.js";
import { type LoadTarget, retryUntil } from "./load.js";
import type { Transaction } from "./record.js";

/** The identity used for each organisation: its first non-admin user. */
const userName = "User1";
/** Concurrent queries per peer. */
const queryConcurrency = 8;

/** The applications that use a channel. */
export interface Workload {
  readonly destination: Destination;
  /** The organisations that run one application each. */
  readonly clients: readonly string[];
  readonly timing?: ClientTiming;
}

/** Selects the first channel that has a chaincode, and all its organisations. @throws Error if there is none */
function firstChaincode({ channels }: Operations): Workload {
  const channel = channels.find(({ chaincodes }) => chaincodes.length > 0);
  const chaincode = channel?.chaincodes[0];
  if (!channel || !chaincode) throw new Error("the network has no channel with a chaincode");
  return {
    destination: { channel: channel.name, chaincode: chaincode.name },
    clients: channel.organizations,
  };
}

/** One channel of a Fabric network. */
export class FabricTarget implements LoadTarget {
  readonly #operations: () => Promise<Operations>;
  readonly #workload: Workload | undefined;
  readonly #connections: GatewayPeer[] = [];
  #destination: Destination = { channel: "", chaincode: "" };

  /** @param operations reads the current stack output */
  constructor(operations: () => Promise<Operations>, workload?: Workload) {
    this.#workload = workload;
    this.#operations = operations;
  }

  /** @throws Error if the network has no channel with a chaincode */
  async startApplications(name: string): Promise<LoadClient[]> {
    const operations = await this.#operations();
    const { destination, clients, timing } = this.#workload ?? firstChaincode(operations);
    this.#destination = destination;
    const channel = operations.channels.find((one) => one.name === destination.channel);
    if (!channel) throw new Error(`the network has no channel ${destination.channel}`);
    const members = operations.organizations.filter((one) => channel.organizations.includes(one.name));
    return members
      .filter((one) => clients.includes(one.name))
      .map((member) => {
        const ownFirst = [member, ...members.filter((other) => other !== member)];
        const peers = this.#connect(member, ownFirst.flatMap(peersOf));
        return new LoadClient(member.name, `${name}-${member.name}`, peers, destination, timing);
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
    const connections = peers.map(
      (node) => new GatewayPeer(node, { mspId, ...identity, key: String(identity.key) }),
    );
    this.#connections.push(...connections);
    return connections;
  }

  async #read(
    connection: GatewayPeer,
    accounts: readonly string[],
    deadline: number,
  ): Promise<LedgerReading> {
    const { channel, chaincode, collection } = this.#destination;
    const read: Record<string, string> = {};
    const left = [...accounts];
    const reader = async () => {
      for (let account = left.shift(); account !== undefined; account = left.shift()) {
        const amount = await retryUntil(deadline, async () => {
          const reported = await connection.query(
            channel,
            chaincode,
            collection === undefined ? ["query", account] : ["private", collection, account],
          );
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
