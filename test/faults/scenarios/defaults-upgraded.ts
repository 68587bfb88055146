/** Networks of release 0.3.0 whose defaults have changed. `CONSORTIUM_PREVIOUS_ARCHIVE` must be that release. */

import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Operations } from "../../../src/actions/fabric/specs.js";
import { resourcesOf } from "../../../src/state/resources.js";
import { changedContainers } from "../../e2e/support/hosts.js";
import { PackageUser } from "../../e2e/support/installed-package.js";
import { FabricTarget } from "../../support/load/fabric.js";
import { GatewayPeer, peersOf } from "../../support/load/gateway-peer.js";
import { isReplacementAnnounced } from "../../upgrade/announced.js";
import { type Edit, mychannelOf, organizationOf } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { installPreviousRelease, listVolumes, project } from "./release-upgraded.js";

interface Upgrade extends ScenarioContext {
  /** Installs an archive from the user's home directory. */
  install(archive: "previous.tgz" | "second.tgz"): Promise<unknown>;
}

/** Returns a scenario that starts with a network that the previous release has deployed. */
function deployedByPrevious(
  description: Pick<Scenario, "name" | "title" | "holds">,
  network: Edit,
  run: (stage: Upgrade) => Promise<void>,
): Scenario {
  return {
    ...description,
    starts: "nothing",
    testEnv: "previousRelease",
    async run(lab) {
      const user = await PackageUser.create();
      try {
        const images = ["fabric-kafka", "fabric-zookeeper"];
        const testEnv = await installPreviousRelease(lab.testEnv, user, description.name, images);
        await testEnv.configure(network);
        await testEnv.up();
        const install = (archive: string) =>
          user.shell(project, `cp ../${archive} consortium.tgz && npm install ./consortium.tgz`);
        const stage = { ...lab, testEnv, install };
        await run(stage);
        await expectRefusedByPrevious(stage);
      } finally {
        await rm(user.home, { recursive: true, force: true });
      }
    },
  };
}

/** Sees the first update refused with `line` in its error, applies `remedy`, and updates. */
async function upgrade({ testEnv, findings }: Upgrade, line: string, remedy: Edit): Promise<void> {
  const { stack, hosts } = testEnv;
  const durable = async () => [
    ...(await listVolumes(hosts, stack.name)),
    ...resourcesOf(await testEnv.state())
      .filter(({ type }) => /^tls:.*:PrivateKey$|^random:/.test(type))
      .map(({ urn, created, outputs }) => `${urn} ${created} ${outputs?.publicKeyPem}`),
  ];
  const containers = await testEnv.containers();
  const before = await durable();
  const replaced = async () => changedContainers(containers, await testEnv.containers());
  findings.expectOutput(await testEnv.pulumiError("up", "--yes", "--skip-preview"), line);
  findings.expect((await replaced()).length === 0, "the refused update changed a container");
  await stack.consortium("status");
  await stack.consortium("drift");

  await testEnv.configure(remedy);
  const { text } = await testEnv.up();
  const changed = await replaced();
  findings.note(`upgrade: ${summaryText(text)}; new containers: ${changed.join(", ") || "none"}`);
  const unannounced = changed.filter((service) => !isReplacementAnnounced("0.3.0/raft", service));
  findings.expect(unannounced.length === 0, `the changelog does not announce ${unannounced.join(", ")}`);
  findings.expect(changed.length > 0, "no peer got the gateway's limit");
  const after = await durable();
  const gone = before.filter((one) => !after.includes(one));
  findings.expect(gone.length === 0, `the upgrade replaced ${gone.join(", ")}`);
  findings.note(`${before.length - gone.length} of ${before.length} volumes and keys are unchanged`);
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  await stack.consortium("status");
}

async function expectRefusedByPrevious({ testEnv, findings, install }: Upgrade): Promise<void> {
  await install("previous.tgz");
  const refusal = "has format 7";
  findings.expectOutput((await testEnv.stack.tryConsortium("status")).stderr, refusal);
  findings.expectOutput(await testEnv.pulumiError("up", "--yes", "--skip-preview"), refusal);
}

/** Reads a private value from a peer of Org5, as a user of an organisation. @returns it, or the peer's error */
async function readAs({ organizations }: Operations, reader: string, collection: string): Promise<string> {
  const own = organizations.find(({ name }) => name === reader);
  const holder = organizations.find(({ name }) => name === "Org5");
  const [node] = holder ? peersOf(holder) : [];
  const user = own?.identities.User1;
  if (!own || !user || !node) throw new Error(`${reader} has no user, or Org5 no peer`);
  const peer = new GatewayPeer(node, { mspId: own.mspId, ...user, key: String(user.key) });
  const reply = await peer
    .query("mychannel", "mycc", ["private", collection, "key"])
    .finally(() => peer.close());
  return "answer" in reply ? reply.answer : reply.refused;
}

