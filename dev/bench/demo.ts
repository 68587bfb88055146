/** Compares the operations on the demo with another checkout and with the floor, and values of `--parallel`. */

import { statSync, watch } from "node:fs";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { selecting } from "../../src/cli/testing.js";
import { loadPlan } from "../../src/operations/stack/stack-ref.js";
import { cachePath, root } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { run } from "../../src/runtime/process.js";
import { generatedNetwork } from "../../test/support/simulated/network.js";
import type * as simulated from "../../test/support/simulated/stack.js";
import { up as labUp } from "../lab/hosts.js";
import type { Inventory } from "../lab/inventory.js";
import { currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { compare, type Figures, timesOf } from "./comparison.js";
import { loadImages, removeHosts } from "./environment.js";
import { createFloorProject } from "./floor.js";
import { delayProxy } from "./latency.js";
import { sshUsageDelta, timed } from "./measure.js";
import { createProject, type Project } from "./project.js";
import { networkSize } from "./scale.js";
import { countSsh, sshUse } from "./ssh-use.js";

/** A deployment to measure. */
interface Deployment {
  readonly file: string;
  readonly servers: number;
  readonly images: "delivered" | "preloaded";
  /** Added to the operator's SSH connections. */
  readonly roundTripMs?: number;
}

const demo: Deployment = { file: "Pulumi.dev.yaml", servers: 4, images: "delivered" };
const distant: Deployment = {
  file: "dev/bench/stack-6.yaml",
  servers: 6,
  images: "preloaded",
  roundTripMs: 80,
};

const up = ["up", "--yes", "--skip-preview"];
const destroy = ["destroy", "--yes", "--skip-preview"];
const withoutCheckpoints = { PULUMI_SKIP_CHECKPOINTS: "true" };

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchDemo(runs: number, baseline: string | undefined): Promise<string> {
  const checkouts = [{ title: "this revision", path: root }];
  if (baseline) {
    const commit = await run(["git", "rev-parse", "--short", "HEAD"], { cwd: baseline });
    checkouts.push({ title: commit.trim(), path: baseline });
  }
  let resources: number | undefined;
  const revisions = checkouts.map(({ title, path }) => ({
    title,
    async run() {
      const figures = await measureDemo(path);
      resources ??= figures.resources;
      return figures;
    },
  }));
  const ofDemo = await compare(
    [...revisions, { title: "floor", run: () => measureFloor(resources ?? 0) }],
    runs,
  );
  await removeHosts(hostNames(demo.servers), console.log);
  const large = await Promise.all(
    checkouts.map(async ({ title, path }) => ({ title, run: await simulate(path) })),
  );
  return [
    "## The demo, with image delivery",
    ofDemo,
    "## 48 simulated servers",
    await compare(large, runs),
  ].join("\n\n");
}

/** Returns the report. Pulumi's default is 4 for each CPU. */
export async function benchParallel(runs: number): Promise<string> {
  const contenders = ["8", "64"].map((limit) => ({
    title: `\`--parallel ${limit}\``,
    async run() {
      const { pulumi } = await createNetworkProject(root, distant);
      return timesOf("first `up`", () => pulumi([...up, "--parallel", limit]));
    },
  }));
  return compare(contenders, runs).finally(() => removeHosts(hostNames(distant.servers), console.log));
}

async function measureDemo(checkout: string): Promise<Figures> {
  const project = await createNetworkProject(checkout, demo);
  const { pulumi, file, env } = project;
  const readSshUse = () => inParallel(4, hostNames(demo.servers), (host) => sshUse(currentLab(), host));
  const before = await readSshUse();
  const deployed = {
    ...(await measureFirstUp(project)),
    "first `up`, SSH logins on one server": sshUsageDelta(before, await readSshUse()).mostLogins,
    ...(await measureUnchanged(project)),
    ...(await timesOf("`status`", () =>
      run([join(checkout, "consortium"), "status", ...selecting(file)], { cwd: checkout, env }),
    )),
  };
  const changed = parse(await readFile(file, "utf8"));
  const { peers } = changed.config["consortium:fabric"].organizations.Org1;
  peers.peer0 = { server: peers.peer0, logLevel: "debug" };
  await writeFile(file, stringify(changed));
  return {
    ...deployed,
    ...(await timesOf("one peer's change", () => pulumi(up))),
    ...(await measureDestroy(project)),
  };
}

async function measureFloor(resources: number): Promise<Figures> {
  const project = await createFloorProject(resources);
  return {
    ...(await measureFirstUp(project)),
    ...(await measureUnchanged(project)),
    ...(await measureDestroy(project)),
  };
}

async function measureFirstUp({ pulumi, stacks }: Project): Promise<Figures> {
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

async function measureUnchanged({ pulumi }: Project): Promise<Figures> {
  return {
    ...(await timesOf("preview", () => pulumi(["preview", "--expect-no-changes"]))),
    ...(await timesOf("`up` without changes", () => pulumi([...up, "--expect-no-changes"]))),
  };
}

async function measureDestroy({ pulumi }: Project): Promise<Figures> {
  const plain = await timesOf("destroy", () => pulumi(destroy));
  await pulumi(up, withoutCheckpoints);
  return {
    ...plain,
    ...(await timesOf("destroy without checkpoints", () => pulumi(destroy, withoutCheckpoints))),
  };
}

/** Deploys to simulated servers with a checkout's program. @returns a function that measures a preview */
async function simulate(checkout: string): Promise<() => Promise<Figures>> {
  const { SimulatedStack }: typeof simulated = await import(
    join(checkout, "test/support/simulated/stack.ts")
  );
  const stack = await SimulatedStack.create("scale", withoutCheckpoints);
  await stack.configure(generatedNetwork(networkSize(48)));
  await stack.up();
  return () => timesOf("preview", () => stack.pulumi("preview", "--expect-no-changes"));
}

/** Creates new hosts, and a stack with a checkout's stack file and this checkout's images. */
async function createNetworkProject(checkout: string, deployment: Deployment): Promise<Project> {
  const inventory = await createHosts(deployment);
  const project = await createProject(checkout, "run.mjs", {});
  const { config } = parse(await readFile(join(checkout, deployment.file), "utf8"));
  config["consortium:inventory"] = join(project.folder, "inventory.yaml");
  config["consortium:images"].archives = cachePath("images");
  await writeFile(config["consortium:inventory"], stringify(inventory));
  await appendFile(project.file, stringify({ config }));
  return project;
}

/** Recreates the hosts. @returns their inventory */
async function createHosts({ file, servers, images, roundTripMs }: Deployment): Promise<Inventory> {
  const names = hostNames(servers);
  await removeHosts(names, () => {});
  const inventory = {
    ...(await labUp(currentLab(), { names, disk: undefined, promise: undefined, logProgress: () => {} })),
  };
  await inParallel(4, names, (host) => countSsh(currentLab(), host));
  if (images === "preloaded")
    await loadImages({
      plan: await loadPlan({ stack: "bench", label: "bench", file: join(root, file), folder: root }),
    });
  if (roundTripMs !== undefined)
    for (const [name, server] of Object.entries(inventory)) {
      const proxy = await delayProxy({ host: server.address, port: server.ssh.port }, roundTripMs);
      inventory[name] = { ...server, ssh: { ...server.ssh, ...proxy } };
    }
  return inventory;
}
