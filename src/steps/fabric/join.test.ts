import { common, peer } from "@hyperledger/fabric-protos";
import { afterEach, expect, test, vi } from "vitest";
import { Deadline } from "../../runtime/poll.js";
import { type ChaincodeCall, genesisBlock } from "../../topology/fabric/blocks/index.js";
import { origin, raftChannel } from "../../topology/fabric/blocks/testing/network.js";
import { join } from "./join.js";
import { OrganizationClient } from "./organization-client.js";
import type { JoinSpec, Secrets } from "./specs.js";

afterEach(() => vi.restoreAllMocks());

test("join waits for a sole peer to reach the orderers' height, past the deadline if it makes progress", async () => {
  const heights = [1, 400, 400, 777];
  const client = {
    deadline: new Deadline(1),
    reader: () => ({ genesisBlock: async () => genesisBlock(raftChannel, origin) }),
    orderedHeight: async () => 777,
    async queryWithRetry(_target: unknown, call: ChaincodeCall) {
      if (call.function !== "GetChainInfo")
        return { payload: new peer.ChannelQueryResponse().serializeBinary() };
      const info = new common.BlockchainInfo();
      info.setHeight(heights.shift() ?? 0);
      return { payload: info.serializeBinary() };
    },
  } as unknown as OrganizationClient;
  vi.spyOn(OrganizationClient, "use").mockImplementation((_place, _secrets, work) => work(client));
  const spec = { place: { organization: {} }, channel: "mychannel", peers: [{ name: "peer0" }] };
  expect(await join.run(spec as unknown as JoinSpec, {} as Secrets)).toEqual({ heights: { peer0: 777 } });
});
