import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { fabricOrderer } from "../../../dev/lab/images/fabric-orderer/image.js";
import type { LabImage } from "../../../dev/lab/images/image.js";
import { mycc } from "../../../dev/lab/images/mycc/image.js";
import { importOnAllNodes } from "../cluster.js";
import { type Edit, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";

/** Points the stack at another build of an image, under the same name. */
async function useBuild({ testEnv, findings }: ScenarioContext, image: LabImage): Promise<void> {
  const archives = await buildFabricImageSet(`rebuilt-${image.name}`, [image], findings.logProgress);
  if (testEnv.hosts.length === 0) await importOnAllNodes(archives, image.name);
  await testEnv.configure((config) => useArchives(config, archives));
}

async function revert({ testEnv, findings }: ScenarioContext): Promise<void> {
  await testEnv.configure();
  await testEnv.up();
  const { code, stdout } = await testEnv.stack.tryConsortium("status");
  findings.expect(code === 0, `status after the rollback: ${stdout}`);
}

/** Returns an image that has the given name and exits at startup. */
export const crashingImage = (name: string): LabImage => ({
  ...fabricOrderer,
  name,
  async content(onLine) {
    const { config, layers } = await fabricOrderer.content(onLine);
    return { layers, config: { ...config, command: ["sh", "-c", "echo bad build; exit 1"] } };
  },
});

const crashingBuild = (name: string): Episode => ({
  title: `a build of ${name} exits at start and is reverted`,
  async run(stage) {
    await useBuild(stage, crashingImage(name));
    stage.findings.expectOutput(await stage.testEnv.pulumiError("up", "--skip-preview"), "bad build");
    await revert(stage);
  },
});

const interruptedApproval: Episode = {
  title: "pulumi is killed while it approves a working chaincode build, and the build is then reverted",
  async run(stage) {
    const { testEnv, findings } = stage;
    await useBuild(stage, {
      ...mycc,
      async content(onLine) {
        const { config, layers } = await mycc.content(onLine);
        return { layers, config: { ...config, env: ["BUILD=2"] } };
      },
    });
    const when = (line: string) => /-approve-\S+ updating/.test(line);
    const { at } = await interruptUp(testEnv.stack, { when, delayMs: 2000, how: "kill" });
    findings.expect(at !== undefined, "the new build was not approved");
    await testEnv.stack.consortium("recover", "update", "--yes");
    await revert(stage);
  },
};

const subnetChanged: Episode = {
  title: "the chaincodes' subnet changes, one server at a time",
  // An organisation with only one peer is unavailable while that peer's chaincode is replaced.
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.configurePermanently((config) => {
      config["consortium:fabric"].chaincodeSubnet = "172.29.254.0/24";
    });
    const { text } = await testEnv.up();
    const ready = text.search(/mycc-\S+-ready updated/);
    const [, second] = text.matchAll(/-chaincode-on-\S+ deleted/g);
    findings.expect(
      ready >= 0 && ready < (second?.index ?? 0),
      "the second server's Docker network was deleted before the first server's chaincode was ready",
    );
  },
};

/** Runs `pulumi up`, and unprotects each resource that the preview refuses to delete (docs/guides/changes.md). */
async function upUnprotecting({ testEnv, findings }: ScenarioContext): Promise<void> {
  let rounds = 0;
  for (; rounds < 10; rounds += 1) {
    const named = [...(await testEnv.pulumiError("preview")).matchAll(/pulumi state unprotect '([^']+)'/g)];
    if (named.length === 0) break;
    for (const urn of new Set(named.map(([, urn]) => urn ?? "")))
      await testEnv.stack.pulumi("state", "unprotect", urn, "--yes", "--stack", testEnv.stack.name);
  }
  findings.expect(rounds > 0, "the preview named no protected resource");
  findings.note(`${rounds} previews named protected resources`);
  await testEnv.up("--skip-preview=false");
}

const withOrg7 =
  (second?: readonly string[]): Edit =>
  ({ "consortium:fabric": fabric }) => {
    fabric.organizations.Org7 = { domain: "org7.example.com", peers: { peer0: "s2" }, anchors: ["peer0"] };
    if (second) fabric.channels = { ...fabric.channels, second: { organizations: [...second] } };
  };

const additionsReverted: Episode = {
  title: "an organisation and a channel are added, and then removed by following the remedies in the errors",
  async run(stage) {
    const { testEnv, findings } = stage;
    const upWith = async (edit: Edit) => {
      await testEnv.configure(edit);
      await testEnv.up();
    };
    await upWith(withOrg7(["Org1", "Org7"]));
    await testEnv.configure();
    findings.expectOutput(await testEnv.pulumiError("preview"), "is still a member of channel second");
    await upWith(withOrg7(["Org1"]));
    await testEnv.configure();
    await upUnprotecting(stage);
  },
};

const badChaincode = {
  title: "a chaincode build exits at start and is reverted",
  holds: "no call fails, the rollback succeeds, and the next update has no changes",
};

export const revertScenarios: readonly Scenario[] = [
  episodeScenario({ ...badChaincode, name: "chaincode-reverted", testEnv: "small" }, [
    crashingBuild("mycc"),
    subnetChanged,
  ]),
  episodeScenario(
    {
      name: "images-reverted",
      title: "an interrupted chaincode update and a crashing orderer image are reverted",
      holds: "both rollbacks succeed, and nothing is lost",
      testEnv: "small",
    },
    [interruptedApproval, { ...crashingBuild("fabric-orderer"), interrupts: true }],
  ),
  episodeScenario(
    {
      name: "additions-reverted",
      title: "an organisation and a channel are added and then removed from a stack with `data: keep`",
      holds:
        "the removal is refused while the organisation is a channel member; the remedies work; nothing is lost",
      testEnv: "raftKept",
    },
    [additionsReverted],
  ),
  episodeScenario({ ...badChaincode, name: "kubernetes-chaincode-reverted", testEnv: "kubernetesSmall" }, [
    crashingBuild("mycc"),
  ]),
];
