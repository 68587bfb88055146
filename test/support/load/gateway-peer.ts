import { createPrivateKey } from "node:crypto";
import * as grpc from "@grpc/grpc-js";
import { connect, type Gateway, hash, type Signer, signers } from "@hyperledger/fabric-gateway";
import { gateway as gatewayProto, msp, peer } from "@hyperledger/fabric-protos";
import type { FabricNode, OperatedOrganization } from "../../../src/steps/fabric/specs.js";

/** The signing identity of an organisation's user. */
export interface UserCredentials {
  readonly mspId: string;
  /** PEM. */
  readonly certificate: string;
  /** Private key, PEM. */
  readonly key: string;
}

/** A peer's endpoint and the CA that must have issued its TLS certificate. */
export interface PeerEndpoint extends FabricNode {
  /** PEM. */
  readonly tlsCaCertificate: string;
}

/** Timeouts per call. A healthy network on two CPUs responds within a second; a commit waits for a block. */
const callSeconds = { endorse: 10, submit: 10, status: 15, query: 10 } as const;

/** An endorsed transaction that has not been submitted. */
export interface Endorsed {
  getTransactionId(): string;
  /** Submits the transaction. @throws Error if no orderer acknowledged it, although one may still have accepted it */
  submit(): Promise<unknown>;
}

/** A user's connection to one peer, for its Gateway service and for direct queries. */
export class GatewayPeer {
  readonly name: string;
  readonly #client: grpc.Client;
  readonly #gateway: Gateway;
  readonly #signer: Signer;
  readonly #user: UserCredentials;

  constructor(node: PeerEndpoint, user: UserCredentials) {
    this.name = node.name;
    this.#user = user;
    this.#client = new grpc.Client(
      `${node.address}:${node.port}`,
      grpc.credentials.createSsl(Buffer.from(node.tlsCaCertificate)),
      {
        "grpc.ssl_target_name_override": node.name,
        "grpc.default_authority": node.name,
        // Reconnect quickly to a recovered peer. gRPC's default backoff grows to two minutes.
        "grpc.initial_reconnect_backoff_ms": 500,
        "grpc.max_reconnect_backoff_ms": 2_000,
      },
    );
    this.#signer = signers.newPrivateKeySigner(createPrivateKey(user.key));
    this.#gateway = connect({
      client: this.#client,
      identity: { mspId: user.mspId, credentials: Buffer.from(user.certificate) },
      signer: this.#signer,
      hash: hash.sha256,
      endorseOptions: () => within(callSeconds.endorse),
      submitOptions: () => within(callSeconds.submit),
      commitStatusOptions: () => within(callSeconds.status),
    });
  }

  /** Requests endorsement of a call. @throws GatewayError if that fails, in which case nothing reached an orderer */
  async endorse(channel: string, chaincode: string, call: readonly [string, ...string[]]): Promise<Endorsed> {
    const [name, ...args] = call;
    const proposal = this.#gateway
      .getNetwork(channel)
      .getContract(chaincode)
      .newProposal(name, { arguments: args });
    return await proposal.endorse();
  }

  /**
   * Waits until this peer has the transaction in its ledger.
   * @returns Fabric's validation code; 0 is VALID
   * @throws GatewayError if the call times out
   */
  async commitStatus(channel: string, transactionId: string): Promise<number> {
    const creator = new msp.SerializedIdentity();
    creator.setMspid(this.#user.mspId);
    creator.setIdBytes(Buffer.from(this.#user.certificate));
    const request = new gatewayProto.CommitStatusRequest();
    request.setChannelId(channel);
    request.setTransactionId(transactionId);
    request.setIdentity(creator.serializeBinary());
    const signed = new gatewayProto.SignedCommitStatusRequest();
    signed.setRequest(request.serializeBinary());
    const unsigned = this.#gateway.newCommit(signed.serializeBinary());
    return (await unsigned.getStatus()).code;
  }

  /**
   * Queries the chaincode on this peer directly, bypassing the Gateway service, which would choose a peer itself.
   * @returns the response, or the chaincode's error
   */
  async query(
    channel: string,
    chaincode: string,
    call: readonly [string, ...string[]],
    encoding: BufferEncoding = "utf8",
  ): Promise<{ readonly answer: string } | { readonly refused: string }> {
    const [name, ...args] = call;
    const proposal = this.#gateway
      .getNetwork(channel)
      .getContract(chaincode)
      .newProposal(name, { arguments: args });
    const unsigned = gatewayProto.ProposedTransaction.deserializeBinary(proposal.getBytes()).getProposal();
    if (!unsigned) throw new Error("the proposal is empty");
    unsigned.setSignature(await this.#signer(proposal.getDigest()));
    const response = (await this.#endorser(unsigned)).getResponse();
    const payload = Buffer.from(response?.getPayload_asU8() ?? []).toString(encoding);
    return response?.getStatus() === 200
      ? { answer: payload }
      : { refused: `${response?.getStatus() ?? "no status"} ${response?.getMessage() ?? ""}` };
  }

  close(): void {
    this.#gateway.close();
    this.#client.close();
  }

  #endorser(proposal: peer.SignedProposal): Promise<peer.ProposalResponse> {
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest(
        "/protos.Endorser/ProcessProposal",
        (message: peer.SignedProposal) => Buffer.from(message.serializeBinary()),
        (bytes: Buffer) => peer.ProposalResponse.deserializeBinary(bytes),
        proposal,
        new grpc.Metadata(),
        within(callSeconds.query),
        (error, response) => {
          if (error) reject(error);
          else if (response) resolve(response);
          else reject(new Error("empty response"));
        },
      );
    });
  }
}

/** Returns the endpoints of an organisation's peers. */
export function peersOf(organization: OperatedOrganization): PeerEndpoint[] {
  const { tlsCaCertificate, peers } = organization;
  return peers.map((node) => ({ ...node, tlsCaCertificate }));
}

function within(seconds: number): grpc.CallOptions {
  return { deadline: Date.now() + seconds * 1000 };
}
