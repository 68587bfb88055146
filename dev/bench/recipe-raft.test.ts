import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loadStack, readStackFile } from "../../src/config/load.js";
import { readBlock } from "../../src/protocols/fabric/blocks/index.js";
import { checkoutPath, root } from "../../src/runtime/checkout.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { raftChannel } from "../../test/support/protocols/blocks/network.js";
import { storedAction } from "../../test/support/state/stored.js";
import { bigServer } from "../../test/support/topology/rules/stack.js";
import { writeRaft } from "./recipe-raft.js";

function raftPlan() {
  const { raw } = readStackFile(checkoutPath("dev", "bench", "stack-6.yaml"));
  const { inventory: _inventory, ...rest } = raw;
  const hosts = [1, 2, 3, 4, 5, 6].map((nth) => [`s${nth}`, bigServer(`10.231.0.${10 + nth}`)]);
  const { settings } = loadStack(
    { ...rest, servers: Object.fromEntries(hosts) },
    { stack: "bench6", directory: root },
  );
  if (!settings) throw new Error("the stack file must load");
  return planNetwork(settings, { stack: "bench6" });
}

test("the recipe includes the genesis block, the anchor peer updates and the operator's certificate", async () => {
  const resource = (name: string, outputs: Readonly<Record<string, string>>) => ({
    urn: `urn:pulumi:bench6::consortium::x::${name}`,
    type: "x",
    outputs,
  });
  const folder = mkdtempSync(join(tmpdir(), "recipe-"));
  try {
    mkdirSync(join(folder, "admin"));
    await writeRaft(
      folder,
      [
        storedAction("fabric:GenesisBlock", { genesis: raftChannel }, {}, "mychannel-genesis"),
        resource("OrdererOrg-operator-cert", { certPem: "CERTIFICATE" }),
        resource("OrdererOrg-operator-key", { privateKeyPem: "KEY" }),
      ],
      raftPlan(),
    );
    expect(readBlock(readFileSync(join(folder, "admin/channel.block")))).toMatchObject({
      number: 0,
      channel: raftChannel.channel,
    });
    expect(readdirSync(join(folder, "admin")).sort()).toEqual([
      "Org1MSP.anchors.tx",
      "Org5MSP.anchors.tx",
      "channel.block",
    ]);
    expect(readFileSync(join(folder, "operator/cert.pem"), "utf8")).toBe("CERTIFICATE");
    expect(readFileSync(join(folder, "operator/key.pem"), "utf8")).toBe("KEY");
  } finally {
    rmSync(folder, { recursive: true });
  }
});
