/** Reads and changes the channel `trade` without any of a stack's checks. */

import { randomBytes } from "node:crypto";
import { OrdererClient } from "../../../src/actions/fabric/orderer-client.js";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import {
  configOf,
  configUpdate,
  type SigningIdentity,
  updateEnvelope,
} from "../../../src/protocols/fabric/blocks/index.js";
import { Deadline, pollUntil } from "../../../src/runtime/poll.js";
import type { DialledOrderer } from "../../../src/topology/fabric/state/specs.js";
import { direct } from "../../support/actions/fabric/loopback-orderers.js";
import type { Edit } from "../../support/protocols/blocks/edits.js";
import { unverifiableSignature } from "../../support/protocols/blocks/hostile.js";
import { signUpdate } from "../../support/protocols/blocks/signed.js";

/** Returns an organisation with one of its users. */
export function memberIn({ organizations }: Operations, name: string, user = "Admin") {
  const organization = organizations.find((one) => one.name === name);
  const identity = organization?.identities[user];
  if (!identity) throw new Error(`the stack has no ${user} of ${name}`);
  return { ...organization, certificate: identity.certificate, privateKey: identity.key };
}

export class ManualClient {
  readonly #client: OrdererClient;
  readonly #identity: SigningIdentity;

  /** Connects to the stack's second orderer, which is never behind NAT or a jump host. */
  constructor({ orderers: { nodes, tlsCaCertificate } }: Operations, identity: SigningIdentity) {
    const { name, address: host, port } = nodes[1] ?? {};
    this.#client = new OrdererClient(
      { name, host, port, tlsCaCertificate } as DialledOrderer,
      identity,
      direct,
    );
    this.#identity = identity;
  }

  /** @throws Error with the orderer's status */
  async config() {
    const block = await this.#client.configBlock("trade");
    if (block instanceof Uint8Array) return configOf(block);
    throw new Error(block.status);
  }

  /** Returns the signed update for an edit. */
  async sign(edit: Edit) {
    const { root } = await this.config();
    const to = root.cloneMessage();
    edit(to);
    const update = configUpdate("trade", root, to);
    if (!update) throw new Error("the edit changes nothing");
    return updateEnvelope(update, [signUpdate(update, this.#identity, randomBytes(24))]);
  }

  /** Submits an edit with only this identity's signature, and waits for its block. */
  async update(edit: Edit, signature?: "unverifiable"): Promise<void> {
    const { number } = await this.config();
    const envelope = await this.sign(edit);
    if (signature)
      envelope.setSignaturesList([unverifiableSignature(envelope.getConfigUpdate_asU8(), this.#identity)]);
    const refusal = await this.#client.update("trade", envelope);
    if (refusal) throw new Error(JSON.stringify(refusal));
    await pollUntil(new Deadline(60), "the update's block", async () =>
      (await this.config()).number > number ? { done: true } : { observed: `block ${number}` },
    );
  }
}
