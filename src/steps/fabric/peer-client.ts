import type { Duplex } from "node:stream";
import { gateway, peer } from "@hyperledger/fabric-protos";
import { grpcCall } from "../../runtime/grpc.js";
import {
  creatorOf,
  type Proposal,
  type SigningIdentity,
  signContent,
} from "../../topology/fabric/blocks/index.js";
import { tlsOver } from "../tls-over.js";
import type { Target } from "./targets.js";

/** A client for a peer's client port, acting as one identity. The private key is never sent to a server. */
export class PeerClient {
  readonly #target: Target;
  readonly #identity: SigningIdentity;
  readonly #dial: () => Promise<Duplex>;

  /** @param dial opens a connection to the peer's client port */
  constructor(target: Target, identity: SigningIdentity, dial: () => Promise<Duplex>) {
    this.#target = target;
    this.#identity = identity;
    this.#dial = dial;
  }

  /** Returns the peer's signed proposal response. @throws GrpcError, or Error on a timeout */
  async endorse({ signed }: Proposal, seconds: number): Promise<peer.ProposalResponse> {
    const response = await this.#call("/protos.Endorser/ProcessProposal", signed, seconds);
    return peer.ProposalResponse.deserializeBinary(response);
  }

  /** Waits until the peer has committed a transaction. @returns Fabric's validation code, e.g. `VALID` */
  async commitStatus(channel: string, transactionId: string, seconds: number): Promise<string> {
    const request = new gateway.CommitStatusRequest();
    request.setChannelId(channel);
    request.setTransactionId(transactionId);
    request.setIdentity(creatorOf(this.#identity));
    const bytes = request.serializeBinary();
    const envelope = new gateway.SignedCommitStatusRequest();
    envelope.setRequest(bytes);
    envelope.setSignature(signContent(bytes, this.#identity));
    const response = await this.#call("/gateway.Gateway/CommitStatus", envelope.serializeBinary(), seconds);
    const code = gateway.CommitStatusResponse.deserializeBinary(response).getResult();
    return Object.entries(peer.TxValidationCode).find(([, value]) => value === code)?.[0] ?? String(code);
  }

  async #call(method: string, message: Uint8Array, seconds: number): Promise<Uint8Array> {
    const { node, tlsCaCertificate } = this.#target;
    const socket = await tlsOver(await this.#dial(), node.name, { ca: tlsCaCertificate }, "h2");
    const [response] = await grpcCall(socket, method, message, () => true, seconds);
    if (!response) throw new Error("empty response");
    return response;
  }
}
