import { afterEach, expect, test, vi } from "vitest";
import { editMsp, forged } from "../../../../test/support/protocols/blocks/edits.js";
import { organization, origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { issueCrl } from "../../../../test/support/protocols/blocks/signed.js";
import { testCa } from "../../../../test/support/test-ca.js";
import { genesisBlock, readBlock } from "../../../protocols/fabric/blocks/index.js";
import type { Runtime } from "../../../runtime/runtime.js";
import type { ChannelOrderer } from "../../../topology/fabric/state/specs.js";
import { OrdererClient } from "../orderer-client.js";
import type { ConfigureChannelSecrets } from "../specs.js";
import { ChannelOrderers } from "./channel-orderers.js";
import { genesisHash } from "./first-block.js";
import { publishTo } from "./publish-crls.js";

const ca = await testCa();
const org1 = { ...organization("Org1MSP"), caCertificate: ca.certificate };
const crls = [issueCrl(ca, [{ identity: "Eve", key: "", date: "2026-01-01T00:00:00Z", serials: ["1"] }])];
const real = genesisBlock({ ...raftChannel, organizations: [org1] }, origin);
const other = forged(real, (content) => {
  const root = content.getConfig()?.getChannelGroup();
  if (root) editMsp((msp) => msp.addRootCerts(Buffer.from(organization("Org5MSP").caCertificate)))(root);
});
const hashes = { real: readBlock(real).hash, other: readBlock(other).hash };
const secrets = { admins: [] } as unknown as ConfigureChannelSecrets;

afterEach(() => vi.restoreAllMocks());

/** Returns fake orderers on separate servers. @param answers the block that each orderer delivers */
function orderersWith(responses: string): ChannelOrderer[] {
  const blocks: Record<string, Uint8Array> = { real, other };
  const names = responses.split(" ");
  async function deliver(this: OrdererClient) {
    return blocks[this.orderer.name] ?? { status: "NOT_FOUND", info: "" };
  }
  vi.spyOn(OrdererClient.prototype, "block").mockImplementation(deliver);
  vi.spyOn(OrdererClient.prototype, "configBlock").mockImplementation(deliver);
  return names.map((name, index) => ({ name, host: `10.0.1.${31 + index}`, port: 7050 }) as ChannelOrderer);
}

test.each([
  { channel: "managed", orderers: "real real real", outcome: "signed" },
  { channel: "former", orderers: "absent real real", outcome: "signed" },
  { channel: "former", orderers: "real", outcome: "signed" },
  { channel: "former", orderers: "other", outcome: "not the one in the stack's state" },
  { channel: "former", orderers: "absent absent absent", outcome: "skipped" },
  { channel: "unknown", orderers: "other real real", outcome: "signed" },
  { channel: "unknown", orderers: "absent absent real", outcome: "may still accept revoked certificates" },
  { channel: "unknown", orderers: "other", outcome: "its genesis block is not in the state" },
])(
  "publishing CRLs to a $channel channel whose orderers return $orderers gives $outcome",
  async ({ channel, orderers, outcome }) => {
    vi.spyOn(ChannelOrderers.prototype, "change").mockRejectedValue(new Error("signed"));
    const spec = {
      orderers: orderersWith(orderers),
      managed: channel === "managed" ? ["mychannel"] : [],
      genesisHashes: channel === "unknown" ? {} : { mychannel: hashes.real },
      organizations: [{ ...org1, crls }],
      deadlineSeconds: 0,
    };
    const result = await publishTo(["mychannel"], spec, secrets, {} as Runtime).then(() => "skipped", String);
    expect(result).toMatch(outcome === "signed" ? /certificates: signed/ : outcome);
  },
);

test.each([
  { orderers: "other", recorded: { recorded: hashes.real }, pinned: "real" },
  { orderers: "other other other", recorded: { recorded: hashes.real }, pinned: "other" },
  { orderers: "other", recorded: {}, pinned: "other" },
] as const)("only independent orderers override a recorded genesis hash (%#)", async (row) => {
  const spec = { channel: "mychannel", created: hashes.real, ...row.recorded, deadlineSeconds: 0 };
  expect(await genesisHash.run({ ...spec, orderers: orderersWith(row.orderers) }, secrets)).toEqual({
    hash: hashes[row.pinned],
  });
});
