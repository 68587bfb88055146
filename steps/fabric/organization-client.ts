import { randomBytes } from "node:crypto";
import type { common, peer } from "@hyperledger/fabric-protos";
import { shortReason } from "../../hosts/exchange.js";
import { GrpcError } from "../../hosts/grpc.js";
import { Links } from "../../hosts/links.js";
import type { Reach } from "../../hosts/reach.js";
import { reachOver } from "../../hosts/reach-over.js";
import { readBlock } from "../../topology/fabric/blocks/block.js";
import {
  type ChaincodeCall,
  configSignature,
  foreignEndorsement,
  proposalOf,
  type SigningIdentity,
  transactionOf,
  updateEnvelope,
} from "../../topology/fabric/blocks/index.js";
import { ChannelReader } from "./channel-reader.js";
import { AdminError, logsOf } from "./errors.js";
import { classify, type Failure } from "./failures.js";
import { OrdererClient, type OrdererRefusal } from "./orderer-client.js";
import { PeerClient } from "./peer-client.js";
import type { AdminPlace, FabricNode, PinnedChannel, Secrets } from "./specs.js";
import type { Target } from "./targets.js";
import { throughOrderers } from "./through-orderers.js";
import { Deadline, until, WaitedInVain } from "./wait.js";

/** Why a request came to nothing. */
export interface Refused {
  readonly failure: Failure;
  /** As the peer or the orderer put it. */
  readonly reason: string;
}

/** What a chaincode answers. */
export type Answer = { readonly payload: Buffer } | Refused;

/** Seconds for a peer to answer a call. Installing a package on a machine that is starting takes the longest. */
const callSeconds = 60;
/** Seconds until a transaction must be in a block. */
const blockSeconds = 60;

/**
 * One identity of an organisation, at work on the network's peers and orderers. It reaches them through the organisation's
 * own server, and its key stays here.
 */
export class OrganizationClient {
  readonly place: AdminPlace;
  readonly deadline: Deadline;
  readonly #identity: SigningIdentity;
  readonly #reach: Reach;
  /** Messages that went to an orderer so far. Each begins with the next one: on BFT one may keep a message to itself. */
  #turn = 0;

  private constructor(place: AdminPlace, { adminCert, adminKey }: Secrets, reach: Reach) {
    this.place = place;
    this.deadline = new Deadline(place.deadlineSeconds);
    this.#identity = { mspId: place.organization.mspId, certificate: adminCert, privateKey: adminKey };
    this.#reach = reach;
  }

  /** Does some work as an identity, and closes all connections. @throws AdminError, SshError */
  static use<T>(
    place: AdminPlace,
    identity: Secrets,
    work: (client: OrganizationClient) => Promise<T>,
  ): Promise<T> {
    return Links.during(async (links) => {
      const client = new OrganizationClient(place, identity, reachOver(links));
      try {
        return await work(client);
      } catch (error) {
        throw error instanceof WaitedInVain ? client.error(error.message) : error;
      }
    });
  }

  /** An error that names organisation and server. */
  error(what: string, ...details: readonly string[]): AdminError {
    return new AdminError(this.place, what, details);
  }

  /** Calls a chaincode at this very peer once. Nothing is ordered. */
  async ask(target: Target, call: ChaincodeCall, seconds: number = callSeconds): Promise<Answer> {
    const { response, refused } = await this.#endorse(target, this.#propose(call), seconds);
    return refused ?? { payload: Buffer.from(response.getResponse()?.getPayload_asU8() ?? []) };
  }

  /** The same. Waits while the peer cannot be reached. */
  askPatiently(target: Target, call: ChaincodeCall): Promise<Answer> {
    return until(this.deadline, `peer ${target.node.name}`, async () => {
      const answer = await this.ask(target, call);
      return "payload" in answer || answer.failure !== "unreachable"
        ? { done: answer }
        : { instead: `${answer.reason} (${logsOf(this.place, target.node)})` };
    });
  }

