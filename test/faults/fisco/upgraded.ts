import { copyFile, mkdir } from "node:fs/promises";
import { join, relative } from "node:path";
import { cachePath, root } from "../../../src/cli/checkout.js";
import { inspectNodeImage } from "../../e2e/support/node-image.js";
import { connectToChain } from "../../support/load/fisco.js";
import { type Edit, useArchives } from "../edits.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes, labNode, nodeVariant } from "./environment.js";
import { chainEpisode, keepDown } from "./episode.js";

const allNodes = Object.keys(initialNodes);

async function useVariant(variant: Parameters<typeof nodeVariant>[0]): Promise<Edit> {
  const archives = await nodeVariant(variant);
  return (config) => useArchives(config, archives);
}

/** Runs an update that must fail with these words, and reverts the stack file. */
async function failAndRevert(
  { testEnv, findings }: ScenarioContext,
  edit: Edit,
  words: string,
): Promise<void> {
  await testEnv.configure(edit);
  findings.expectOutput(await testEnv.pulumiError("up", "--yes"), words);
  await testEnv.configure();
  await testEnv.up();
}

function upgradeTo(archive: string): Episode[] {
  async function upgrade({ findings }: ScenarioContext): Promise<Edit> {
    const { version, description } = await inspectNodeImage(archive, "f6");
    findings.note(`upgrade to ${description}`);
    const folder = cachePath("images", "fisco-bcos-air-upgrade");
    await mkdir(folder, { recursive: true });
    await copyFile(archive, join(folder, "fisco-bcos-air.tar"));
    await copyFile(cachePath("images", "registry.tar"), join(folder, "registry.tar"));
    return (config) => {
      config["consortium:fisco"].version = version;
      useArchives(config, relative(root, folder));
    };
  }
  const halted: Episode = {
    title: "an upgrade of a halted chain is refused, and its nodes are started",
    interrupts: true,
    async run(stage) {
      const { testEnv, findings } = stage;
      for (const name of ["node2", "node3"]) await keepDown(testEnv, name);
      await testEnv.configure(await upgrade(stage));
      findings.expectOutput(await testEnv.pulumiError("up", "--yes"), "Next: run npx consortium start");
      await testEnv.stack.consortium("start");
    },
  };
  const upgraded = chainEpisode("all nodes are upgraded", allNodes, async (stage) => {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently(await upgrade(stage));
    await testEnv.up("--skip-preview=false");
    const first = await labNode();
    for (const node of connectToChain(await testEnv.chain())) {
      const found = await node.systemConfig("compatibility_version").finally(() => node.close());
      findings.expect(found === first.version, `${node.name} has compatibility_version ${found}`);
    }
  });
  const downgraded = chainEpisode("a downgrade is refused", 0, async (stage) => {
    const { version } = await labNode();
    const downgrade: Edit = (config) => {
      config["consortium:fisco"].version = version;
      useArchives(config, relative(root, cachePath("images")));
    };
    await failAndRevert(stage, downgrade, "cannot be downgraded");
  });
  return [halted, upgraded, downgraded];
}

const newer = process.env.CONSORTIUM_FISCO3_UPGRADE_IMAGE;

export const fiscoUpgraded: Scenario = episodeScenario(
  {
    name: "fisco-upgraded",
    title: "the image of a FISCO BCOS chain changes to a wrong one, a broken one and a working one",
    holds:
      "no call fails, a wrong image reaches no node, a broken one reaches one node, and reverting undoes it",
    testEnv: "fisco",
  },
  [
    chainEpisode("an image of another version is refused", 0, async (stage) =>
      failAndRevert(stage, await useVariant("other-version"), "contains FISCO BCOS 3.1.0"),
    ),
    chainEpisode("an image that exits at start is reverted", 1, async (stage) =>
      failAndRevert(stage, await useVariant("broken"), "broken test image"),
    ),
    chainEpisode("all nodes change to another image of the same binary", allNodes, async ({ testEnv }) => {
      await testEnv.configurePermanently(await useVariant("rebuilt"));
      await testEnv.up("--skip-preview=false");
    }),
    ...(newer ? upgradeTo(newer) : []),
  ],
);
