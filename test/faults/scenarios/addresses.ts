import { readFile } from "node:fs/promises";
import { parse } from "yaml";
import { injectFault } from "../../../dev/lab/faults/index.js";
import type { Inventory } from "../../../dev/lab/inventory.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { status } from "../../../dev/lab/status.js";
import { changedContainers } from "../../e2e/support/hosts.js";
import { GatewayPeer, peersOf } from "../../support/load/gateway-peer.js";
import { type Load, retryUntil } from "../../support/load/load.js";
import { type Edit, organizationOf } from "../edits.js";
import { userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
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
  const [before, begun] = [await testEnv.containers(), Date.now()];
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
  title:
    "channels switch from addresses to names; one server gets a new address, then all others do; a new peer joins",
  holds:
    "the change is refused until the switch; afterwards only that server's nodes are replaced, the peer catches up, and no transaction is lost",
  starts: "nothing",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.reset();
    await testEnv.configure(withEndpoints("addresses"));
    await testEnv.up();
    await underLoad("address-changed", stage, async (load) => {
      await testEnv.configure(await withServers({ s3: { address: "192.0.2.3" } }));
      findings.expectOutput(await testEnv.pulumiError("preview"), "fabric.ordering.endpoints: names");
      await testEnv.configure();
      findings.expectOutput(await update(stage, load, "without the setting", /^$/), "orderer-addresses");
      await testEnv.configurePermanently(withEndpoints("names"));
      await update(stage, load, "switch to names", /^bar foo27 orderer0 orderer1 orderer2 peer0$/);

      await injectFault(testEnv.lab, "new-address", ["s3"], {});
      await update(stage, load, "new address of s3", /^foo27 orderer2$/);
      await testEnv.up("--expect-no-changes");

      // The orderers lose their quorum, the registry moves, and no address of block 0 remains.
      await injectFault(testEnv.lab, "new-address", ["s1", "s2", "s4"], {});
      await update(
        stage,
        load,
        "new addresses of s1, s2, s4",
        /^bar foo27 orderer0 orderer1 peer0 registry$/,
      );
      await testEnv.configurePermanently((config) => {
        const organization = organizationOf(config, "Org1");
        organization.peers = { ...organization.peers, late: "s1" };
      });
      await update(stage, load, "a new peer", /^late \S+$/);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    });
  },
};

/** Fails unless service discovery on Org1's peer reports all these endpoints. */
async function requireDiscovered(testEnv: TestEnvironment, endpoints: readonly string[]): Promise<void> {
  const operations = await testEnv.operations();
  const [node] = operations.organizations.flatMap(peersOf);
  if (!node) throw new Error("the network has no peer");
  const peer = new GatewayPeer(node, userOf(operations, "Org1", "User1"));
  await retryUntil(Date.now() + 60_000, async () => {
    const found = await peer.discover("mychannel");
    const missing = endpoints.filter((endpoint) => !found.includes(endpoint));
    if (missing.length > 0)
      throw new Error(`discovery reports ${found.join(", ")}, not ${missing.join(", ")}`);
  }).finally(() => peer.close());
}

export const behindNat: Scenario = {
  name: "behind-nat",
  title:
    "both servers are behind NAT, the applications are outside, and each server gets a new public address",
  holds:
    "preflight asks for the listen address; profiles and discovery report public endpoints; applications commit, and no transaction is lost",
  starts: "nothing",
  testEnv: "nat",
  async run(stage) {
    const { testEnv, findings } = stage;
    /** The other server reaches s1 at its private address, and s2 at its public one. @returns the public endpoints */
    const configure = async () => {
      const hosts = await status(testEnv.lab);
      const [s1, s2] = testEnv.hosts.map((name) => hosts.find((host) => host.name === name));
      await testEnv.configurePermanently(
        await withServers({
          s1: { address: s1?.privateAddress, externalAddress: s1?.address, ssh: { host: s1?.address } },
          s2: { listenAddress: s2?.privateAddress },
        }),
      );
      return [`${s1?.address}:7050`, `${s1?.address}:7051`, `${s2?.address}:7051`];
    };
    await testEnv.reset();
    findings.expectOutput(
      await testEnv.pulumiError("up", "--yes", "--skip-preview"),
      "servers.s2.listenAddress",
    );
    const published = await configure();
    await testEnv.up();
    await requireDiscovered(testEnv, published);
    await underLoad("behind-nat", stage, async (load) => {
      for (const [host, replaced] of [
        ["s2", /^bar orderer2$/],
        ["s1", /^bar orderer0 orderer1 peer0$/],
      ] as const) {
        await injectFault(testEnv.lab, "new-address", [host], {});
        const endpoints = await configure();
        await update(stage, load, `new public address of ${host}`, replaced);
        await requireDiscovered(testEnv, endpoints);
      }
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    });
  },
};
