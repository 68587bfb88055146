/** Measures the demo with the delivery of its images, and compares it with another checkout on the same hosts. */
import { statSync, watch } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { parse, stringify } from "yaml";
import { cachePath, root } from "../../src/cli/checkout.js";
import { run } from "../../src/runtime/process.js";
import { labEnvironment } from "../lab/environment.js";
import { up as labUp } from "../lab/hosts.js";
import { currentLab, inventoryFile } from "../lab/lab.js";
import { hostNames } from "../lab/names.js";
import { packageNames } from "../providers/build.js";
import { removeHosts } from "./environment.js";
import { timed } from "./measure.js";
import { tableOf } from "./report.js";
import { median } from "./statistics.js";

const hosts = hostNames(4);

const headings = {
  seconds: "first `up` with images, s",
  cpuSeconds: "its CPU, s",
  peakMiB: "its peak memory, MiB",
  writtenMB: "state that it writes, MB",
  preview: "preview CPU, s",
  empty: "preview CPU of an empty program with the same SDKs, s",
  previewRatio: "preview CPU : empty program",
  status: "`status` CPU, s",
};
type Figures = Record<keyof typeof headings, number>;

/** Returns the report. @param baseline another checkout, after `npm ci` and `npm run setup` */
export async function benchDemo(runs: number, baseline: string | undefined): Promise<string> {
  const checkouts = [root, ...(baseline === undefined ? [] : [baseline])];
  const figures = checkouts.map((): Figures[] => []);
  for (let nth = 0; nth < runs; nth++)
    for (const [at, checkout] of checkouts.entries()) {
      const measured = await measureDemo(checkout);
      console.log(checkout, measured);
      figures[at]?.push(measured);
    }
  await removeHosts(hosts, console.log);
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

/** Deploys the demo of a checkout to new hosts, with that checkout's tools and this checkout's images. */
async function measureDemo(checkout: string): Promise<Figures> {
  await removeHosts(hosts, () => {});
  await labUp(currentLab(), { names: hosts, disk: undefined, promise: undefined, logProgress: () => {} });
  const folder = join(checkout, ".cache", "bench", "demo");
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, "empty"), { recursive: true });
  const env = {
    ...(await labEnvironment()),
    PATH: `${join(checkout, ".cache", "tools", "bin")}:${process.env.PATH}`,
    PULUMI_HOME: join(checkout, ".cache", "pulumi"),
    PULUMI_BACKEND_URL: `file://${folder}`,
  };
  const read = async (file: string) => parse(await readFile(join(checkout, file), "utf8"));
  const [project, { config }] = [await read("Pulumi.yaml"), await read("Pulumi.dev.yaml")];
  config["consortium:inventory"] = inventoryFile;
  config["consortium:images"].archives = cachePath("images");
  for (const provider of project.plugins?.providers ?? []) provider.path = join(checkout, provider.path);
  const files = {
    "Pulumi.yaml": stringify({ ...project, main: relative(folder, join(checkout, "run.mjs")) }),
    "Pulumi.bench.yaml": stringify({ config }),
    "empty/Pulumi.yaml": stringify({ ...project, name: "empty", main: "index.mjs" }),
    "empty/index.mjs": ["pulumi", ...packageNames].map((name) => `import "@pulumi/${name}";\n`).join(""),
  };
  for (const [file, text] of Object.entries(files)) await writeFile(join(folder, file), text);
  const pulumi = (cwd: string, ...args: string[]) =>
    run(["pulumi", ...args, "--stack", "bench", "--non-interactive"], { cwd, env });
  for (const cwd of [folder, join(folder, "empty")]) await pulumi(cwd, "stack", "init");

  // For each checkpoint, the backend copies the file to a backup, and renames the new state to it.
  const stacks = join(folder, ".pulumi", "stacks", project.name);
  let written = 0;
  const checkpoints = watch(stacks, (_, file) => {
    if (file === "bench.json" || file === "bench.json.bak") written += statSync(join(stacks, file)).size;
  });
  const up = await timed(() => pulumi(folder, "up", "--yes", "--skip-preview")).finally(() =>
    checkpoints.close(),
  );
  const cpu = async (work: () => Promise<unknown>) => (await timed(work)).cpuSeconds;
  const preview = await cpu(() => pulumi(folder, "preview", "--expect-no-changes"));
  const empty = await cpu(() => pulumi(join(folder, "empty"), "preview"));
  const file = join(folder, "Pulumi.bench.yaml");
  const status = await cpu(() =>
    run([join(checkout, "consortium"), "status", "--file", file], { cwd: checkout, env }),
  );
  return { ...up, writtenMB: written / 1e6, preview, empty, previewRatio: preview / empty, status };
}
