/** Compares the operations on the demo with another checkout and with the floor, and values of `--parallel`. */

import { join } from "node:path";
import { root } from "../../src/runtime/checkout.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { run } from "../../src/runtime/process.js";
import { selecting } from "../../test/support/cli/cli.js";
import { generatedNetwork } from "../../test/support/simulated/network.js";
import type * as simulated from "../../test/support/simulated/stack.js";
import { currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { compare, type Figures, timesOf } from "./comparison.js";
import { removeHosts } from "./environment.js";
import { createFloorProject } from "./floor.js";
import { sshUsageDelta } from "./measure.js";
import {
  checkoutsWith,
  createNetworkProject,
  type Deployment,
  measureFirstUp,
  measurePeerChange,
  up,
} from "./network-project.js";
import type { Project } from "./project.js";
import { networkSize } from "./scale.js";
import { sshUse } from "./ssh-use.js";

const demo: Deployment = { file: "Pulumi.dev.yaml", servers: 4, images: "delivered" };
const distant: Deployment = {
  file: "dev/bench/stack-6.yaml",
  servers: 6,
  images: "preloaded",
  roundTripMs: 80,
};

const destroy = ["destroy", "--yes", "--skip-preview"];
const withoutCheckpoints = { PULUMI_SKIP_CHECKPOINTS: "true" };

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchDemo(runs: number, baseline: string | undefined): Promise<string> {
  const checkouts = await checkoutsWith(baseline);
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
  const { file, env } = project;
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
  return {
    ...deployed,
    ...(await measurePeerChange(project)),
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
