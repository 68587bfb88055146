import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { configtxOf, mspFolders } from "../../../../test/support/protocols/blocks/configtx.js";
import { configtxgen, decode } from "../../../../test/support/protocols/blocks/fabric-tools.js";
import { genesis, origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { genesisBlock, readBlock, readChannelConfig } from "./index.js";

/** The block's `sha256` and its `configtxlator proto_decode` output. */
const golden = JSON.parse(
  readFileSync(
    new URL("../../../../test/support/protocols/blocks/genesis.golden.json", import.meta.url),
    "utf8",
  ),
) as {
  sha256: string;
  block: unknown;
};
const block = genesisBlock(genesis, origin);

test("the same network, time and nonce produce the golden bytes", () => {
  expect(createHash("sha256").update(block).digest("hex")).toBe(golden.sha256);
  expect(Buffer.from(genesisBlock(genesis, origin)).equals(block)).toBe(true);
});

test("a different nonce produces a different block hash", () => {
  const other = genesisBlock(genesis, { ...origin, nonce: Buffer.alloc(24, 7) });
  expect(readBlock(other).hash).not.toBe(readBlock(block).hash);
});

test("the configuration round-trips through the genesis block", () => {
  expect(readChannelConfig(block)).toEqual({
    channel: "system-channel",
    block: 0,
    sequence: 0,
    organizations: [],
    ordering: {
      type: "kafka",
      kafkaBrokers: ["kafka1:9092", "kafka2:9092", "kafka3:9092", "kafka4:9092"],
      consenters: [],
      endpoints: ["orderer0.example.com:7050", "orderer1.example.com:7050", "orderer2.example.com:7050"],
      batch: { timeout: "2s", maxMessageCount: 10, absoluteMaxBytes: 10485760, preferredMaxBytes: 524288 },
    },
    capabilities: { channel: ["V2_0"], orderer: ["V2_0"], application: [] },
  });
});

test("a Raft channel lists its consenters", () => {
  const { organizations, ordering } = readChannelConfig(genesisBlock(raftChannel, origin));
  expect(organizations.map(({ mspId }) => mspId)).toEqual(["Org1MSP", "Org5MSP"]);
  expect(ordering).toMatchObject({
    type: "etcdraft",
    kafkaBrokers: [],
    consenters: ["10.0.1.31:7050", "10.0.1.32:7050", "10.0.1.41:7050"],
  });
});

test("a certificate that is not one PEM block is refused", () => {
  const broken = genesis.organizations.map((one) => ({ ...one, caCertificate: "not a certificate" }));
  expect(() => genesisBlock({ ...genesis, organizations: broken }, origin)).toThrow(
    "CA certificate of Org1MSP: expected one PEM certificate, found 0",
  );
});

/** Returns the deterministic parts of a decoded block. */
function deterministicParts(decoded: unknown) {
  const { data, metadata, header } = decoded as {
    header: { number: string; previous_hash: unknown };
    metadata: unknown;
    data: {
      data: [
        {
          signature: unknown;
          payload: { data: unknown; header: { channel_header: Record<string, unknown> } };
        },
      ];
    };
  };
  const { timestamp: _t, tx_id: _id, ...channelHeader } = data.data[0].payload.header.channel_header;
  return {
    number: header.number,
    previous: header.previous_hash,
    signature: data.data[0].signature,
    config: data.data[0].payload.data,
    channelHeader,
    metadata,
  };
}

describe("compared with Fabric's tools", () => {
  test("configtxlator decodes the golden block", () =>
    expect(decode("common.Block", block)).toEqual(golden.block));

  test.each([
    { network: { ...genesis, version: "2.4" }, title: "a 2.4 system channel" },
    { network: genesis, title: "a 2.5 system channel" },
    { network: { ...raftChannel, version: "2.4" }, title: "a 2.4 Raft channel" },
    { network: raftChannel, title: "a 2.5 Raft channel" },
  ] as const)("configtxgen generates the same block for $title", ({ network }) => {
    const theirs = configtxgen(configtxOf(network), mspFolders(network), (output) => [
      ...["-profile", "Genesis", "-channelID", network.channel, "-outputBlock", output],
    ]);
    expect(deterministicParts(decode("common.Block", genesisBlock(network, origin)))).toEqual(
      deterministicParts(decode("common.Block", theirs)),
    );
  });
});
