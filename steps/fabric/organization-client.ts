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

/** A failed request. */
export interface Refused {
  readonly failure: Failure;
  /** The message from the peer or the orderer. */
  readonly reason: string;
}

/** A chaincode response. */
export type Answer = { readonly payload: Buffer } | Refused;

/** Timeout for a call to a peer. The slowest case is installing a package on a machine that is starting. */
const callSeconds = 60;
/** Timeout for a transaction to be committed. */
const blockSeconds = 60;

/**
 * A client for the network's peers and orderers that acts as one identity of an organisation. It connects through the
 * organisation's own server; the private key stays in this process.
 */
export class OrganizationClient {
  readonly place: AdminPlace;
  readonly deadline: Deadline;
  readonly #identity: SigningIdentity;
  readonly #reach: Reach;
  /** Number of messages sent. Each starts at the next orderer, because a BFT orderer may not forward a message. */
  #turn = 0;

  private constructor(place: AdminPlace, { adminCert, adminKey }: Secrets, reach: Reach) {
    this.place = place;
    this.deadline = new Deadline(place.deadlineSeconds);
    this.#identity = { mspId: place.organization.mspId, certificate: adminCert, privateKey: adminKey };
    this.#reach = reach;
  }

  /** Runs `work` as an identity, then closes all connections. @throws AdminError, SshError */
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

  /** Creates an error that names the organisation and the server. */
  error(what: string, ...details: readonly string[]): AdminError {
    return new AdminError(this.place, what, details);
  }

  /** Evaluates a chaincode call once on this peer. Submits no transaction. */
  async ask(target: Target, call: ChaincodeCall, seconds: number = callSeconds): Promise<Answer> {
    const { response, refused } = await this.#endorse(target, this.#propose(call), seconds);
    return refused ?? { payload: Buffer.from(response.getResponse()?.getPayload_asU8() ?? []) };
  }

  /** Evaluates a chaincode call, retrying while the peer is unreachable. */
  askPatiently(target: Target, call: ChaincodeCall): Promise<Answer> {
    return until(this.deadline, `peer ${target.node.name}`, async () => {
      const answer = await this.ask(target, call);
      return "payload" in answer || answer.failure !== "unreachable"
        ? { done: answer }
        : { instead: `${answer.reason} (${logsOf(this.place, target.node)})` };
    });
  }

  /**
   * Collects endorsements from these peers, submits the transaction, and waits until all of them have committed it.
   * @returns the failure, if any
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
        return { failure: "unknown-outcome", reason: `submitted, but not in a block yet (${one.unseen})` };
      if (one !== "VALID") return { failure: classify(one), reason: `the peers marked it invalid: ${one}` };
    }
    return undefined;
  }

  /** Signs and sends a channel update. @returns the orderers' rejection, or undefined when one accepted it */
  async change(channel: string, update: common.ConfigUpdate): Promise<Refused | undefined> {
    const envelope = updateEnvelope(update, [configSignature(update, this.#identity, randomBytes(24))]);
    return this.#send(`change channel ${channel}`, (orderer) => orderer.update(channel, envelope));
  }

  /** Reads a channel's verified genesis block and configuration from the orderers. */
  reader(channel: PinnedChannel): ChannelReader {
    return new ChannelReader(channel, this.#orderers(), this.deadline);
  }

  /** Returns a channel's height: the median of the responding orderers, so that one of three cannot inflate it. */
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
      return median === undefined ? { instead: "no orderer delivers its latest block" } : { done: median };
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
      // Fabric treats a status of 400 or above as an error.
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

  /** Returns the location from which a node is dialled: the organisation's own server. */
  #located({ name }: FabricNode) {
    const { stack, server } = this.place;
    return { container: `${stack}-${name}`, server };
  }
}

/** gRPC status UNAVAILABLE: the server is unreachable or shutting down. */
const unavailable = 14;

type Endorsed =
  | { readonly response: peer.ProposalResponse; readonly refused?: undefined }
  | { readonly refused: Refused; readonly response?: undefined };
