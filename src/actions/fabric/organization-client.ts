import { randomBytes } from "node:crypto";
import { type common, gateway, orderer, peer } from "@hyperledger/fabric-protos";
import { readBlock } from "../../protocols/fabric/blocks/block.js";
import {
  type ChaincodeCall,
  configSignature,
  creatorOf,
  endorsementsIn,
  ordererEnvelope,
  type Proposal,
  proposalOf,
  type SigningIdentity,
  transactionOf,
  unexpectedLifecycleWrites,
  updateEnvelope,
  writtenBy,
} from "../../protocols/fabric/blocks/index.js";
import { create, encode } from "../../protocols/fabric/blocks/message.js";
import { commonName } from "../../protocols/fabric/blocks/policy/identity.js";
import { validationName } from "../../protocols/fabric/browser/block.js";
import type { PoolPolicy } from "../../runtime/connection-pool.js";
import { platformOf, withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import { GrpcError, grpcCall } from "../../runtime/grpc.js";
import { scaled } from "../../runtime/limits.js";
import { Deadline, pollUntil, TimeoutError } from "../../runtime/poll.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import type { AdminContext, FabricNode } from "../../topology/fabric/state/specs.js";
import type { Action } from "../action.js";
import { recordSignature } from "../records/audit.js";
import type { EventArguments } from "../records/record-store.js";
import { ChannelReader, type ChannelTrust } from "./channel/channel-reader.js";
import { sendToAnyOrderer } from "./channel/through-orderers.js";
import { classify, type Failure } from "./failures.js";
import { readAs, readerOf, signAs } from "./identity.js";
import { gatewayCauses, OrdererClient, type OrdererRefusal } from "./orderer-client.js";
import type { Secrets } from "./specs.js";
import type { Target } from "./targets.js";

/** A failed request. */
export interface RequestFailure {
  readonly failure: Failure;
  /** The message from the peer or the orderer. */
  readonly reason: string;
  /** The organisation of the first node whose error a gateway has passed on. */
  readonly mspId?: string | undefined;
}

/** A chaincode response. */
export type ChaincodeResponse = { readonly payload: Buffer } | RequestFailure;

/** A transaction that is in a block. */
export interface Submitted {
  readonly transactionId: string;
  readonly block: number;
  /** Fabric's validation code, e.g. `VALID`. */
  readonly status: string;
  readonly result: Buffer;
}

/** Timeout for a call to a peer. The slowest case is installing a package on a machine that is starting. */
const callSeconds = scaled(60);
/** Timeout for a transaction to be committed. */
const blockSeconds = scaled(60);

const forbidden = 403;

/** A peer's channel configuration does not let this identity read blocks. */
export class DeliveryDenied extends Error {}

/**
 * A client for the network's peers and orderers that acts as one identity of an organisation. It connects through the
 * organisation's own server; the private key stays in this process.
 */
export class OrganizationClient {
  readonly adminContext: AdminContext;
  readonly deadline: Deadline;
  readonly #identity: SigningIdentity;
  readonly #runtime: Runtime;
  /** Number of messages sent. It rotates the first orderer to try, because a BFT orderer may not forward a message. */
  #turn = 0;

  private constructor(adminContext: AdminContext, { adminCert, adminKey }: Secrets, runtime: Runtime) {
    this.adminContext = adminContext;
    this.deadline = new Deadline(adminContext.deadlineSeconds);
    this.#identity = { mspId: adminContext.organization.mspId, certificate: adminCert, privateKey: adminKey };
    this.#runtime = runtime;
  }

  /** Runs `work` as an identity, then closes all connections. @throws Error, SshError */
  static use<T>(
    adminContext: AdminContext,
    identity: Secrets,
    work: (client: OrganizationClient) => Promise<T>,
    policy?: PoolPolicy,
  ): Promise<T> {
    return withRuntime(async (runtime) => {
      const client = new OrganizationClient(adminContext, identity, runtime);
      try {
        return await work(client);
      } catch (error) {
        throw error instanceof TimeoutError ? client.error(error.message) : error;
      }
    }, policy);
  }

  /** Creates an error that names the organisation and the server. */
  error(what: string, ...details: readonly string[]): Error {
    const { organization, server } = this.adminContext;
    const title = `${organization.name} on ${platformOf(server).unit} ${server.name}: ${what}`;
    return new Error([title, ...details].join("\n  "));
  }

  /** Returns a hint with the command that shows a node's log. */
  logsHint(node: FabricNode): string {
    return platformOf(this.adminContext.server).logHint(this.adminContext.stack, node);
  }

  /** Evaluates a chaincode call once on this peer. Submits no transaction. @throws SignerError for `needsCaller` */
  query(target: Target, call: ChaincodeCall, seconds: number = callSeconds): Promise<ChaincodeResponse> {
    const evaluate = async (identity: SigningIdentity): Promise<ChaincodeResponse> => {
      const { response, refused } = await this.#endorse(target, await this.#propose(call, identity), seconds);
      return refused ?? { payload: Buffer.from(response.getResponse()?.getPayload_asU8() ?? []) };
    };
    return call.needsCaller ? evaluate(this.#identity) : readAs(this.#identity, evaluate, isDenied);
  }

  /** Evaluates a chaincode call, retrying while the peer is unreachable. */
  queryWithRetry(target: Target, call: ChaincodeCall): Promise<ChaincodeResponse> {
    return pollUntil(this.deadline, `peer ${target.node.name}`, async () => {
      const response = await this.query(target, call);
      return "payload" in response || response.failure !== "unreachable"
        ? { done: response }
        : { observed: `${response.reason} (${this.logsHint(target.node)})` };
    });
  }

  /**
   * Collects endorsements from these peers, submits the transaction, and waits until all of them have committed it.
   * @returns the failure, if any
   */
  async order(endorsers: readonly Target[], call: ChaincodeCall): Promise<RequestFailure | undefined> {
    const proposal = await this.#propose(call, this.#identity);
    const endorsed = await Promise.all(endorsers.map((one) => this.#endorse(one, proposal, callSeconds)));
    const responses: peer.ProposalResponse[] = [];
    for (const [index, { response, refused }] of endorsed.entries()) {
      if (refused) return refused;
      const foreign = unexpectedLifecycleWrites(call, this.#identity.mspId, response);
      if (foreign)
        throw this.error(
          `peer ${endorsers[index]?.node.name} may be compromised; the transaction is not signed`,
          foreign,
        );
      responses.push(response);
    }
    const transaction = await this.#transaction(proposal, responses);
    if ("failure" in transaction) return transaction;
    await this.#recordCall(call, proposal.transactionId);
    const sent = await this.#send(call.channel, `order a transaction of ${call.chaincode}`, (one) =>
      one.broadcast(transaction),
    );
    if (sent) return sent;
    const evaluated = await Promise.all(
      endorsers.map((one) =>
        this.#commitStatus(one, call.channel, proposal.transactionId).catch((error: unknown) => ({
          unseen: `${one.node.name}: ${shortReason(error)}`,
        })),
      ),
    );
    for (const one of evaluated) {
      if ("unseen" in one)
        return { failure: "unknown-outcome", reason: `submitted, but not in a block yet (${one.unseen})` };
      if (one.status !== "VALID")
        return {
          failure: classify(one.status),
          reason: `the peers marked the transaction invalid: ${one.status}`,
        };
    }
    return undefined;
  }

  /**
   * Submits a call as an application does: a peer's gateway selects the endorsers, also for private data and key-level
   * policies. Waits until that peer has committed the transaction.
   * @param endorsing MSP IDs that replace the gateway's selection, unless the list is empty
   */
  async submit(
    target: Target,
    call: ChaincodeCall,
    endorsing: readonly string[],
  ): Promise<Submitted | RequestFailure> {
    const proposal = await this.#propose(call, this.#identity);
    const { transactionId } = proposal;
    const request = encode(gateway.EndorseRequest, {
      transactionId,
      channelId: call.channel,
      proposedTransaction: peer.SignedProposal.deserializeBinary(proposal.signed),
      endorsingOrganizationsList: [...endorsing],
    });
    const response = await this.#callPeer(target, "/gateway.Gateway/Endorse", request, callSeconds).catch(
      failureOf,
    );
    if ("failure" in response) return response;
    const prepared = gateway.EndorseResponse.deserializeBinary(response).getPreparedTransaction();
    if (!prepared) return { failure: "other", reason: "the gateway returned no transaction" };
    const { responses, result } = endorsementsIn(prepared);
    const [foreign] = responses.flatMap(
      (one) => unexpectedLifecycleWrites(call, this.#identity.mspId, one) ?? [],
    );
    if (foreign) throw this.error("an endorser may be compromised; the transaction is not signed", foreign);
    if (call.readOnly && responses.some((one) => writtenBy(one).length > 0))
      throw this.error(
        `${call.function} of ${call.chaincode} writes to the ledger, so it was not submitted`,
        "use a read-only function as the chaincode's `check`",
      );
    const transaction = await this.#transaction(proposal, responses);
    if ("failure" in transaction) return transaction;
    const unknown = (error: unknown): RequestFailure => ({
      failure: "unknown-outcome",
      reason: `the transaction may still be committed (${shortReason(error)}). Before you repeat it, run: npx consortium ledger tx ${transactionId}`,
    });
    await this.#recordCall(call, transactionId);
    const refused = await this.#send(call.channel, `order a transaction of ${call.chaincode}`, (one) =>
      one.broadcast(transaction),
    ).catch(unknown);
    if (refused) return refused;
    return this.#commitStatus(target, call.channel, transactionId).then(
      (known) => ({ transactionId, ...known, result }),
      unknown,
    );
  }

  /** Signs and sends a channel update. @returns the orderers' rejection, or undefined when one accepted it */
  async change(channel: string, update: common.ConfigUpdate): Promise<RequestFailure | undefined> {
    const signature = await signAs(this.#identity, configSignature(update, this.#identity, randomBytes(24)));
    const envelope = updateEnvelope(update, [signature]);
    await this.#record({ channel, change: "configuration update" });
    return this.#send(channel, `change channel ${channel}`, (one) => one.update(channel, envelope));
  }

  /** Records a transaction without its arguments, which may be confidential. */
  #recordCall({ channel, chaincode, function: name }: ChaincodeCall, transactionId: string): Promise<void> {
    return this.#record({ channel, chaincode, function: name, transactionId });
  }

  #record(details: EventArguments): Promise<void> {
    const { stack, server } = this.adminContext;
    const signers = [commonName(this.#identity.certificate)];
    return recordSignature({ stack, members: [{ server }] }, { signers, ...details });
  }

  /** Reads a channel's verified genesis block and configuration from the orderers. */
  reader(channel: ChannelTrust): ChannelReader {
    const { organization, trustedBlocks } = this.adminContext;
    return new ChannelReader(
      { own: [organization.mspId], trustedBlocks, ...channel },
      this.#orderers(channel.channel),
      this.deadline,
    );
  }

  /** Returns a channel's height. Uses the median, so that one faulty orderer out of three cannot inflate it. */
  orderedHeight(channel: string): Promise<number> {
    return pollUntil(this.deadline, `an orderer to report the height of ${channel}`, async () => {
      const responses = await Promise.allSettled(
        this.#orderers(channel).map((one) => one.block(channel, "newest")),
      );
      const heights = responses
        .flatMap((one) =>
          one.status === "fulfilled" && one.value instanceof Uint8Array
            ? readBlock(one.value).number + 1
            : [],
        )
        .sort((a, b) => a - b);
      const median = heights[(heights.length - 1) >> 1];
      return median === undefined ? { observed: "no orderer delivers its latest block" } : { done: median };
    });
  }

  /** Reads a range of blocks from a peer, each with the private data that it has. Waits for blocks that it lacks. */
  async deliverWithPrivateData(
    { node, tlsCaCertificate }: Target,
    channel: string,
    {
      first,
      last,
      dial,
    }: { readonly first: number; readonly last: number; readonly dial?: ServiceHandle["dial"] | undefined },
    onBlock: (number: number, delivered: peer.BlockAndPrivateData) => "continue" | "stop",
  ): Promise<void> {
    const at = (number: number) =>
      create(orderer.SeekPosition, { specified: create(orderer.SeekSpecified, { number }) });
    const seek = create(orderer.SeekInfo, { start: at(first), stop: at(last) });
    const reader = readerOf(this.#identity);
    const origin = { timestamp: new Date(), nonce: randomBytes(24) };
    const request = await signAs(reader, ordererEnvelope("DELIVER_SEEK_INFO", channel, origin, reader, seek));
    let next = first;
    const isLast = (bytes: Uint8Array) => {
      const response = peer.DeliverResponse.deserializeBinary(bytes);
      const delivered = response.getBlockAndPrivateData();
      const Failure = response.getStatus() === forbidden ? DeliveryDenied : Error;
      if (delivered?.getBlock()?.getHeader()?.getNumber() !== next)
        throw new Failure(`block ${next} was not delivered (status ${response.getStatus()})`);
      return onBlock(next, delivered) === "stop" || next++ === last;
    };
    const stream = await (dial ?? (await this.#runtime.to(this.#located(node))).dial)(
      node.address,
      node.port,
    );
    const server = { name: node.name, ca: tlsCaCertificate };
    await grpcCall(stream, server, "/protos.Deliver/DeliverWithPrivateData", request, callSeconds, isLast);
  }

  #propose(call: ChaincodeCall, identity: SigningIdentity): Promise<Proposal> {
    return signAs(identity, proposalOf(call, identity, { timestamp: new Date(), nonce: randomBytes(24) }));
  }

  async #transaction(
    proposal: Proposal,
    responses: readonly peer.ProposalResponse[],
  ): Promise<Uint8Array | RequestFailure> {
    const unsigned = transactionOf(proposal, responses);
    return unsigned
      ? signAs(this.#identity, unsigned)
      : { failure: "conflict", reason: "the peers' results differ" };
  }

  async #endorse(target: Target, { signed }: Proposal, seconds: number): Promise<Endorsed> {
    try {
      const bytes = await this.#callPeer(target, "/protos.Endorser/ProcessProposal", signed, seconds);
      const response = peer.ProposalResponse.deserializeBinary(bytes);
      const { status, message } = response.getResponse()?.toObject() ?? { status: 500, message: "no result" };
      // Fabric treats a status of 400 or above as an error.
      return status < 400 ? { response } : { refused: { failure: classify(message), reason: message } };
    } catch (error) {
      return { refused: failureOf(error) };
    }
  }

  async #send(
    channel: string,
    what: string,
    send: (orderer: OrdererClient) => Promise<OrdererRefusal | undefined>,
  ): Promise<RequestFailure | undefined> {
    const how = { deadline: this.deadline, what, first: this.#turn };
    this.#turn += 1;
    const response = await sendToAnyOrderer(this.#orderers(channel), how, send);
    if (!response) return undefined;
    const reason = `${response.status} ${response.info}`.trim();
    return { failure: classify(reason), reason };
  }

  /** Waits until a peer has committed a transaction. */
  async #commitStatus(
    target: Target,
    channel: string,
    transactionId: string,
  ): Promise<Pick<Submitted, "status" | "block">> {
    const request = new gateway.CommitStatusRequest();
    request.setChannelId(channel);
    request.setTransactionId(transactionId);
    request.setIdentity(creatorOf(this.#identity));
    const bytes = request.serializeBinary();
    const envelope = await signAs(this.#identity, {
      content: bytes,
      withSignature: (signature) => encode(gateway.SignedCommitStatusRequest, { request: bytes, signature }),
    });
    const method = "/gateway.Gateway/CommitStatus";
    const response = await this.#callPeer(target, method, envelope, blockSeconds);
    const known = gateway.CommitStatusResponse.deserializeBinary(response);
    return { status: validationName(known.getResult()), block: known.getBlockNumber() };
  }

  async #callPeer(target: Target, method: string, message: Uint8Array, seconds: number): Promise<Uint8Array> {
    const { node, tlsCaCertificate } = target;
    const dial = async () => (await this.#runtime.to(this.#located(node))).dial(node.address, node.port);
    const route = { owner: this.#runtime, endpoint: `${node.address}:${node.port}`, dial };
    return grpcCall(route, { name: node.name, ca: tlsCaCertificate }, method, message, seconds);
  }

  #orderers(channel: string): OrdererClient[] {
    const { orderers, organization, relays = {} } = this.adminContext;
    const peers = Object.hasOwn(relays, channel) ? relays[channel] : undefined;
    const { tlsCaCertificate } = peers ? organization : orderers;
    return (peers ?? orderers.nodes).map((node) => {
      const { name, address: host, port } = node;
      return new OrdererClient(
        { name, host, port, tlsCaCertificate, ...this.#located(node), ...(peers && { isRelay: true }) },
        this.#identity,
        this.#runtime,
      );
    });
  }

  /** Returns the location from which a node is dialled: the organisation's own server. */
  #located({ name }: FabricNode) {
    const { stack, server } = this.adminContext;
    return { container: `${stack}-${name}`, server };
  }
}

/**
 * Returns an action that runs `work` as the identity in the action's secrets. It does nothing while `isAbsent` is set, which
 * means that the organisation still waits for admission to the channel.
 */
export function adminAction<Spec extends { readonly adminContext: AdminContext }, Result>(
  work: (client: OrganizationClient, spec: Spec, previous: Partial<Result> | undefined) => Promise<Result>,
): Action<Spec & { readonly isAbsent?: true }, Secrets, Partial<Result> & { readonly isAbsent?: true }> {
  return {
    run: async (spec, secrets, previous) =>
      spec.isAbsent
        ? { ...({} as Partial<Result>), isAbsent: true }
        : (OrganizationClient.use(spec.adminContext, secrets, (client) =>
            work(client, spec, previous),
          ) as Promise<Partial<Result>>),
  };
}

/** gRPC status UNAVAILABLE: the server is unreachable or shutting down. */
const unavailable = 14;

/** Classifies a failed call. A gateway reports the errors of the endorsers in the details. */
function failureOf(error: unknown): RequestFailure {
  const causes = error instanceof GrpcError ? gatewayCauses(error) : [];
  const reason = causes.map(({ text }) => text).join("\n") || shortReason(error);
  const answered = error instanceof GrpcError && error.status !== unavailable;
  return { failure: answered ? classify(reason) : "unreachable", reason, mspId: causes[0]?.mspId };
}

/** Matches a rejected identity and a failed ACL (core/endorser/msgvalidation.go, core/aclmgmt). */
export const isDenied = (response: ChaincodeResponse) =>
  "failure" in response &&
  response.failure === "other" &&
  /access denied|failed evaluating policy/i.test(response.reason);

type Endorsed =
  | { readonly response: peer.ProposalResponse; readonly refused?: undefined }
  | { readonly refused: RequestFailure; readonly response?: undefined };