  /**
   * Has a call endorsed by these peers and ordered, and waits until all of them have it in a block.
   * @returns why it is not there; undefined when it is
   */
  async order(endorsers: readonly Target[], call: ChaincodeCall): Promise<Refused | undefined> {
    const proposal = this.#propose(call);
    const endorsed = await Promise.all(endorsers.map((one) => this.#endorse(one, proposal, callSeconds)));
    const responses: peer.ProposalResponse[] = [];
    for (const [index, { response, refused }] of endorsed.entries()) {
      if (refused) return refused;
      const foreign = foreignEndorsement(call, this.#identity.mspId, response);
      if (foreign)
        throw this.error(
          `peer ${endorsers[index]?.node.name} may be compromised; the transaction is not signed`,
          foreign,
        );
      responses.push(response);
    }
    const transaction = transactionOf(proposal, responses, this.#identity);
    if (!transaction) return { failure: "conflict", reason: "the peers' results differ" };
    const sent = await this.#send(`order a transaction of ${call.chaincode}`, (orderer) =>
      orderer.broadcast(transaction),
    );
    if (sent) return sent;
    const judged = await Promise.all(
      endorsers.map((one) =>
        this.#clientOf(one)
          .judgement(call.channel, proposal.transactionId, blockSeconds)
          .catch((error: unknown) => ({ unseen: `${one.node.name}: ${shortReason(error)}` })),
      ),
    );
    for (const one of judged) {
      if (typeof one === "object")
        return { failure: "unknown-outcome", reason: `it was sent, and is in no block yet (${one.unseen})` };
      if (one !== "VALID") return { failure: classify(one), reason: `the peers find it invalid: ${one}` };
    }
    return undefined;
  }

  /** Signs a change of a channel and sends it. @returns why the orderers refuse it; undefined when one took it */
  async change(channel: string, update: common.ConfigUpdate): Promise<Refused | undefined> {
    const envelope = updateEnvelope(update, [configSignature(update, this.#identity, randomBytes(24))]);
    return this.#send(`change channel ${channel}`, (orderer) => orderer.update(channel, envelope));
  }

  /** Reads a channel's verified genesis block and configuration from the orderers. */
  reader(channel: PinnedChannel): ChannelReader {
    return new ChannelReader(channel, this.#orderers(), this.deadline);
  }

  /** A channel's height at the orderers: the median of those that respond, so that one of three cannot raise it. */
  orderedHeight(channel: string): Promise<number> {
    return until(this.deadline, `an orderer to report the height of ${channel}`, async () => {
      const answers = await Promise.allSettled(this.#orderers().map((one) => one.block(channel, "newest")));
      const heights = answers
        .flatMap((one) =>
          one.status === "fulfilled" && one.value instanceof Uint8Array
            ? readBlock(one.value).number + 1
            : [],
        )
        .sort((a, b) => a - b);
      const median = heights[(heights.length - 1) >> 1];
      return median === undefined ? { instead: "none delivers its newest block" } : { done: median };
    });
  }

  #propose(call: ChaincodeCall) {
    return proposalOf(call, this.#identity, { timestamp: new Date(), nonce: randomBytes(24) });
  }

  async #endorse(
    target: Target,
    proposal: ReturnType<typeof proposalOf>,
    seconds: number,
  ): Promise<Endorsed> {
    try {
      const response = await this.#clientOf(target).endorse(proposal, seconds);
      const { status, message } = response.getResponse()?.toObject() ?? { status: 500, message: "no result" };
      // From 400 on Fabric takes the call as failed.
      return status < 400 ? { response } : { refused: { failure: classify(message), reason: message } };
    } catch (error) {
      const reason = shortReason(error);
      const answered = error instanceof GrpcError && error.status !== unavailable;
      return { refused: { failure: answered ? classify(reason) : "unreachable", reason } };
    }
  }

  async #send(
    what: string,
    send: (orderer: OrdererClient) => Promise<OrdererRefusal | undefined>,
  ): Promise<Refused | undefined> {
    const how = { deadline: this.deadline, what, first: this.#turn };
    this.#turn += 1;
    const answer = await throughOrderers(this.#orderers(), how, async (one) => (await send(one)) ?? "taken");
    if (answer === "taken" || answer instanceof Uint8Array) return undefined;
    const reason = `${answer.status} ${answer.info}`.trim();
    return { failure: classify(reason), reason };
  }

  #clientOf(target: Target): PeerClient {
    return new PeerClient(target, this.#identity, async () => {
      const { address, port } = target.node;
      return (await this.#reach.to(this.#located(target.node))).dial(address, port);
    });
  }

  #orderers(): OrdererClient[] {
    const { tlsCaCertificate, nodes } = this.place.orderers;
    return nodes.map((node) => {
      const { name, address: host, port } = node;
      return new OrdererClient(
        { name, host, port, tlsCaCertificate, ...this.#located(node) },
        this.#identity,
        this.#reach,
      );
    });
  }

  /** A node as it is dialled: from the organisation's own server. */
  #located({ name }: FabricNode) {
    const { stack, server } = this.place;
    return { container: `${stack}-${name}`, server };
  }
}

/** gRPC's number for a server that cannot be reached or is ending. */
const unavailable = 14;

type Endorsed =
  | { readonly response: peer.ProposalResponse; readonly refused?: undefined }
  | { readonly refused: Refused; readonly response?: undefined };
