import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { configtxOf, mspFolders } from "../../../../test/support/protocols/blocks/configtx.js";
import { elementsOf } from "../../../../test/support/protocols/blocks/elements.js";
import { configtxgen } from "../../../../test/support/protocols/blocks/fabric-tools.js";
import { bftChannel, origin, raftChannel } from "../../../../test/support/protocols/blocks/network.js";
import { genesisBlock } from "./index.js";

/** Output of configtxgen 3.1 for the same networks. The last test below writes it when run with `-u`. */
const golden = new URL("../../../../test/support/protocols/blocks/fabric3.golden.json", import.meta.url);
const networks = { raft: { ...raftChannel, version: "3.1" }, BFT: bftChannel } as const;

test.each(["raft", "BFT"] as const)("the genesis block of a %s channel matches configtxgen 3.1", (name) => {
  const theirs = JSON.parse(readFileSync(golden, "utf8")) as Record<string, unknown>;
  expect(elementsOf(genesisBlock(networks[name], origin))).toEqual(theirs[name]);
});

/** Directory of an unpacked Fabric 3.1 release archive. No package registry has its binaries. */
const release = process.env.CONSORTIUM_FABRIC_RELEASE ?? "";

describe.skipIf(release === "")("with the Fabric 3.1 binaries", () => {
  test("configtxgen still generates these blocks", async () => {
    const created = Object.entries(networks).map(([name, network]) => {
      const args = (output: string) => [
        ...["-profile", "Genesis", "-channelID", network.channel, "-outputBlock", output],
      ];
      const block = configtxgen(configtxOf(network), mspFolders(network), args, join(release, "bin"));
      return [name, elementsOf(block)];
    });
    await expect(`${JSON.stringify(Object.fromEntries(created), undefined, 2)}\n`).toMatchFileSnapshot(
      golden.pathname,
    );
  });
});
