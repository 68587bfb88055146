import {
  configOf,
  hasValidDataHash,
  lastConfigIn,
  mspsOf,
  readBlock,
  readChannelConfig,
  verifySuccessor,
} from "../../../protocols/fabric/blocks/index.js";
import type { OrganizationGroup } from "../../../protocols/fabric/blocks/partners.js";
import { usesBrokers } from "../../../protocols/fabric/consensus-traits.js";
import { shortReason } from "../../../runtime/exchange.js";
import { type Attempt, type Deadline, pollUntil } from "../../../runtime/poll.js";
import { logWarning } from "../../../runtime/scope.js";
import { refersTo } from "../../../topology/fabric/plan/endpoints.js";
import type { Relays } from "../../../topology/fabric/state/specs.js";
import type { OrdererClient, OrdererRefusal } from "../orderer-client.js";
import type { ConfigureChannelSecrets } from "../specs.js";

/** A configuration block that an orderer delivered. Its data hash has been verified. */
interface DeliveredBlock {
  readonly client: OrdererClient;
  readonly block: Uint8Array;
  readonly number: number;
  readonly hash: string;
}

/** The orderers' responses to one request. */
interface OrdererResponses {
  /** Highest block first. */
  readonly delivered: readonly DeliveredBlock[];
  /** The highest block that enough orderers delivered. */
  readonly agreed: DeliveredBlock | undefined;
  readonly notFound: number;
  readonly summary: string;
}

/** A channel, and what the verification of its history relies on. */
export interface ChannelTrust {
  readonly channel: string;
  /** The hash of block 0, from the state. Without it, a sole orderer is trusted on first use. */
  readonly genesisHash?: string | undefined;
  /** The MSP IDs for which the caller signs. Default: all. */
  readonly own?: readonly string[];
  /** The block of the invitation. The history must contain it, or the creator could sign a second admission. */
  readonly accepted?: Relays["accepted"];
  /** `fabric.trustedBlocks`. Default: none. */
  readonly trustedBlocks?: readonly string[] | undefined;
}

/** Returns the part of {@link ChannelTrust} that all channels of a stack share. */
export const trustOf = ({
  admins,
  trustedBlocks,
}: Pick<ConfigureChannelSecrets, "admins" | "trustedBlocks">) => ({
  own: admins.map(({ mspId }) => mspId),
  trustedBlocks,
});

const trustRemedy = ({ number, hash }: DeliveredBlock) =>
  `If another owner confirms that block ${number} has the hash ${hash}, add that to fabric.trustedBlocks and run pulumi up (docs/guides/partners.md)`;

const serverCount = (clients: readonly OrdererClient[]) =>
  new Set(clients.map(({ orderer }) => orderer.host)).size;

/** How long to wait for the remaining orderers after enough orderers agree. */
const graceMs = 1000;

/**
 * Reads a channel's configuration without trusting any single orderer. A block's signature is not sufficient, because
 * on Raft and Kafka each orderer signs blocks alone. To tolerate f faulty orderers, f+1 orderers (at least two) on
 * different servers must deliver the same block. If the channel has too few orderers, the reader instead verifies
 * the configuration history from the genesis block.
 */
export class ChannelReader {
  readonly #channel: string;
  readonly #clients: readonly OrdererClient[];
  readonly #deadline: Deadline;
  readonly #genesisHash: string | undefined;
  readonly #witnesses: number;
  /** The latest verified configuration. An older one is never returned afterwards. */
  #newest: DeliveredBlock | undefined;
  /** The last proven versions of the partners' groups that may be forged in that configuration. */
  #unproven: readonly OrganizationGroup[] = [];
  readonly #trust: Pick<ChannelTrust, "own" | "trustedBlocks" | "accepted">;

  constructor(
    { channel, genesisHash, ...trust }: ChannelTrust,
    clients: readonly OrdererClient[],
    deadline: Deadline,
  ) {
    this.#channel = channel;
    this.#trust = trust;
    this.#genesisHash = genesisHash;
    this.#clients = clients;
    this.#deadline = deadline;
    this.#witnesses = Math.max(2, Math.floor((clients.length - 1) / 3) + 1);
  }

  /**
   * Returns block 0, or undefined when the orderers do not have the channel.
   * @param expected a block with this hash is accepted from a single orderer. Default: the hash in the state
   * @throws TimeoutError
   */
  genesisBlock(expected = this.#genesisHash): Promise<Uint8Array | undefined> {
    return this.#until("genesis block", async () => {
      const responses = await this.#queryAll((client) => client.block(this.#channel, 0));
      const { delivered, agreed, notFound } = responses;
      const sole = this.#clients.length <= 2 && delivered.length === 1 && notFound === 0;
      const known = delivered.find(({ hash }) => hash === expected);
      const found =
        this.#genesisHash === undefined ? (agreed ?? known ?? (sole ? delivered[0] : undefined)) : known;
      if (found?.number === 0) return { done: found.block };
      if (delivered.length === this.#clients.length && this.#genesisHash !== undefined)
        throw new Error(`${responses.summary}: ${this.#genesisMismatch()}`);
      const absent = delivered.length === 0 && notFound >= (this.#clients.length <= 2 ? 1 : this.#witnesses);
      return absent ? { done: undefined } : { observed: responses.summary };
    });
  }

