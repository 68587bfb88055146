/** Measures the demo and a network on six servers, and compares them with another checkout on the same hosts. */

import { statSync, watch } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { parse, stringify } from "yaml";
import { cachePath, root } from "../../src/cli/checkout.js";
import { selecting } from "../../src/cli/testing.js";
import { loadPlan } from "../../src/operations/stack/stack-ref.js";
import { inParallel } from "../../src/runtime/in-parallel.js";
import { run } from "../../src/runtime/process.js";
import { labEnvironment } from "../lab/environment.js";
import { up as labUp } from "../lab/hosts.js";
import type { Inventory } from "../lab/inventory.js";
import { currentLab } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { loadImages, removeHosts } from "./environment.js";
import { delayProxy } from "./latency.js";
import { sshUsageDelta, timed } from "./measure.js";
import { tableOf } from "./report.js";
import { countSsh, sshUse } from "./ssh-use.js";
import { median } from "./statistics.js";

/** A deployment to measure. */
interface Deployment {
  readonly title: string;
  readonly file: string;
  readonly servers: number;
  readonly images: "delivered" | "preloaded";
  /** Added to the operator's SSH connections. */
  readonly roundTripMs?: number;
}

const six = { file: "dev/bench/stack-6.yaml", servers: 6, images: "preloaded" } as const;
const deployments: readonly Deployment[] = [
  { title: "The demo, with image delivery", file: "Pulumi.dev.yaml", servers: 4, images: "delivered" },
  { title: "Six servers", ...six },
  { title: "Six servers, with a round trip of 80 ms", ...six, roundTripMs: 80 },
];

const headings = {
  seconds: "first `up`, s",
  cpuSeconds: "its CPU, s",
  peakMiB: "its peak memory, MiB",
  writtenMB: "state that it writes, MB",
  mostLogins: "its SSH logins on one server",
  preview: "preview, s",
  previewCpu: "its CPU, s",
  status: "`status`, s",
  statusCpu: "its CPU, s",
};
type Figures = Record<keyof typeof headings, number>;

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchDemo(runs: number, baseline: string | undefined): Promise<string> {
  const sections = [];
  for (const deployment of deployments)
    sections.push(`## ${deployment.title}`, await compare(deployment, runs, baseline));
  return sections.join("\n\n");
}

async function compare(deployment: Deployment, runs: number, baseline: string | undefined): Promise<string> {
  const checkouts = [root, ...(baseline === undefined ? [] : [baseline])];
  const figures = checkouts.map((): Figures[] => []);
  for (let nth = 0; nth < runs; nth++)
    for (const [at, checkout] of checkouts.entries()) {
      const measured = await measureDeployment(deployment, checkout);
      console.log(deployment.title, checkout, measured);
      figures[at]?.push(measured);
    }
  await removeHosts(hostNames(deployment.servers), console.log);
  const commit = baseline && (await run(["git", "rev-parse", "--short", "HEAD"], { cwd: baseline })).trim();
  const rows = Object.entries(headings).map(([key, title]) => {
    const [own = 0, other] = figures.map((all) => median(all.map((one) => one[key as keyof Figures])));
    const digits = own < 10 ? 2 : 1;
    return [
      title,
      own.toFixed(digits),
      ...(other ? [other.toFixed(digits), `**${(own / other).toFixed(2)}**`] : []),
    ];
  });
  return tableOf([`median of ${runs}`, "this revision", ...(commit ? [commit, "ratio"] : [])], rows);
}

/** Deploys to new hosts, with a checkout's stack file and tools, and this checkout's images. */
async function measureDeployment(deployment: Deployment, checkout: string): Promise<Figures> {
  const hosts = hostNames(deployment.servers);
  const inventory = await createHosts(deployment);
  const folder = join(checkout, ".cache", "bench", "demo");
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const env = {
    ...(await labEnvironment()),
    PATH: `${join(checkout, ".cache", "tools", "bin")}:${process.env.PATH}`,
    PULUMI_HOME: join(checkout, ".cache", "pulumi"),
    PULUMI_BACKEND_URL: `file://${folder}`,
  };
  const read = async (file: string) => parse(await readFile(join(checkout, file), "utf8"));
  const [project, { config }] = [await read("Pulumi.yaml"), await read(deployment.file)];
  config["consortium:inventory"] = join(folder, "inventory.yaml");
  config["consortium:images"].archives = cachePath("images");
  for (const provider of project.plugins?.providers ?? []) provider.path = join(checkout, provider.path);
  const files = {
    "Pulumi.yaml": stringify({ ...project, main: relative(folder, join(checkout, "run.mjs")) }),
    "Pulumi.bench.yaml": stringify({ config }),
    "inventory.yaml": stringify(inventory),
  };
  for (const [file, text] of Object.entries(files)) await writeFile(join(folder, file), text);
  const pulumi = (...args: string[]) =>
    run(["pulumi", ...args, "--stack", "bench", "--non-interactive"], { cwd: folder, env });
  await pulumi("stack", "init");

  // For each checkpoint, the backend copies the file to a backup, and renames the new state to it.
  const stacks = join(folder, ".pulumi", "stacks", project.name);
  let written = 0;
  const checkpoints = watch(stacks, (_, file) => {
    if (file === "bench.json" || file === "bench.json.bak") written += statSync(join(stacks, file)).size;
  });
  const readSshUse = () => inParallel(4, hosts, (host) => sshUse(currentLab(), host));
  const before = await readSshUse();
  const up = await timed(() => pulumi("up", "--yes", "--skip-preview")).finally(() => checkpoints.close());
  const { mostLogins } = sshUsageDelta(before, await readSshUse());
  const preview = await timed(() => pulumi("preview", "--expect-no-changes"));
  const file = join(folder, "Pulumi.bench.yaml");
  const status = await timed(() =>
    run([join(checkout, "consortium"), "status", ...selecting(file)], { cwd: checkout, env }),
  );
  return {
    ...up,
    writtenMB: written / 1e6,
    mostLogins,
    preview: preview.seconds,
    previewCpu: preview.cpuSeconds,
    status: status.seconds,
    statusCpu: status.cpuSeconds,
  };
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
