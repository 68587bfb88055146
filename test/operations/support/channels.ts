import { generateKeyPairSync } from "node:crypto";
import type { common } from "@hyperledger/fabric-protos";
import { vi } from "vitest";
import { type Issued, issue } from "../../../dev/lab/stubs/testing/certificates.js";
import * as readers from "../../../src/actions/fabric/channel/channel-reader.js";
import { OrdererClient } from "../../../src/actions/fabric/orderer-client.js";
import { reviewProposal, updateProposal } from "../../../src/protocols/fabric/blocks/changes/proposal.js";
import { configOf, type Genesis, genesisBlock } from "../../../src/protocols/fabric/blocks/index.js";
import { forged } from "../../support/protocols/blocks/edits.js";
import { origin, raftChannel } from "../../support/protocols/blocks/network.js";
import type { Effects } from "./effects.js";

/** Issues a P-256 certificate. Without an issuer, it is that of a CA. */
export function certificate(name: string, issuer?: Issued): Issued {
  const key = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
  return issue({
    commonName: name,
    unit: name,
    kind: "ec",
    ca: !issuer,
    hasKeyId: !issuer,
    key,
    ...(issuer && { issuer }),
  });
}

function organization(mspId: string) {
  const ca = certificate(`ca.${mspId}`);
  const { pem, keyPem } = certificate("admin", ca);
  return {
    ca,
    msp: { mspId, caCertificate: ca.pem, tlsCaCertificate: ca.pem },
    admin: { mspId, certificate: pem, privateKey: keyPem },
  };
}

export const ordererOrg = organization("OrdererMSP");
export const org1 = organization("Org1MSP");
export const partner = organization("PartnerMSP");

/** The stack holds the keys of the ordering organisation and of Org1. */
export const administrators = { sender: ordererOrg.admin, admins: [ordererOrg.admin, org1.admin] };

export const consenters = [
  "orderer0.example.com",
  "orderer1.example.com",
  "orderer2.example.com",
  "orderer.partner.example",
].map((host) => ({ host, port: 7050, certificate: certificate(host, ordererOrg.ca).pem }));

/** Returns block 0 of a Raft channel of Org1 and the partner, with the first `size` of the {@link consenters}. */
export function firstBlock(channel: string, size = 3): Uint8Array {
  const ordering = {
    ...raftChannel.ordering,
    organizations: [{ ...ordererOrg.msp, endpoints: ["orderer0.example.com:7050"] }],
    consensus: { ...raftChannel.ordering.consensus, consenters: consenters.slice(0, size) },
  } as Genesis["ordering"];
  return genesisBlock({ ...raftChannel, channel, ordering, organizations: [org1.msp, partner.msp] }, origin);
}

/** Replaces the orderers' Broadcast and Deliver services. An update is applied only if it has enough signatures. */
export class FakeChannels {
  /** The channels that reject every update. */
  /** The refusal of an update that another one has overtaken. */
  conflict = "it is currently at version 1";
  readonly rejecting = new Set<string>();
  readonly #blocks = new Map<string, Uint8Array>();

  constructor(effects: Effects) {
    const blockOf = (channel: string) => this.#block(channel);
    class Reader {
      readonly configBlock: () => Promise<Uint8Array>;
      readonly requireProven = () => {};
      readonly witnessedGenesisHash = async () => "00";
      constructor({ channel }: { readonly channel: string }) {
        this.configBlock = async () => blockOf(channel);
      }
    }
    vi.spyOn(readers, "ChannelReader").mockImplementation(Reader as never);
    vi.spyOn(OrdererClient.prototype, "block").mockImplementation(async (channel) => blockOf(channel));
    vi.spyOn(OrdererClient.prototype, "update").mockImplementation(async (channel, envelope) => {
      effects.record(`update ${channel}`);
      const review = reviewProposal(updateProposal(envelope), this.root(channel));
      if (!review) return { status: "BAD_REQUEST", info: this.conflict };
      if (review.unmet.length > 0 || this.rejecting.has(channel))
        return { status: "BAD_REQUEST", info: "invalid update" };
      this.commit(channel, review.to);
      return undefined;
    });
  }

  /** Returns a copy of a channel's configuration. */
  root(channel: string): common.ConfigGroup {
    return configOf(this.#block(channel)).root.cloneMessage();
  }

  commit(channel: string, root: common.ConfigGroup): void {
    const next = forged(this.#block(channel), (content) => {
      const config = content.getConfig();
      config?.setSequence(config.getSequence() + 1);
      config?.setChannelGroup(root);
    });
    this.#blocks.set(channel, next);
  }

  #block(channel: string): Uint8Array {
    return this.#blocks.get(channel) ?? firstBlock(channel);
  }
}
