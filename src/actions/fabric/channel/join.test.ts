import { common, peer } from "@hyperledger/fabric-protos";
import { afterEach, expect, test, vi } from "vitest";
import { origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { type ChaincodeCall, genesisBlock } from "../../../protocols/fabric/blocks/index.js";
import * as runtimes from "../../../runtime/create-runtime.js";
import { Deadline } from "../../../runtime/poll.js";
import type { JoinSpec } from "../../../topology/fabric/state/specs.js";
import { OrganizationClient } from "../organization-client.js";
import type { Secrets } from "../specs.js";
import { join } from "./join.js";

afterEach(() => vi.restoreAllMocks());

/** Joins one peer with a deadline of 1 s. The callbacks return the peer's height and the orderers' height. */
function joinPeer(height: () => number, orderedHeight: () => number, more: object = {}) {
  const client = {
    deadline: new Deadline(1),
    adminContext: { deadlineSeconds: 1 },
    reader: () => ({ genesisBlock: async () => genesisBlock(raftChannel, origin) }),
    orderedHeight: async () => orderedHeight(),
    async queryWithRetry(_target: unknown, call: ChaincodeCall) {
      if (call.function !== "GetChainInfo")
        return { payload: new peer.ChannelQueryResponse().serializeBinary() };
      const info = new common.BlockchainInfo();
      info.setHeight(height());
      return { payload: info.serializeBinary() };
    },
  } as unknown as OrganizationClient;
  vi.spyOn(OrganizationClient, "use").mockImplementation((_place, _secrets, work) => work(client));
  const spec = {
    adminContext: { organization: {} },
    channel: "mychannel",
    peers: [{ name: "peer0" }],
    containers: [],
    ...more,
  };
  return join.run(spec as unknown as JoinSpec, {} as Secrets);
}

test("join waits for a peer to reach the orderers' height, and extends the deadline while it makes progress", async () => {
  const heights = [1, 400, 400, 777];
  expect(
    await joinPeer(
      () => heights.shift() ?? 0,
      () => 777,
    ),
  ).toEqual({ heights: { peer0: 777 } });
});

test("join times out if the peer receives no blocks while the orderers' height rises", async () => {
  let ordered = 777;
  await expect(
    joinPeer(
      () => 5,
      () => ordered++,
    ),
  ).rejects.toThrow(
    "timed out after 1 s waiting for peer0 to reach height 777 of mychannel; last observed: height 5",
  );
});

test("join tells each peer where its start script finds the channel's revocations", async () => {
  const stored: string[] = [];
  const run = async (words: string[], { stdin }: { stdin: string }) => {
    stored.push(`${words.slice(-2).join("/")}: ${stdin}`);
    return { code: 0 };
  };
  const runtime = { to: async () => ({ run }) };
  vi.spyOn(runtimes, "withRuntime").mockImplementation((work) => work(runtime as never, undefined as never));
  const orderers = {
    tlsCaCertificate: "PEM",
    nodes: [{ name: "orderer0", address: "10.0.1.31", port: 7050 }],
  };
  const adminContext = { organization: {}, orderers };
  await joinPeer(
    () => 7,
    () => 7,
    { adminContext, containers: [{ name: "peer0" }] },
  );
  expect(stored).toEqual(["mychannel/ca.pem: PEM", "mychannel/orderers: 10.0.1.31:7050 orderer0\n"]);
});
