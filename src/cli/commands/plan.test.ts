import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { ensureDeployTar } from "../../../dev/lab/wefe-package/build.js";
import { createProgram } from "../program.js";
import { plannable, planReports } from "./plan.js";

const project = join(import.meta.dirname, "../../..");
const production = join(project, "Pulumi.prod.yaml");

// Both WeFe stacks need this package to be planned.
beforeAll(() => ensureDeployTar());

let directory = "";
let printed = "";
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "consortium-plan-"));
  printed = "";
  vi.spyOn(process.stdout, "write").mockImplementation((text) => {
    printed += String(text);
    return true;
  });
});
afterEach(async () => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

/** Runs the command and returns its exit status. Its output is collected in `printed`. */
async function run(...args: string[]): Promise<number> {
  let status = 0;
  printed = "";
  await createProgram((ended) => {
    status = ended;
  }).parseAsync(["plan", ...args], { from: "user" });
  return status;
}

test("the committed plans are up to date, and none belongs to a removed stack", async () => {
  const own = ["lab13", "raft-orgs", "bft"].map((stack) =>
    join(project, `test/snapshots/stacks/${stack}.yaml`),
  );
  const examples = readdirSync(join(project, "examples"))
    .filter((name) => /^Pulumi\..+\.yaml$/.test(name))
    .map((name) => join(project, "examples", name));
  const reports = [...(await planReports([], {})), ...(await planReports([...own, ...examples], {}))];
  const differences = reports.flatMap(({ files }) => files.map(({ diff }) => diff)).join("");
  expect(
    differences,
    "run npx consortium plan, and npx consortium plan test/snapshots/stacks/{lab13,raft-orgs,bft}.yaml examples/Pulumi.*.yaml",
  ).toBe("");
  const folders = ["plans", "examples/plans"]
    .flatMap((plans) => readdirSync(join(project, plans), { withFileTypes: true }))
    .filter((e) => e.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(reports.map(({ stack }) => stack).sort());
});

test("--check prints the diff of outdated plans, writes nothing and exits with 1", async () => {
  expect(await run(production, "--out", directory)).toBe(0);
  expect(await run(production, "--out", directory, "--check")).toBe(0);
  expect(printed).toBe(`${directory}/prod: 15 files, up to date\n`);

  const file = join(directory, "prod", "k2.yaml");
  const edited = readFileSync(file, "utf8").replace('broker.id: "2"', 'broker.id: "7"');
  writeFileSync(file, edited);
  expect(await run(production, "--out", directory, "--check")).toBe(1);
  expect(printed.split("\n").filter((line) => /^[-+]/.test(line))).toEqual([
    `--- a${file}`,
    `+++ b${file}`,
    '-      broker.id: "7"',
    '+      broker.id: "2"',
  ]);
  expect(printed).toContain("1 of 15 files differ; if this is intended, run npx consortium plan and commit");
  expect(readFileSync(file, "utf8")).toBe(edited);
});

test("every file is reported as different if the plan was never written", async () => {
  expect(await run(production, "--out", directory, "--check", "--json")).toBe(1);
  const [report] = JSON.parse(printed) as { stack: string; files: { name: string; state: string }[] }[];
  expect(report?.stack).toBe("prod");
  expect(report?.files.map(({ name, state }) => `${name} ${state}`)).toEqual(
    "genesis.lock.yaml k1.yaml k2.yaml k3.yaml k4.yaml network.md o1.yaml o2.yaml o3.yaml p1.yaml p2.yaml p3.yaml zk1.yaml zk2.yaml zk3.yaml"
      .split(" ")
      .map((name) => `${name} new`),
  );
  expect(existsSync(join(directory, "prod"))).toBe(false);
});

test("plan deletes the file of a removed server, but no file that it did not generate", async () => {
  await run(production, "--out", directory);
  const folder = join(directory, "prod");
  cpSync(join(folder, "k4.yaml"), join(folder, "k5.yaml"));
  writeFileSync(join(folder, "notes.md"), "ours\n");
  await run(production, "--out", directory);
  expect(printed).toBe(`${folder}: 16 files: k5.yaml (gone)\n`);
  expect([existsSync(join(folder, "k5.yaml")), existsSync(join(folder, "notes.md"))]).toEqual([false, true]);
});

/** Creates a project with a stack whose inventory file is missing. */
function labProject(): string {
  writeFileSync(join(directory, "Pulumi.yaml"), "name: x\n");
  cpSync(join(project, "Pulumi.dev.yaml"), join(directory, "Pulumi.dev.yaml"));
  return join(directory, "Pulumi.dev.yaml");
}

test("if a stack's inventory is missing, plan uses the committed substitute or --inventory", async () => {
  const stack = labProject();
  await expect(run(stack)).rejects.toThrow(
    ".cache/lab/inventory.yaml: file not found; commit an inventory as plans/dev.inventory.yaml, or pass --inventory",
  );

  const inventory = join(project, "plans/dev.inventory.yaml");
  expect(await run(stack, "--inventory", inventory)).toBe(0);
  expect(readFileSync(join(directory, "plans/dev/s1.yaml"), "utf8")).toContain("address: 10.231.0.11\n");

  mkdirSync(join(directory, "plans"), { recursive: true });
  writeFileSync(
    join(directory, "plans/dev.inventory.yaml"),
    readFileSync(inventory, "utf8").replace("10.231.0.11", "10.231.0.99"),
  );
  expect(await run(stack, "--reset-genesis")).toBe(0);
  expect(readFileSync(join(directory, "plans/dev/s1.yaml"), "utf8")).toContain("address: 10.231.0.99\n");
});

test("--inventory requires a single stack without inline servers", async () => {
  await expect(run(production, "--inventory", "x.yaml")).rejects.toThrow("defines its servers inline");
  await expect(run("--inventory", "x.yaml")).rejects.toThrow("--inventory requires exactly one stack file");
});

test("stack file errors are reported as by validate, before anything is written", async () => {
  await expect(
    run(join(project, "test/snapshots/stacks/bad.yaml"), "--inventory", "x.yaml", "--out", directory),
  ).rejects.toThrow("defines its servers inline");
  await expect(run(join(project, "test/snapshots/stacks/bad.yaml"), "--out", directory)).rejects.toThrow(
    "error fabric.ordering.kafka.kafka2.id:",
  );
  await expect(run(join(directory, "Pulumi.none.yaml"))).rejects.toThrow("file not found");
  expect(readdirSync(directory)).toEqual([]);
});

test("a stack with a missing package is skipped by default, and rejected if requested explicitly", async () => {
  const output: string[] = [];
  vi.spyOn(process.stderr, "write").mockImplementation((text) => output.push(String(text)) > 0);
  writeFileSync(join(directory, "Pulumi.yaml"), "name: x\n");
  cpSync(join(project, "examples/Pulumi.wefe-prod.yaml"), join(directory, "Pulumi.wefe-prod.yaml"));
  const federation = join(directory, "Pulumi.wefe-prod.yaml");
  expect(plannable([production, federation])).toEqual([production]);
  expect(output).toEqual([
    expect.stringMatching(
      /^Pulumi\.wefe-prod\.yaml: skipped, package not found: \.\.\/\.cache\/wefe-package\/.*package to that path\n$/,
    ),
  ]);
  await expect(run(federation)).rejects.toThrow("there is no such file or directory");
});

test("an edit of a chaincode's source changes the plan", async () => {
  const [file, source] = [join(directory, "Pulumi.prod.yaml"), join(directory, "source")];
  cpSync(join(project, "test/e2e/chaincode"), source, { recursive: true });
  writeFileSync(file, readFileSync(production, "utf8").replace("image: mycc", `path: ${source}`));
  expect(await run(file, "--out", directory)).toBe(0);
  expect(await run(file, "--out", directory, "--check")).toBe(0);
  writeFileSync(join(source, "index.js"), "// edited");
  expect(await run(file, "--out", directory, "--check")).toBe(1);
  expect(printed).toMatch(/^\+.*built from source [0-9a-f]+/m);
});
