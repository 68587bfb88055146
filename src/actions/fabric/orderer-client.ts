import { randomBytes } from "node:crypto";
import { common, gateway, google, orderer } from "@hyperledger/fabric-protos";
import {
  lastConfigIn,
  ordererEnvelope,
  readBlock,
  type SigningIdentity,
} from "../../protocols/fabric/blocks/index.js";
import { encode } from "../../protocols/fabric/blocks/message.js";
import { GrpcError, grpcCall } from "../../runtime/grpc.js";
import { limits } from "../../runtime/limits.js";
import type { Runtime } from "../../runtime/runtime.js";
import type { DialledOrderer, Relays } from "../../topology/fabric/state/specs.js";
import { asSignerError, SignerError } from "../signer-error.js";
import { readAs, signAs } from "./identity.js";
import type { ConfigureChannelSecrets } from "./specs.js";

/** The reason why an orderer delivered no block or rejected a message. */
export interface OrdererRefusal {
  /** Name of Fabric's status, e.g. `NOT_FOUND` or `SERVICE_UNAVAILABLE`. */
  readonly status: string;
  readonly info: string;
}

/** A client for an orderer's client port, acting as one identity. The private key is never sent to a server. */
export class OrdererClient {
  readonly orderer: DialledOrderer;
  readonly #identity: SigningIdentity;
  readonly #runtime: Runtime;

  #connectSeconds: number | undefined;

  constructor(dialled: DialledOrderer, identity: SigningIdentity, runtime: Runtime) {
    this.orderer = dialled;
    this.#identity = identity;
    this.#runtime = runtime;
  }

  /** Fetches a channel's latest configuration block without verifying it. To build an update, use `ChannelReader`. */
  async configBlock(channel: string): Promise<Uint8Array | OrdererRefusal> {
    const newest = await this.block(channel, "newest");
    if (!(newest instanceof Uint8Array)) return newest;
    const number = lastConfigIn(newest);
    return number === readBlock(newest).number ? newest : this.block(channel, number);
  }

  /** Fetches a block by number. */
  block(channel: string, which: number | "newest"): Promise<Uint8Array | OrdererRefusal> {
    return readAs(
      this.#identity,
      (reader) => this.#deliver(channel, which, reader),
      (response) => "status" in response && response.status === "FORBIDDEN",
    );
  }

