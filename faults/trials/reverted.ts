import { fabricImagesWith } from "../../lab/images/build.js";
import { fabricOrderer } from "../../lab/images/fabric-orderer/image.js";
import type { LabImage } from "../../lab/images/image.js";
import { mycc } from "../../lab/images/mycc/image.js";
import { importEverywhere } from "../cluster.js";
import { cutUp } from "../cut-run.js";
import { type Edit, useArchives } from "../edits.js";
import { type Episode, inEpisodes } from "../episodes.js";
import type { Stage, Trial } from "../trial.js";

/** Points the stack at another build of an image, under the same name. */
async function useBuild({ bed, findings }: Stage, image: LabImage): Promise<void> {
  const archives = await fabricImagesWith(`rebuilt-${image.name}`, [image], findings.say);
  if (bed.hosts.length === 0) await importEverywhere(archives, image.name);
  await bed.configure((config) => useArchives(config, archives));
}

async function revert({ bed, findings }: Stage): Promise<void> {
  await bed.configure();
  await bed.up();
  const { code, stdout } = await bed.stack.ask("status");
  findings.expect(code === 0, `status after the rollback: ${stdout}`);
}

/** Returns an image with this name that exits at startup. */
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
    stage.findings.expectSaid(await stage.bed.refusal("up", "--skip-preview"), "bad build");
    await revert(stage);
  },
});

const interruptedApproval: Episode = {
  title: "pulumi is killed while a working build is approved, and the build is reverted",
  async run(stage) {
    const { bed, findings } = stage;
    await useBuild(stage, {
      ...mycc,
      async content(onLine) {
        const { config, layers } = await mycc.content(onLine);
        return { layers, config: { ...config, env: ["BUILD=2"] } };
      },
    });
    const when = (line: string) => /-approve-\S+ updating/.test(line);
    const { at } = await cutUp(bed.stack, { when, delayMs: 2000, how: "kill" });
    findings.expect(at !== undefined, "the new build was not approved");
    await bed.stack.consortium("repair", "--yes");
    await revert(stage);
  },
};

const subnetChanged: Episode = {
  title: "the chaincodes' subnet changes, one server at a time",
  // An organisation with one peer has no spare.
  interrupts: true,
  async run({ bed, findings }) {
    await bed.change((config) => {
      config["consortium:fabric"].chaincodeSubnet = "172.29.254.0/24";
    });
    const { text } = await bed.up();
    const ready = text.search(/mycc-\S+-ready updated/);
    const [, second] = text.matchAll(/-chaincode-on-\S+ deleted/g);
    findings.expect(
      ready >= 0 && ready < (second?.index ?? 0),
      "the second server's network was deleted before the first one's chaincode was ready",
    );
  },
};

/** Runs `pulumi up`, and unprotects each resource that the preview refuses to delete (docs/guides/changes.md). */
async function upUnprotecting({ bed, findings }: Stage): Promise<void> {
  let rounds = 0;
  for (; rounds < 10; rounds += 1) {
    const named = [...(await bed.refusal("preview")).matchAll(/pulumi state unprotect '([^']+)'/g)];
    if (named.length === 0) break;
    for (const urn of new Set(named.map(([, urn]) => urn ?? "")))
      await bed.stack.pulumi("state", "unprotect", urn, "--yes", "--stack", bed.stack.name);
  }
  findings.expect(rounds > 0, "the preview named no protected resource");
  findings.note(`${rounds} previews named protected resources`);
  await bed.up("--skip-preview=false");
}

const withOrg7 =
  (second?: readonly string[]): Edit =>
  ({ "consortium:fabric": fabric }) => {
    fabric.organizations.Org7 = { domain: "org7.example.com", peers: { peer0: "s2" }, anchors: ["peer0"] };
    if (second) fabric.channels = { ...fabric.channels, second: { organizations: [...second] } };
  };

const additionsReverted: Episode = {
  title: "an organisation and a channel are added, and removed as the errors advise",
  async run(stage) {
    const { bed, findings } = stage;
    const upWith = async (edit: Edit) => {
      await bed.configure(edit);
      await bed.up();
    };
    await upWith(withOrg7(["Org1", "Org7"]));
    await bed.configure();
    findings.expectSaid(await bed.refusal("preview"), "is still a member of channel second");
    await upWith(withOrg7(["Org1"]));
    await bed.configure();
    await upUnprotecting(stage);
  },
};

const badChaincode = {
  title: "a chaincode build exits at start and is reverted",
  holds: "no call fails, the rollback succeeds, and the next update has no changes",
};

export const revertScenarios: readonly Trial[] = [
  inEpisodes({ ...badChaincode, name: "chaincode-reverted", bed: "small" }, [
    crashingBuild("mycc"),
    subnetChanged,
  ]),
  inEpisodes(
    {
      name: "images-reverted",
      title: "an interrupted chaincode update and a crashing orderer image are reverted",
      holds: "both rollbacks succeed, and nothing is lost",
      bed: "small",
    },
    [interruptedApproval, { ...crashingBuild("fabric-orderer"), interrupts: true }],
  ),
  inEpisodes(
    {
      name: "additions-reverted",
      title: "a new organisation and a new channel are removed again, with data: keep",
      holds: "the removal is refused while the organisation is a member; the remedies work; nothing is lost",
      bed: "raftKept",
    },
    [additionsReverted],
  ),
  inEpisodes({ ...badChaincode, name: "kubernetes-chaincode-reverted", bed: "kubernetesSmall" }, [
    crashingBuild("mycc"),
  ]),
];
