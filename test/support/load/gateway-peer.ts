import { createPrivateKey } from "node:crypto";
import * as grpc from "@grpc/grpc-js";
import { connect, type Gateway, hash, type Signer, signers } from "@hyperledger/fabric-gateway";
import { common, discovery, gateway as gatewayProto, gossip, msp, peer } from "@hyperledger/fabric-protos";
import type { OperatedOrganization } from "../../../src/actions/fabric/specs.js";
import { create, encode } from "../../../src/protocols/fabric/blocks/message.js";
import type { FabricNode } from "../../../src/topology/fabric/state/specs.js";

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
        "grpc.max_receive_message_length": -1,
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
  async endorse(
    channel: string,
    chaincode: string,
    call: readonly [string, ...string[]],
    transientData: Readonly<Record<string, string>> = {},
  ): Promise<Endorsed> {
    const [name, ...args] = call;
    const proposal = this.#gateway
      .getNetwork(channel)
      .getContract(chaincode)
      .newProposal(name, { arguments: args, transientData });
    return await proposal.endorse();
  }

  /** Returns an endorsed and signed transaction, which an orderer accepts without a peer. */
  async envelopeOf(
    channel: string,
    chaincode: string,
    call: readonly [string, ...string[]],
    transientData: Readonly<Record<string, string>> = {},
  ): Promise<Uint8Array> {
    const [name, ...args] = call;
    const contract = this.#gateway.getNetwork(channel).getContract(chaincode);
    const transaction = await contract.newProposal(name, { arguments: args, transientData }).endorse();
    const envelope = gatewayProto.PreparedTransaction.deserializeBinary(transaction.getBytes()).getEnvelope();
    if (!envelope) throw new Error("the transaction is empty");
    envelope.setSignature(await this.#signer(transaction.getDigest()));
    return envelope.serializeBinary();
  }

  /**
   * Waits until this peer has the transaction in its ledger.
   * @returns Fabric's validation code; 0 is VALID
   * @throws GatewayError if the call times out
   */
  async commitStatus(channel: string, transactionId: string): Promise<number> {
    const request = new gatewayProto.CommitStatusRequest();
    request.setChannelId(channel);
    request.setTransactionId(transactionId);
    request.setIdentity(this.#creator());
    const signed = new gatewayProto.SignedCommitStatusRequest();
    signed.setRequest(request.serializeBinary());
    const unsigned = this.#gateway.newCommit(signed.serializeBinary());
    return (await unsigned.getStatus()).code;
  }

  /** Counts a channel's transactions by the MSP ID of their creators. Configuration changes have the empty ID. */
  async countTransactions(channel: string): Promise<{ blocks: number; senders: Map<string, number> }> {
    const network = this.#gateway.getNetwork(channel);
    const info = await network.getContract("qscc").evaluateTransaction("GetChainInfo", channel);
    const blocks = common.BlockchainInfo.deserializeBinary(info).getHeight();
    const senders = new Map<string, number>();
    const events = await network.getBlockEvents({ startBlock: 0n });
    for await (const block of events) {
      for (const bytes of block.getData()?.getDataList_asU8() ?? []) {
        const payload = common.Envelope.deserializeBinary(bytes).getPayload_asU8();
        const header = common.Payload.deserializeBinary(payload).getHeader() ?? new common.Header();
        const type = common.ChannelHeader.deserializeBinary(header.getChannelHeader_asU8()).getType();
        const creator = common.SignatureHeader.deserializeBinary(
          header.getSignatureHeader_asU8(),
        ).getCreator_asU8();
        const mspId =
          type === common.HeaderType.CONFIG
            ? ""
            : msp.SerializedIdentity.deserializeBinary(creator).getMspid();
        senders.set(mspId, (senders.get(mspId) ?? 0) + 1);
      }
      if (block.getHeader()?.getNumber() === blocks - 1) break;
    }
    events.close();
    return { blocks, senders };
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
    const reply = await this.#call("/protos.Endorser/ProcessProposal", unsigned.serializeBinary());
    const response = peer.ProposalResponse.deserializeBinary(reply).getResponse();
    const payload = Buffer.from(response?.getPayload_asU8() ?? []).toString(encoding);
    return response?.getStatus() === 200
      ? { answer: payload }
      : { refused: `${response?.getStatus() ?? "no status"} ${response?.getMessage() ?? ""}` };
  }

  /** Returns the `host:port` of a channel's orderers and peers, as reported by service discovery. */
  async discover(channel: string): Promise<string[]> {
    const payload = encode(discovery.Request, {
      authentication: create(discovery.AuthInfo, { clientIdentity: this.#creator() }),
      queriesList: [
        create(discovery.Query, { channel, configQuery: new discovery.ConfigQuery() }),
        create(discovery.Query, { channel, peerQuery: new discovery.PeerMembershipQuery() }),
      ],
    });
    const signature = await this.#signer(hash.sha256(payload));
    const request = create(discovery.SignedRequest, { payload, signature });
    const response = await this.#call("/discovery.Discovery/Discover", request.serializeBinary());
    const [config, membership] = discovery.Response.deserializeBinary(response).getResultsList();
    const orderers = [...(config?.getConfigResult()?.getOrderersMap().entries() ?? [])]
      .flatMap(([, endpoints]) => endpoints.getEndpointList())
      .map((endpoint) => `${endpoint.getHost()}:${endpoint.getPort()}`);
    const peers = [...(membership?.getMembers()?.getPeersByOrgMap().entries() ?? [])]
      .flatMap(([, all]) => all.getPeersList())
      .map((one) =>
        gossip.GossipMessage.deserializeBinary(
          one.getMembershipInfo()?.getPayload_asU8() ?? new Uint8Array(),
        ),
      )
      .flatMap((message) => message.getAliveMsg()?.getMembership()?.getEndpoint() ?? []);
    return [...orderers, ...peers];
  }

  close(): void {
    this.#gateway.close();
    this.#client.close();
  }

  #creator(): Uint8Array {
    const creator = new msp.SerializedIdentity();
    creator.setMspid(this.#user.mspId);
    creator.setIdBytes(Buffer.from(this.#user.certificate));
    return creator.serializeBinary();
  }

  #call(method: string, request: Uint8Array): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      this.#client.makeUnaryRequest(
        method,
        (message: Uint8Array) => Buffer.from(message),
        (bytes: Buffer) => bytes,
        request,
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
