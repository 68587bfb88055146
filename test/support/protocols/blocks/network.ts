import { readFileSync } from "node:fs";
import type { Genesis, PublicOrganization } from "../../../../src/protocols/fabric/blocks/index.js";

/** Returns an organisation with CA certificates whose keys were discarded. */
export function organization(mspId: string): PublicOrganization {
  const pem = (kind: string) =>
    readFileSync(new URL(`certificates/${mspId}-${kind}.pem`, import.meta.url), "utf8");
  return { mspId, caCertificate: pem("ca"), tlsCaCertificate: pem("tlsca") };
}

/** The test network: the 13-server reference layout. */
export const genesis: Genesis = {
  version: "2.5",
  channel: "system-channel",
  ordering: {
    organizations: [
      {
        ...organization("OrdererMSP"),
        endpoints: ["orderer0.example.com:7050", "orderer1.example.com:7050", "orderer2.example.com:7050"],
      },
    ],
    consensus: { type: "kafka", brokers: ["kafka1:9092", "kafka2:9092", "kafka3:9092", "kafka4:9092"] },
    batch: {
      timeoutMs: 2000,
      maxMessageCount: 10,
      absoluteMaxBytes: 10 * 1024 ** 2,
      preferredMaxBytes: 512 * 1024,
    },
  },
  organizations: [organization("Org1MSP"), organization("Org5MSP")],
};

/** A channel of the same organisations on Raft. Org1 runs an orderer too. */
export const raftChannel: Genesis = {
  version: "2.5",
  channel: "mychannel",
  ordering: {
    organizations: [
      { ...organization("OrdererMSP"), endpoints: ["10.0.1.31:7050", "10.0.1.32:7050"] },
      { ...organization("Org1MSP"), endpoints: ["10.0.1.41:7050"] },
    ],
    consensus: {
      type: "etcdraft",
      consenters: ["10.0.1.31", "10.0.1.32", "10.0.1.41"].map((host) => ({
        host,
        port: 7050,
        // Any certificate works, because the tests open no connections.
        certificate: organization("OrdererMSP").tlsCaCertificate,
      })),
      options: {
        tickInterval: 500,
        electionTick: 10,
        heartbeatTick: 1,
        maxInflightBlocks: 5,
        snapshotIntervalSize: 16 * 1024 ** 2,
      },
    },
    batch: genesis.ordering.batch,
  },
  organizations: genesis.organizations,
};

/** The same channel on BFT, available since Fabric 3.0. */
export const bftChannel: Genesis = {
  ...raftChannel,
  version: "3.1",
  ordering: {
    ...raftChannel.ordering,
    organizations: [
      {
        ...organization("OrdererMSP"),
        endpoints: ["10.0.1.31:7050", "10.0.1.32:7050", "10.0.1.33:7050"],
      },
      { ...organization("Org1MSP"), endpoints: ["10.0.1.41:7050"] },
    ],
    consensus: {
      type: "BFT",
      consenters: ["10.0.1.31", "10.0.1.32", "10.0.1.33", "10.0.1.41"].map((host, index) => ({
        id: index + 1,
        host,
        port: 7050,
        mspId: index === 3 ? "Org1MSP" : "OrdererMSP",
        certificate: organization("OrdererMSP").tlsCaCertificate,
        identity: organization(index === 3 ? "Org1MSP" : "OrdererMSP").caCertificate,
      })),
      options: {
        requestForwardTimeout: 5_000,
        requestComplainTimeout: 20_000,
        requestAutoRemoveTimeout: 180_000,
        requestPoolSize: 100_000,
        viewChangeResendInterval: 5_000,
        viewChangeTimeout: 20_000,
        leaderHeartbeatTimeout: 60_000,
        leaderHeartbeatCount: 10,
        collectTimeout: 1_000,
        incomingMessageBufferSize: 200,
      },
    },
  },
};

/** A fixed timestamp and nonce, so that generated blocks are reproducible. */
export const origin = {
  timestamp: new Date("2026-01-02T03:04:05Z"),
  nonce: Buffer.from("000102030405060708090a0b0c0d0e0f1011121314151617", "hex"),
};