  async #deliver(channel: string, which: number | "newest", reader: SigningIdentity) {
    const at = new orderer.SeekPosition();
    if (which === "newest") at.setNewest(new orderer.SeekNewest());
    else {
      const specified = new orderer.SeekSpecified();
      specified.setNumber(which);
      at.setSpecified(specified);
    }
    const seek = new orderer.SeekInfo();
    seek.setStart(at);
    seek.setStop(at);
    seek.setBehavior(orderer.SeekInfo.SeekBehavior.FAIL_IF_NOT_READY);
    // A peer's response has the same encoding as an orderer's.
    const reply = await this.#call(
      this.orderer.isRelay ? "/protos.Deliver/Deliver" : "/orderer.AtomicBroadcast/Deliver",
      await signAs(reader, ordererEnvelope("DELIVER_SEEK_INFO", channel, origin(), reader, seek)),
      limits.blockSeconds,
    );
    const first = orderer.DeliverResponse.deserializeBinary(reply);
    const block = first.getBlock();
    return block ? block.serializeBinary() : refusal(first.getStatus(), "");
  }

  /**
   * Sends a channel configuration update.
   * @param substitutes the senders to try if this identity's signer fails
   * @returns the rejection, or undefined if accepted (but not yet applied)
   * @throws SignerError
   */
  async update(
    channel: string,
    update: common.ConfigUpdateEnvelope,
    substitutes: readonly SigningIdentity[] = [],
  ): Promise<OrdererRefusal | undefined> {
    let failure: SignerError | undefined;
    for (const sender of [
      this.#identity,
      ...substitutes.filter(({ mspId }) => mspId !== this.#identity.mspId),
    ]) {
      const unsigned = ordererEnvelope("CONFIG_UPDATE", channel, origin(), sender, update);
      const envelope = await signAs(sender, unsigned).catch(asSignerError);
      if (!(envelope instanceof SignerError)) return this.broadcast(envelope);
      failure ??= envelope;
    }
    throw failure;
  }

  /** Returns a client that soon gives up on an orderer that hangs or is off, for a caller that has others to try. */
  withShortTimeout(): OrdererClient {
    const client = new OrdererClient(this.orderer, this.#identity, this.#runtime);
    client.#connectSeconds = limits.answerSeconds;
    return client;
  }

  /** Submits a signed envelope for ordering. @returns the rejection, or undefined if accepted (but not yet ordered) */
  async broadcast(envelope: Uint8Array): Promise<OrdererRefusal | undefined> {
    if (this.orderer.isRelay) return this.#relay(common.Envelope.deserializeBinary(envelope));
    const reply = await this.#call("/orderer.AtomicBroadcast/Broadcast", envelope, limits.answerSeconds);
    const response = orderer.BroadcastResponse.deserializeBinary(reply);
    return response.getStatus() === common.Status.SUCCESS
      ? undefined
      : refusal(response.getStatus(), response.getInfo());
  }

  async #relay(preparedTransaction: common.Envelope): Promise<OrdererRefusal | undefined> {
    const header = common.Payload.deserializeBinary(preparedTransaction.getPayload_asU8()).getHeader();
    const own = common.ChannelHeader.deserializeBinary(header?.getChannelHeader_asU8() ?? Buffer.of());
    const request = { channelId: own.getChannelId(), transactionId: own.getTxId(), preparedTransaction };
    try {
      await this.#call(
        "/gateway.Gateway/Submit",
        encode(gateway.SubmitRequest, request),
        limits.blockSeconds,
      );
      return undefined;
    } catch (error) {
      if (!(error instanceof GrpcError)) throw error;
      // A gateway reports an orderer's rejection as text (internal/pkg/gateway/submit.go).
      const text = [error.message, ...gatewayCauses(error).map(({ text }) => text)].join("; ");
      const [, status = "SERVICE_UNAVAILABLE", info = text] =
        /from orderer: (?:status=)?([A-Z_]+)(?:, info=(.*))?/s.exec(text) ?? [];
      // A follower knows no such channel. The gateway chooses an orderer at random, so another attempt can succeed.
      const isFollower = /channel creation request not allowed|channel does not exist/.test(info);
      return { status: isFollower ? "SERVICE_UNAVAILABLE" : status, info };
    }
  }

  async #call(path: string, message: Uint8Array, seconds: number): Promise<Uint8Array> {
    const { name, host, port, tlsCaCertificate } = this.orderer;
    const dial = async () => (await this.#runtime.to(this.orderer)).dial(host, port);
    const route = {
      owner: this.#runtime,
      endpoint: `${host}:${port}`,
      connectSeconds: this.#connectSeconds,
      dial,
    };
    return grpcCall(route, { name, ca: tlsCaCertificate }, path, message, seconds);
  }
}

/** Returns the clients that read a channel and submit its updates: those of its relays, or else of its orderers. */
export function channelClients(
  {
    orderers,
    relays,
  }: { readonly orderers: readonly DialledOrderer[]; readonly relays?: Relays | undefined },
  { sender, admins }: Pick<ConfigureChannelSecrets, "sender" | "admins">,
  runtime: Runtime,
): OrdererClient[] {
  const identity = (relays && admins.find(({ mspId }) => mspId === relays.mspId)) ?? sender;
  return (relays?.peers ?? orderers).map((node) => new OrdererClient(node, identity, runtime));
}

/** Returns the errors of the endorsers or orderers that a gateway reports in the details of its own. */
export function gatewayCauses({ details }: GrpcError): { readonly mspId: string; readonly text: string }[] {
  return google.rpc.Status.deserializeBinary(details)
    .getDetailsList()
    .map((one) => gateway.ErrorDetail.deserializeBinary(one.getValue_asU8()))
    .map((one) => ({ mspId: one.getMspId(), text: `${one.getMspId()}: ${one.getMessage()}` }));
}

const origin = () => ({ timestamp: new Date(), nonce: randomBytes(24) });

function refusal(status: number | undefined, info: string): OrdererRefusal {
  const name = Object.entries(common.Status).find(([, value]) => value === status)?.[0];
  return { status: name ?? "UNKNOWN", info };
}