  /**
   * Returns the hash of block 0 that independent orderers agree on, or undefined when they run on too few servers.
   * @throws TimeoutError
   */
  async witnessedGenesisHash(): Promise<string | undefined> {
    if (serverCount(this.#clients) < this.#witnesses) return undefined;
    return pollUntil(
      this.#deadline,
      `the orderers to agree on the genesis block of ${this.#channel}`,
      async () => {
        const { agreed, summary } = await this.#queryAll((client) => client.block(this.#channel, 0));
        return agreed?.number === 0 ? { done: agreed.hash } : { observed: summary };
      },
    );
  }

  /**
   * Returns the latest configuration block, or undefined when the orderers do not have the channel.
   * @throws TimeoutError, or Error when a sole orderer delivers a forged block
   */
  configBlock(): Promise<Uint8Array | undefined> {
    return this.#until("configuration", async () => {
      const responses = await this.#queryAll((client) => client.configBlock(this.#channel));
      const found = responses.agreed ?? this.#withoutWitnesses(responses.delivered);
      if (responses.notFound === this.#clients.length) return { done: undefined };
      if (!found || found.number < (this.#newest?.number ?? 0)) return { observed: responses.summary };
      const independent = responses.agreed && serverCount(this.#clients) >= this.#witnesses;
      const unverified = independent ? undefined : await this.#verifyHistory(found, responses);
      if (unverified !== undefined) return { observed: unverified };
      for (const { client, number, hash } of responses.delivered)
        if (number === found.number && hash !== found.hash)
          logWarning(
            `${client.orderer.name} delivers a block ${number} of ${this.#channel} that differs from the other orderers'. This orderer has forked or is compromised`,
          );
      this.#newest = found;
      return { done: found.block };
    });
  }

  /**
   * Returns the MSPs that an organisation has or had in the channel, newest first, according to each orderer that
   * responds. They are not verified, so only CRLs, which its CA has signed, and reasons to refuse may be taken from them.
   * @throws TimeoutError
   */
  formerMsps(mspId: string) {
    const search = async (client: OrdererClient) => {
      const newest = await client.block(this.#channel, "newest");
      if (!(newest instanceof Uint8Array)) {
        if (newest.status === "NOT_FOUND") return undefined;
        throw new Error(newest.status);
      }
      const found = [];
      for (let below = readBlock(newest).number + 1; below > 0;) {
        const before = await this.#configBefore(client, below);
        found.push(mspsOf(configOf(before.block).root).get(mspId));
        below = before.number;
      }
      return found.filter((one) => one !== undefined);
    };
    return pollUntil(this.#deadline, `the earlier configurations of ${this.#channel}`, async () => {
      const responses = await Promise.allSettled(this.#clients.map(search));
      const found = responses.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
      const failed = responses.flatMap((one) => (one.status === "rejected" ? [shortReason(one.reason)] : []));
      // An orderer that has not joined the channel must not hide those that have, but do not respond.
      return found.some((one) => one !== undefined) || failed.length === 0
        ? { done: found.filter((one) => one !== undefined) }
        : { observed: failed.join("; ") };
    });
  }

  /** Call it before relying on partners' groups in the last configuration. @throws Error if one of these may be forged */
  requireProven(isNeeded: (group: OrganizationGroup) => boolean): void {
    const { mspId } = this.#unproven.find(isNeeded) ?? {};
    if (mspId !== undefined && this.#newest)
      throw new Error(
        `${this.#channel}: the group of ${mspId} cannot be verified. ${trustRemedy(this.#newest)}`,
      );
  }

  #until(what: string, attempt: () => Promise<Attempt<Uint8Array | undefined>>) {
    return pollUntil(this.#deadline, `the orderers to agree on the ${what} of ${this.#channel}`, attempt);
  }

  /** Returns a block if no orderer disputes it and enough orderers (or all consenters except one) delivered it. */
  #withoutWitnesses(delivered: readonly DeliveredBlock[]): DeliveredBlock | undefined {
    const [first] = delivered;
    if (!first || delivered.some(({ hash }) => hash !== first.hash)) return undefined;
    if (this.#genesisHash === undefined && this.#clients.length > 2) return undefined;
    const { type, consenters } = readChannelConfig(first.block).ordering;
    const serving = this.#clients.filter(
      ({ orderer }) => usesBrokers({ type }) || consenters.some((consenter) => refersTo(consenter, orderer)),
    );
    return delivered.length >= Math.min(this.#witnesses, serving.length - 1) ? first : undefined;
  }

  /** Verifies each update back to a trusted block. @returns the reason if it fails and a retry may succeed */
  async #verifyHistory(newest: DeliveredBlock, { delivered }: OrdererResponses): Promise<string | undefined> {
    const { client } = newest;
    const forged = (why: string) => {
      const message = `${client.orderer.name} delivers a configuration of ${this.#channel} that cannot be verified, so nothing is signed: ${why}`;
      // Another attempt helps only if one of the nodes has not delivered this block.
      if (delivered.filter(({ hash }) => hash === newest.hash).length === this.#clients.length)
        throw new Error(message);
      return message;
    };
    const later: Uint8Array[] = [];
    let at = newest;
    const { accepted, trustedBlocks = [] } = this.#trust;
    while (![this.#newest?.hash, accepted?.hash, ...trustedBlocks].includes(at.hash)) {
      if (accepted && at.number <= accepted.number) {
        const why = `its history lacks block ${accepted.number} of the invitation. ${trustRemedy(newest)}`;
        return newest.number < accepted.number ? `${client.orderer.name}: ${why}` : forged(why);
      }
      if (at.number === 0 && (this.#genesisHash ?? at.hash) !== at.hash)
        return forged(this.#genesisMismatch());
      if (at.number === 0) break;
      if (this.#deadline.left === 0)
        return `${client.orderer.name}: read back to block ${at.number}. ${trustRemedy(newest)}`;
      later.unshift(at.block);
      try {
        at = await this.#configBefore(client, at.number);
      } catch (error) {
        return `${client.orderer.name}: ${shortReason(error)}`;
      }
    }
    let unproven = at.hash === this.#newest?.hash ? this.#unproven : [];
    for (const [index, block] of later.entries()) {
      const before = later[index - 1] ?? at.block;
      try {
        unproven = verifySuccessor(
          before,
          block,
          this.#trust.own ?? [...mspsOf(configOf(before).root).keys()],
          unproven,
        );
      } catch (error) {
        return forged(`${shortReason(error)}. ${trustRemedy(newest)}`);
      }
    }
    if (unproven.length > this.#unproven.length)
      logWarning(
        `${this.#channel}: a change to the group of ${unproven.at(-1)?.mspId} cannot be verified. ${trustRemedy(newest)}`,
      );
    this.#unproven = unproven;
    return undefined;
  }

  async #configBefore(client: OrdererClient, number: number): Promise<DeliveredBlock> {
    const fetch = async (desired: number) => {
      const response = await client.block(this.#channel, desired);
      if (response instanceof Uint8Array) return response;
      throw new Error(`block ${desired}: ${response.status}`);
    };
    const previous = await fetch(number - 1);
    const last = lastConfigIn(previous);
    const before = this.#delivered(client, last === number - 1 ? previous : await fetch(last));
    if (before.number >= number) throw new Error(`block ${before.number} does not precede block ${number}`);
    return before;
  }

  #genesisMismatch(): string {
    return (
      `the delivered genesis block is not the one in the stack's state. If you recreated the channel (and only then), run: ` +
      `pulumi up --replace '**::${this.#channel}-genesis-hash'`
    );
  }

  /** @throws Error when the block is not a configuration block of this channel */
  #delivered(client: OrdererClient, block: Uint8Array): DeliveredBlock {
    if (configOf(block).channel !== this.#channel) throw new Error("the block belongs to another channel");
    if (!hasValidDataHash(block)) throw new Error("the block's data does not match its hash");
    return { client, block, ...readBlock(block) };
  }

  async #queryAll(
    query: (client: OrdererClient) => Promise<Uint8Array | OrdererRefusal>,
  ): Promise<OrdererResponses> {
    const delivered: DeliveredBlock[] = [];
    const output = new Map(this.#clients.map((client) => [client, "no response"]));
    const agreed = () =>
      delivered.find(({ hash }) => {
        const from = delivered.filter((one) => one.hash === hash).map(({ client }) => client);
        return (
          from.length >= this.#witnesses &&
          serverCount(from) >= Math.min(this.#witnesses, serverCount(this.#clients))
        );
      });
    let timer: NodeJS.Timeout | undefined;
    await new Promise((done) => {
      const requested = this.#clients.map(async (client) => {
        try {
          const response = await query(client);
          if (!(response instanceof Uint8Array)) return void output.set(client, response.status);
          const one = this.#delivered(client, response);
          delivered.push(one);
          output.set(client, `block ${one.number} with hash ${one.hash.slice(0, 12)}`);
          if (agreed()) timer ??= setTimeout(done, graceMs);
        } catch (error) {
          output.set(client, shortReason(error));
        }
      });
      void Promise.all(requested).then(done);
    });
    clearTimeout(timer);
    delivered.sort((one, other) => other.number - one.number);
    return {
      delivered: [...delivered],
      agreed: agreed(),
      notFound: [...output.values()].filter((status) => status === "NOT_FOUND").length,
      summary: [...output].map(([{ orderer }, text]) => `${orderer.name}: ${text}`).join("; "),
    };
  }
}
