import { expect, test } from "vitest";
import { forged } from "../../../../test/support/protocols/blocks/edits.js";
import { bftChannel, origin } from "../../../../test/support/protocols/blocks/network.js";
import { genesisBlock, readBlock } from "../../../protocols/fabric/blocks/index.js";
import { Deadline } from "../../../runtime/poll.js";
import type { OrdererClient } from "../orderer-client.js";
import { ChannelReader } from "./channel-reader.js";

const real = genesisBlock(bftChannel, origin);
const other = forged(real, (content) => content.getConfig()?.getChannelGroup()?.setModPolicy("Writers"));
const tampered = Buffer.from(real);
tampered.write("Bdmins", tampered.indexOf("Admins"));
const responses: Record<string, () => Promise<unknown>> = {
  real: async () => real,
  other: async () => other,
  tampered: async () => tampered,
  absent: async () => ({ status: "NOT_FOUND", info: "" }),
  down: () => Promise.reject(new Error("connection refused")),
  stuck: () => new Promise(() => {}),
};

/** @param orderers the response of each orderer; `+` joins orderers on the same server */
function readerOf(orderers: string, genesisHash?: string): ChannelReader {
  const clients = orderers.split(" ").flatMap((server, index) =>
    server.split("+").map((response) => ({
      orderer: { name: `orderer${index}`, host: `10.0.1.${31 + index}`, port: 7050 },
      block: responses[response],
      configBlock: responses[response],
    })),
  );
  return new ChannelReader(
    { channel: "mychannel", genesisHash },
    clients as unknown as OrdererClient[],
    new Deadline(0),
  );
}

const outcome = (read: Promise<Uint8Array | undefined>) =>
  read.then(
    (block) => (block === real ? "real" : block ? "forged" : "absent"),
    () => "refused",
  );

test.each([
  ["other real real down", "real", "real"],
  ["tampered real real", "real", "real"],
  ["stuck real real", "real", "real"],
  ["other other real real real down down", "real", "real"],
  ["other other down down down down down", "refused", "refused"],
  ["other real down", "real", "refused"],
  ["real down down", "real", "refused"],
  ["other+other real real", "real", "real"],
  ["other+other down", "refused", "refused"],
  ["other+other+other", "refused", "refused"],
  ["real+real down", "real", "real"],
  ["real down", "real", "real"],
  ["other down", "refused", "refused"],
  ["other", "refused", "refused"],
  ["absent down down", "refused", "refused"],
  ["absent absent absent", "absent", "absent"],
])(
  "if the orderers return [%s], the genesis block is %s and the configuration is %s",
  async (orderers, genesis, config) => {
    const reader = readerOf(orderers, readBlock(real).hash);
    expect(await Promise.all([outcome(reader.genesisBlock()), outcome(reader.configBlock())])).toEqual([
      genesis,
      config,
    ]);
  },
);

test.each(["real", "real real real"])(
  "a channel that is re-added to the stack file keeps its genesis block if the orderers return [%s]",
  async (orderers) => {
    expect(await outcome(readerOf(orderers).genesisBlock(readBlock(other).hash))).toBe("real");
  },
);

test("a history without the block of the accepted invitation is refused", async () => {
  const client = {
    orderer: { name: "peer0", host: "10.0.1.31" },
    configBlock: responses.real,
  } as unknown as OrdererClient;
  const read = (block: Uint8Array) =>
    new ChannelReader(
      { channel: "mychannel", accepted: readBlock(block) },
      [client],
      new Deadline(0),
    ).configBlock();
  expect(await read(real)).toBe(real);
  await expect(read(other)).rejects.toThrow("lacks block 0 of the invitation");
});
