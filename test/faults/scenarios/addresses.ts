import { readFile } from "node:fs/promises";
import { parse } from "yaml";
import { injectFault } from "../../../dev/lab/faults/index.js";
import type { Inventory } from "../../../dev/lab/inventory.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { changedContainers } from "../../e2e/support/hosts.js";
import type { Load } from "../../support/load/load.js";
import { type Edit, organizationOf } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

/** Returns an edit that lists the lab's servers in the stack file, with these additional settings. */
async function withServers(settings: Readonly<Record<string, object>>): Promise<Edit> {
  const inventory = parse(await readFile(inventoryFile, "utf8")) as Inventory;
  const servers = Object.entries(inventory).map(([name, server]) => [name, { ...server, ...settings[name] }]);
  return (config) => {
    delete config["consortium:inventory"];
    Object.assign(config, { "consortium:servers": Object.fromEntries(servers) });
  };
}

const withEndpoints =
  (endpoints: "names" | "addresses"): Edit =>
  (config) => {
    Object.assign(config["consortium:fabric"].ordering, { endpoints });
  };

/** Runs `pulumi up`, and expects that it recreates exactly these containers and that applications commit afterwards. */
async function update({ testEnv, findings }: ScenarioContext, load: Load, what: string, expected: RegExp) {
  const before = await testEnv.containers();
  const begun = Date.now();
  const { text } = await testEnv.up();
  const created = changedContainers(before, await testEnv.containers())
    .map((name) => name.split(".")[0])
    .join(" ");
  const seconds = Math.round((Date.now() - begun) / 1000);
  findings.note(`${what}: ${seconds} s, ${summaryText(text)}; recreated: ${created || "nothing"}`);
  findings.expect(expected.test(created), `${what}: recreated ${created}, expected ${expected.source}`);
  // Applications load their connection profiles again.
  await load.interrupt();
  await load.waitForCommits(4, 180);
  return text;
}

export const addressChanged: Scenario = {
  name: "address-changed",
  title: "channels switch from addresses to names; all servers get new addresses; a new peer joins",
  holds:
    "the change is refused until the switch; afterwards the quorum returns, the peer catches up, and no transaction is lost",
  starts: "nothing",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configure(withEndpoints("addresses"));
    await testEnv.up();
    await underLoad("address-changed", stage, async (load) => {
      await testEnv.configure(await withServers({ s3: { address: "192.0.2.3" } }));
      findings.expectOutput(await testEnv.pulumiError("preview"), "fabric.ordering.endpoints: names");
      await testEnv.configure();
      findings.expectOutput(await update(stage, load, "without the setting", /^$/), "orderer-addresses");
      await testEnv.configurePermanently(withEndpoints("names"));
      await update(stage, load, "switch to names", /^bar foo27 orderer0 orderer1 orderer2 peer0$/);

      // The orderers lose their quorum, the registry moves, and no address of block 0 remains.
      await injectFault(testEnv.lab, "new-address", testEnv.hosts, {});
      await update(stage, load, "new addresses", /^bar foo27 orderer0 orderer1 orderer2 peer0 registry$/);
      await testEnv.configurePermanently((config) => {
        const organization = organizationOf(config, "Org1");
        organization.peers = { ...organization.peers, late: "s1" };
      });
      await update(stage, load, "a new peer", /^late \S+$/);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    });
  },
};
