/** A network that any checkout's program deploys to new lab hosts, so that revisions can alternate. */

import { statSync, watch } from "node:fs";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { openStack } from "../../src/operations/stack/open.js";
import { cachePath, root } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { lastLines, run, tryRun } from "../../src/runtime/process.js";
import { up as labUp } from "../lab/hosts.js";
import type { Inventory } from "../lab/inventory.js";
import { currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { type Figures, timesOf } from "./comparison.js";
import { loadImages, removeHosts } from "./environment.js";
import { delayProxy } from "./latency.js";
import { timed } from "./measure.js";
import { createProject, type Project } from "./project.js";
import { countSsh } from "./ssh-use.js";

/** A deployment to measure. */
export interface Deployment {
  readonly file: string;
  readonly servers: number;
  readonly images: "delivered" | "preloaded";
  /** Added to the operator's SSH connections. */
  readonly roundTripMs?: number;
}

export const up = ["up", "--yes", "--skip-preview"];

/** Returns this checkout, and the baseline if there is one. */
export async function checkoutsWith(
  baseline: string | undefined,
): Promise<Record<"title" | "path", string>[]> {
  const checkouts = [{ title: "this revision", path: root }];
  if (baseline) {
    const commit = await run(["git", "rev-parse", "--short", "HEAD"], { cwd: baseline });
    checkouts.push({ title: commit.trim(), path: baseline });
  }
  return checkouts;
}

/** Deploys a project, and returns the time, the memory and the size of all checkpoints. */
export async function measureFirstUp({ pulumi, stacks }: Project): Promise<Figures> {
  // For each checkpoint, the backend copies the file to a backup, and renames the new state to it.
  let written = 0;
  const checkpoints = watch(stacks, (_, file) => {
    if (file === "bench.json" || file === "bench.json.bak") written += statSync(join(stacks, file)).size;
  });
  const { seconds, cpuSeconds, peakMiB } = await timed(() => pulumi(up)).finally(() => checkpoints.close());
  return {
    resources: JSON.parse(await pulumi(["stack", "export"])).deployment.resources.length,
    "first `up`, s": seconds,
    "first `up`, CPU s": cpuSeconds,
    "first `up`, peak MiB": peakMiB,
    "first `up`, MB of state written": written / 1e6,
  };
}

/** Changes a peer's log level, which replaces its container. */
export async function measurePeerChange({ file, pulumi }: Project): Promise<Figures> {
  const changed = parse(await readFile(file, "utf8"));
  const { peers } = changed.config["consortium:fabric"].organizations.Org1;
  peers.peer0 = { server: peers.peer0, logLevel: "debug" };
  await writeFile(file, stringify(changed));
  return timesOf("one peer's change", () => pulumi(up));
}

/** Creates new hosts, and a stack with a checkout's stack file and this checkout's images. */
export async function createNetworkProject(checkout: string, deployment: Deployment): Promise<Project> {
  const inventory = await createHosts(deployment);
  const project = await createProject(checkout, "run.mjs", {});
  const { config } = parse(await readFile(join(checkout, deployment.file), "utf8"));
  config["consortium:inventory"] = join(project.folder, "inventory.yaml");
  config["consortium:images"].archives = cachePath("images");
  await writeFile(config["consortium:inventory"], stringify(inventory));
  await appendFile(project.file, stringify({ config }));
  const { file, folder } = project;
  if (deployment.images === "preloaded")
    await loadImages({
      plan: (await openStack({ stack: "bench", label: "bench", file, folder }).desired()).plan,
    });
  return project;
}

/** Runs a command. @param statuses its expected exit statuses. Default: 0 */
export type Cli = (args: readonly string[], statuses?: readonly number[]) => Promise<void>;

export function cliOf(checkout: string, { folder, env }: Project): Cli {
  return async (args, statuses = [0]) => {
    const program = join(checkout, "bin", "consortium.mjs");
    const options = { cwd: folder, env: { ...env, PATH: `${env.PATH}:${process.env.PATH}` } };
    const { code, stdout, stderr } = await tryRun(["node", program, ...args, "--stack=bench"], options);
    if (!statuses.includes(code))
      throw new Error(`${args.join(" ")}: exit status ${code}\n${lastLines(stdout + stderr, 20)}`);
  };
}

/** Recreates the hosts. @returns their inventory */
async function createHosts({ servers, roundTripMs }: Deployment): Promise<Inventory> {
  const names = hostNames(servers);
  await removeHosts(names, () => {});
  const inventory = {
    ...(await labUp(currentLab(), { names, disk: undefined, promise: undefined, logProgress: () => {} })),
  };
  await inParallel(4, names, (host) => countSsh(currentLab(), host));
  if (roundTripMs !== undefined)
    for (const [name, server] of Object.entries(inventory)) {
      const proxy = await delayProxy({ host: server.address, port: server.ssh.port }, roundTripMs);
      inventory[name] = { ...server, ssh: { ...server.ssh, ...proxy } };
    }
  return inventory;
}
