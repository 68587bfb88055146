import { randomBytes } from "node:crypto";
import { common, orderer } from "@hyperledger/fabric-protos";
import { grpcCall } from "../../runtime/grpc.js";
import { limits } from "../../runtime/limits.js";
import type { Runtime } from "../../runtime/runtime.js";
import { lastConfigIn, type SigningIdentity, signedEnvelope } from "../../topology/fabric/blocks/index.js";
import { tlsOver } from "../tls-over.js";
import type { DialledOrderer } from "./specs.js";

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

  constructor(dialled: DialledOrderer, identity: SigningIdentity, runtime: Runtime) {
    this.orderer = dialled;
    this.#identity = identity;
    this.#runtime = runtime;
  }

  /** Fetches a channel's latest configuration block without verifying it. To build an update, use `ChannelReader`. */
  async configBlock(channel: string): Promise<Uint8Array | OrdererRefusal> {
    const newest = await this.block(channel, "newest");
    return newest instanceof Uint8Array ? this.block(channel, lastConfigIn(newest)) : newest;
  }

  /** Fetches a block by number. */
  async block(channel: string, which: number | "newest"): Promise<Uint8Array | OrdererRefusal> {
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
    const responses = await this.#call(
      "Deliver",
      signedEnvelope("DELIVER_SEEK_INFO", channel, origin(), this.#identity, seek),
    );
    const [first] = responses.map((response) => orderer.DeliverResponse.deserializeBinary(response));
    const block = first?.getBlock();
    return block ? block.serializeBinary() : refusal(first?.getStatus(), "");
  }

  /** Sends a channel configuration update. @returns the rejection, or undefined if accepted (but not yet applied) */
  update(channel: string, update: common.ConfigUpdateEnvelope): Promise<OrdererRefusal | undefined> {
    return this.broadcast(signedEnvelope("CONFIG_UPDATE", channel, origin(), this.#identity, update));
  }

  /** Submits a signed envelope for ordering. @returns the rejection, or undefined if accepted (but not yet ordered) */
  async broadcast(envelope: Uint8Array): Promise<OrdererRefusal | undefined> {
    const [reply] = await this.#call("Broadcast", envelope);
    if (!reply) return refusal(undefined, "no response");
    const response = orderer.BroadcastResponse.deserializeBinary(reply);
    return response.getStatus() === common.Status.SUCCESS
      ? undefined
      : refusal(response.getStatus(), response.getInfo());
  }

  async #call(method: "Broadcast" | "Deliver", message: Uint8Array): Promise<Uint8Array[]> {
    const { name, host, port, tlsCaCertificate } = this.orderer;
    const service = await this.#runtime.to(this.orderer);
    const socket = await tlsOver(await service.dial(host, port), name, { ca: tlsCaCertificate }, "h2");
    const seconds = method === "Deliver" ? limits.blockSeconds : limits.answerSeconds;
    return grpcCall(socket, `/orderer.AtomicBroadcast/${method}`, message, () => true, seconds);
  }
}

const origin = () => ({ timestamp: new Date(), nonce: randomBytes(24) });

function refusal(status: number | undefined, info: string): OrdererRefusal {
  const name = Object.entries(common.Status).find(([, value]) => value === status)?.[0];
  return { status: name ?? "UNKNOWN", info };
}
