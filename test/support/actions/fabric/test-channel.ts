import { randomBytes } from "node:crypto";
import { common, msp } from "@hyperledger/fabric-protos";
import { updateChannel } from "../../../../src/actions/fabric/channel/configure-channel.js";
import { mergeManaged } from "../../../../src/actions/fabric/channel/managed.js";
import { OrdererClient } from "../../../../src/actions/fabric/orderer-client.js";
import {
  configOf,
  configUpdate,
  type Genesis,
  genesisBlock,
  proposalOf,
  readBlock,
  type SigningIdentity,
  updateEnvelope,
} from "../../../../src/protocols/fabric/blocks/index.js";
import { Deadline, pollUntil } from "../../../../src/runtime/poll.js";
import type { Applied, Managed } from "../../../../src/topology/fabric/changes/managed.js";
import type { Edit } from "../../protocols/blocks/edits.js";
import { origin } from "../../protocols/blocks/network.js";
import { signatureBy, signLocally, signUpdate } from "../../protocols/blocks/signed.js";
import { direct, type LoopbackOrderers } from "./loopback-orderers.js";

/** A channel on real orderers, with the action results that Pulumi would store in its state. */
export class TestChannel {
  readonly name = `c${randomBytes(4).toString("hex")}`;
  readonly genesis: Genesis;
  applied: Applied | undefined;
  readonly #network: LoopbackOrderers;
  readonly #firstBlock: Buffer;
  #managed: Managed | undefined;

  /** The MSP IDs whose keys the stack holds. Default: all. */
  own: readonly string[] | undefined;
  readonly trustedBlocks: string[] = [];

  constructor(
    network: LoopbackOrderers,
    orderers: number,
    own?: readonly string[],
    genesis: Partial<Genesis> = {},
  ) {
    this.own = own;
    this.#network = network;
    this.genesis = { ...network.genesis(this.name, orderers), ...genesis };
    this.#firstBlock = Buffer.from(genesisBlock(this.genesis, origin));
  }

  get genesisHash(): string {
    return readBlock(this.#firstBlock).hash;
  }

  /** Runs the actions `managed` and `configure-channel` for a stack file with these edits. */
  async up(edits: Partial<Genesis> = {}, siblings: readonly string[] = []): Promise<this> {
    const file = { kind: "application", desired: { ...this.genesis, ...edits } } as const;
    const managed = mergeManaged(this.#managed, file);
    this.#managed = managed;
    const orderers = this.#network.orderers.filter(({ port }) =>
      file.desired.ordering.organizations[0]?.endpoints.some((one) => one.endsWith(`:${port}`)),
    );
    const { admins, nodes = [], ...secrets } = this.#network.secrets;
    const isOwn = ({ mspId }: { readonly mspId: string }) => this.own?.includes(mspId) ?? true;
    this.applied = await updateChannel(
      {
        ...file,
        managed,
        siblings,
        orderers,
        channel: this.name,
        genesisHash: this.genesisHash,
        deadlineSeconds: 50,
      },
      {
        ...secrets,
        trustedBlocks: this.trustedBlocks,
        admins: admins.filter(isOwn),
        nodes: nodes.filter(isOwn),
        firstBlock: this.#firstBlock.toString("base64"),
      },
      this.applied,
      direct,
    );
    return this;
  }

  /** Returns the edits for `up` that change these fields of `ordering.batch`. */
  batch(changes: Partial<Genesis["ordering"]["batch"]>): Partial<Genesis> {
    const { ordering } = this.genesis;
    return { ordering: { ...ordering, batch: { ...ordering.batch, ...changes } } };
  }

  /** Returns a client for the first orderer. */
  client(identity = this.#network.secrets.sender): OrdererClient {
    const [first] = this.#network.orderers;
    if (!first) throw new Error("the orderers are not started");
    return new OrdererClient(first, identity, direct);
  }

  /** Waits until the first orderer has a configuration block numbered `atLeast` or higher, and returns that block. */
  config(atLeast = 0) {
    return pollUntil(new Deadline(30), `configuration block ${atLeast}`, async () => {
      const block = await this.client().configBlock(this.name);
      const found = block instanceof Uint8Array ? configOf(block) : undefined;
      return found && found.number >= atLeast ? { done: found } : { observed: "not yet" };
    });
  }

  /** Submits a transaction of this size. @throws Error when the orderer rejects it */
  async order(bytes: number): Promise<void> {
    const user = this.#network.identity("Org1", "User1");
    const call = { channel: this.name, chaincode: "any", function: "any", args: [] };
    const { proposal } = signLocally(
      user,
      proposalOf(call, user, { timestamp: new Date(), nonce: randomBytes(24) }),
    );
    const payload = new common.Payload();
    payload.setHeader(common.Header.deserializeBinary(proposal.getHeader_asU8()));
    payload.setData(new Uint8Array(bytes));
    const envelope = new common.Envelope();
    envelope.setPayload(payload.serializeBinary());
    envelope.setSignature(signatureBy(envelope.getPayload_asU8(), user));
    const refused = await this.client().broadcast(envelope.serializeBinary());
    if (refused) throw new Error(refused.info);
  }

  /** Returns the MSP IDs of the last update's signers. */
  async lastSigners(): Promise<string[]> {
    const payload = (await this.config()).lastUpdate?.getPayload_asU8() ?? new Uint8Array();
    return common.ConfigUpdateEnvelope.deserializeBinary(
      common.Payload.deserializeBinary(payload).getData_asU8(),
    )
      .getSignaturesList()
      .map((one) => common.SignatureHeader.deserializeBinary(one.getSignatureHeader_asU8()).getCreator_asU8())
      .map((creator) => msp.SerializedIdentity.deserializeBinary(creator).getMspid());
  }

  async canRead(identity: SigningIdentity): Promise<boolean> {
    const response = await this.client(identity).block(this.name, 0);
    if (response instanceof Uint8Array || response.status === "FORBIDDEN")
      return response instanceof Uint8Array;
    throw new Error(response.status);
  }

  /** Updates the channel directly, bypassing consortium's safety checks. @throws Error when the orderer rejects it */
  async updateManually(edit: Edit, signers = this.#network.secrets.admins): Promise<void> {
    const { root, number } = await this.config();
    const refused = await this.client().update(this.name, this.signed(root, edit, signers));
    if (refused) throw new Error(refused.info);
    await this.config(number + 1);
  }

  signed(root: common.ConfigGroup, edit: Edit, signers: readonly SigningIdentity[]) {
    const to = root.cloneMessage();
    edit(to);
    const update = configUpdate(this.name, root, to);
    if (!update) throw new Error("the edit changes nothing");
    return updateEnvelope(
      update,
      signers.map((signer) => signUpdate(update, signer, randomBytes(24))),
    );
  }
}
