import { generateKeyPairSync } from "node:crypto";
import { common } from "@hyperledger/fabric-protos";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { issue } from "../../../../dev/lab/stubs/testing/certificates.js";
import { forged } from "../../../../test/support/protocols/blocks/edits.js";
import { bftChannel, origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import {
  channelRoot,
  type Genesis,
  genesisBlock,
  nextChange,
} from "../../../protocols/fabric/blocks/index.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import type { TlsClient } from "../../tls-over.js";
import { OrdererClient } from "../orderer-client.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { Participation } from "./participation.js";

const ca = issue({ commonName: "ca", unit: "ca", kind: "ec", ca: true });

/** The orderers that received an update, and the channel's latest configuration. */
const got: string[] = [];
let block: Uint8Array = new Uint8Array();

beforeEach(() => {
  got.length = 0;
  vi.spyOn(OrdererClient.prototype, "configBlock").mockImplementation(async () => block);
  vi.spyOn(OrdererClient.prototype, "update").mockImplementation(async function (this: OrdererClient) {
    got.push(this.orderer.name);
    // The first orderer does not forward the update.
    if (got.includes("orderer2")) block = withSequence(block, 1);
    return undefined;
  });
});
afterEach(() => vi.restoreAllMocks());

test("on BFT an update is sent to every orderer, because the first may not forward it", async () => {
  await changeBatch(bftChannel);
  expect([...new Set(got)].sort()).toEqual(["orderer0", "orderer1", "orderer2"]);
});

test("on Raft an update is sent to one orderer, which forwards it to the leader", async () => {
  const changed = changeBatch(raftChannel);
  await vi.waitFor(() => expect(got).toEqual(["orderer0"]));
  block = withSequence(block, 1);
  await changed;
  expect(got).toEqual(["orderer0"]);
});

test("an update is retried when an orderer has just lost its leader", async () => {
  vi.spyOn(OrdererClient.prototype, "update").mockImplementation(async function (this: OrdererClient) {
    got.push(this.orderer.name);
    const info = "0 out of 3 nodes are alive, configuration will result in quorum loss";
    if (got.length < 3) return { status: "BAD_REQUEST", info };
    block = withSequence(block, 1);
    return undefined;
  });
  await changeBatch(raftChannel);
  expect(got).toEqual(["orderer0", "orderer1", "orderer2"]);
});

test.each([
  { first: "lacks the channel", answer: { status: "BAD_REQUEST", info: "channel does not exist" } },
  { first: "accepts the update and drops it", answer: undefined },
])(
  "on Raft, an update is sent to the next orderer if the first orderer $first",
  { timeout: 20_000 },
  async ({ answer }) => {
    vi.spyOn(OrdererClient.prototype, "update").mockImplementation(async function (this: OrdererClient) {
      got.push(this.orderer.name);
      if (this.orderer.name === "orderer0") return answer;
      block = withSequence(block, 1);
      return undefined;
    });
    await changeBatch(raftChannel);
    expect(got).toEqual(["orderer0", "orderer1"]);
  },
);

test("an update fails once every orderer has rejected it", async () => {
  vi.spyOn(OrdererClient.prototype, "update").mockResolvedValue({ status: "BAD_REQUEST", info: "no" });
  await expect(changeBatch(raftChannel)).rejects.toThrow(
    "rejected the update: orderer0: no; orderer1: no; orderer2: no",
  );
});

test("join does not wait for a new orderer, which receives no blocks until its organisation is in the channel", async () => {
  let requested = 0;
  vi.spyOn(Participation.prototype, "channel").mockImplementation(async () => {
    requested += 1;
    const reported = { name: "mychannel", height: 9 };
    return requested % 3 === 0
      ? { ...reported, consensusRelation: "follower", status: "onboarding" }
      : { ...reported, consensusRelation: "consenter", status: "active" };
  });
  await orderersOf().join("", channelRoot(bftChannel), "existing", []);
  expect(requested).toBe(3);
});

/** Submits an update of the channel's batch settings. */
async function changeBatch(given: Genesis): Promise<void> {
  const ours = <T>(all: readonly T[]) => all.map((one) => ({ ...one, caCertificate: ca.pem }));
  const channel = {
    ...given,
    organizations: ours(given.organizations),
    ordering: { ...given.ordering, organizations: ours(given.ordering.organizations) },
  };
  block = genesisBlock(channel, origin);
  const root = channelRoot(channel);
  const { ordering } = channel;
  const desired = { ...channel, ordering: { ...ordering, batch: { ...ordering.batch, maxMessageCount: 7 } } };
  const change = nextChange(root, channelRoot(desired), () => true);
  if (!change) throw new Error("no change was planned");
  const requested = orderersOf();
  const config = new common.Config();
  config.setChannelGroup(root);
  await requested.change(config, change);
}

/** Returns a client for three orderers, with all required signers. */
function orderersOf(): ChannelOrderers {
  const key = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey;
  const identity = {
    certificate: issue({ commonName: "Admin", unit: "admin", kind: "ec", ca: false, key, issuer: ca }).pem,
    privateKey: key.export({ format: "pem", type: "pkcs8" }).toString(),
  };
  const [sender, ...others] = ["OrdererMSP", "Org1MSP", "Org5MSP"].map((mspId) => ({ mspId, ...identity }));
  if (!sender) throw new Error("no signer");
  const orderers = ["orderer0", "orderer1", "orderer2"].map(
    (name) => ({ name, host: name, organization: "OrdererOrg", admin: {} }) as ChannelOrderer,
  );
  return new ChannelOrderers(
    { channel: "mychannel", orderers, deadlineSeconds: 15 },
    { stack: "test", sender, admins: [sender, ...others], clients: { OrdererOrg: {} as TlsClient } },
    {} as Runtime,
  );
}

/** Returns the configuration block with the given sequence number. */
function withSequence(bytes: Uint8Array, sequence: number): Uint8Array {
  return forged(bytes, (content) => content.getConfig()?.setSequence(sequence));
}