async function writeAsOrg5({ testEnv: { stack } }: Upgrade, collection: string): Promise<void> {
  const transient = join(stack.folder, "transient.json");
  await writeFile(transient, JSON.stringify({ value: "confidential" }));
  const call = ["mycc", "private", collection, "key", "--org", "Org5", "--user", "User1"];
  await stack.consortium("chaincode", "invoke", ...call, "--transient", transient);
}

const withCollections =
  (sequence: number, collections: readonly object[]): Edit =>
  (config) =>
    void Object.assign(mychannelOf(config).chaincodes?.mycc ?? {}, { sequence, collections });

const accounts = { name: "accounts", policy: "OR('Org1MSP.member','Org5MSP.member')" };
const prices = { name: "prices", policy: "OR('Org5MSP.member')" };

export const collectionUpgraded = deployedByPrevious(
  {
    name: "collection-upgraded",
    title:
      "release 0.3.0 deploys Raft with collections; this release rebuilds a peer, and then upgrades the network under load",
    holds:
      "the rebuild restarts no other peer; the update waits for the stated access; nothing is lost or replaced but the nodes' containers; a non-member cannot read; 0.3.0 refuses the state",
  },
  withCollections(1, [accounts, prices]),
  async (stage) => {
    const { testEnv, findings } = stage;
    const operations = await testEnv.operations();
    await writeAsOrg5(stage, "prices");
    findings.note(`with 0.3.0, a non-member reads: ${await readAs(operations, "Org1", "prices")}`);
    await stage.install("second.tgz");

    const rebuilt = "foo27.org5.example.com";
    const containers = await testEnv.containers();
    await testEnv.loseDisk(rebuilt);
    await testEnv.stack.consortium("recover", "node", rebuilt, "--yes");
    const changed = changedContainers(containers, await testEnv.containers());
    findings.expect(changed.join() === rebuilt, `the rebuild changed ${changed.join(", ")}`);
    const [listed] = await testEnv.stack.consortium<{ sequence: number }[]>("chaincode", "list");
    findings.expect(listed?.sequence === 1, "the rebuild committed a new definition");

    const destination = { channel: "mychannel", chaincode: "mycc", collection: accounts.name };
    const loadTarget = () =>
      new FabricTarget(() => testEnv.operations(), { destination, clients: ["Org1", "Org5"] });
    const membersOnly = { memberOnlyRead: true, memberOnlyWrite: true };
    const remedy = withCollections(2, [
      { ...accounts, ...membersOnly },
      { ...prices, ...membersOnly },
      { ...prices, name: "added" },
    ]);
    await underLoad("collection-upgraded", { findings, testEnv: { loadTarget } }, () =>
      upgrade(stage, "`memberOnlyRead: false, memberOnlyWrite: false` to collection prices", remedy),
    );

    await writeAsOrg5(stage, "added");
    for (const collection of ["prices", "added"]) {
      findings.expectOutput(await readAs(operations, "Org5", collection), "confidential");
      const refused = await readAs(operations, "Org1", collection);
      findings.expectOutput(refused, "does not have read access permission on privatedata");
      findings.note(`a non-member reads ${collection}: ${refused}`);
    }
  },
);

export const kafkaUpgraded = deployedByPrevious(
  {
    name: "kafka-upgraded",
    title: "release 0.3.0 deploys Kafka without TLS, and this release upgrades it under load",
    holds:
      "the update waits for `tls: false`; nothing is lost or replaced but the nodes' containers; 0.3.0 refuses the state",
  },
  (config) => {
    const { organization } = config["consortium:fabric"].ordering;
    config["consortium:fabric"].ordering = {
      type: "kafka",
      organization,
      zookeeper: { zookeeper1: { server: "s1", id: 1 } },
      kafka: Object.fromEntries([1, 2, 3, 4].map((id) => [`kafka${id}`, { server: `s${id}`, id }])),
      orderers: { orderer0: "s1" },
    };
    organizationOf(config, "Org5").peers = { bar: "s4" };
  },
  async (stage) => {
    await underLoad("kafka-upgraded", stage, async () => {
      await stage.install("second.tgz");
      await upgrade(stage, "add `tls: false` to fabric.ordering", (config) => {
        config["consortium:fabric"].ordering.tls = false;
      });
    });
  },
);
