/** Compares a first update on Raft with the script, as people write it and with our two shortcuts. */

import { randomBytes } from "node:crypto";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import type { GenesisSpec } from "../../src/actions/fabric/specs.js";
import { openStack } from "../../src/operations/stack/open.js";
import { genesisBlock } from "../../src/protocols/fabric/blocks/index.js";
import { checkoutPath, root } from "../../src/runtime/checkout.js";
import { readActions } from "../../src/state/read.js";
import { setUpTimeoutMs } from "../../src/topology/fabric/changes/set-up.js";
import { hostNames } from "../lab/names.js";
import { compare } from "./comparison.js";
import { program, recipe } from "./contenders.js";
import { loadImages, removeHosts } from "./environment.js";
import { timed } from "./measure.js";
import { createNetworkProject, up } from "./network-project.js";
import type { Project } from "./project.js";
import { writeRecipe } from "./recipe.js";

const tunedRecipe = `${recipe}-tuned`;
const destroy = ["destroy", "--yes", "--skip-preview"];

/** Returns the report. */
export async function benchScript(runs: number): Promise<string> {
  const tables: string[] = [];
  try {
    for (const roundTripMs of [undefined, 80]) tables.push(await compareAt(roundTripMs, runs));
  } finally {
    await removeHosts(hostNames(6), console.log);
  }
  return tables.join("\n\n");
}

async function compareAt(roundTripMs: number | undefined, runs: number): Promise<string> {
  const deployment = { file: "dev/bench/stack-6.yaml", servers: 6, images: "preloaded" } as const;
  const project = await createNetworkProject(root, { ...deployment, ...(roundTripMs && { roundTripMs }) });
  const { file, folder, env, pulumi } = project;
  const { plan } = await openStack({ stack: "bench", label: "bench", file, folder }).desired();
  const title = `first \`up\`${roundTripMs ? ` with ${roundTripMs} ms` : ""}, s`;
  const measure = async (deploy: () => Promise<unknown>, remove: () => Promise<unknown>) => {
    await loadImages({ plan });
    const { seconds } = await timed(deploy);
    await remove();
    return { [title]: seconds };
  };
  const writeRecipes = async () => {
    const stack = { pulumiUnlogged: async (...args: string[]) => ({ stdout: await pulumi(args) }) };
    const inventory = parse(await readFile(join(folder, "inventory.yaml"), "utf8"));
    await writeRecipe(recipe, { stack, plan, inventory });
    await writeTunedRecipe(project);
  };
  const shell = (name: string, ...args: string[]) =>
    program("shell", [checkoutPath("dev", "bench", "shell", name), ...args], env);
  const script = (from: string) => () =>
    measure(
      () => shell("up-raft.sh", from),
      () => shell("down.sh", from, "bench"),
    );
  const consortium = () =>
    measure(
      () => pulumi(up),
      () => writeRecipes().then(() => pulumi(destroy)),
    );
  return compare(
    [
      { title: "consortium", run: consortium },
      { title: "script", run: script(recipe) },
      { title: "tuned script", run: script(tunedRecipe) },
    ],
    runs,
  );
}

/** Its block 0 has the anchor peers and the short batch timeout, which the script does not replace afterwards. */
async function writeTunedRecipe({ pulumi }: Project): Promise<void> {
  const { resources } = JSON.parse(await pulumi(["stack", "export"])).deployment;
  await rm(tunedRecipe, { recursive: true, force: true });
  await cp(recipe, tunedRecipe, { recursive: true });
  for (const { spec } of readActions<GenesisSpec>(resources, "fabric:GenesisBlock", z.object({}))) {
    const { genesis, anchors } = spec;
    const ordering = { ...genesis.ordering, batch: { ...genesis.ordering.batch, timeoutMs: setUpTimeoutMs } };
    const origin = { timestamp: new Date(), nonce: randomBytes(24) };
    await writeFile(
      join(tunedRecipe, "admin", "channel.block"),
      genesisBlock({ ...genesis, ordering }, origin, anchors),
    );
  }
  await writeFile(join(tunedRecipe, "anchors-in-block-0"), "");
}
