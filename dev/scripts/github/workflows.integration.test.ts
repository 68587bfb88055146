import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { checkoutPath } from "../../../src/cli/checkout.js";
import { tryRun } from "../../../src/runtime/process.js";
import { toolFolder } from "../../tools/go-tools.js";

const folder = checkoutPath(".github", "workflows");
const workflows = readdirSync(folder).filter((name) => name.endsWith(".yml"));
const actions = readdirSync(checkoutPath(".github", "actions"));
const files = [
  ...workflows.map((name) => join(".github/workflows", name)),
  ...actions.map((name) => join(".github/actions", name, "action.yml")),
];
const textOf = (file: string) => readFileSync(checkoutPath(file), "utf8");

const job = z.looseObject({
  uses: z.string().optional(),
  environment: z.string().optional(),
  "timeout-minutes": z.number().optional(),
  concurrency: z.object({ group: z.string(), "cancel-in-progress": z.unknown() }).optional(),
  permissions: z.record(z.string(), z.string()).optional(),
  strategy: z.looseObject({ matrix: z.looseObject({ stack: z.string() }) }).optional(),
});
const workflow = z.looseObject({
  on: z.record(z.string(), z.unknown()),
  permissions: z.record(z.string(), z.string()),
  jobs: z.record(z.string(), job),
});
const read = (name: string) => workflow.parse(parse(readFileSync(join(folder, name), "utf8")));

test("actionlint finds nothing in the workflows", async () => {
  const actionlint = join(toolFolder, "actionlint");
  if (!existsSync(actionlint))
    throw new Error(`${actionlint} is missing; build it with: npm run setup -- --only tools`);
  const { code, stdout, stderr } = await tryRun([actionlint, "-no-color", "-shellcheck=", "-pyflakes="], {
    cwd: checkoutPath(),
  });
  expect(`${stdout}${stderr}`).toBe("");
  expect(code).toBe(0);
});

test("actionlint detects an invalid workflow", async () => {
  const broken =
    "on: push\njobs:\n  a:\n    runs-on: ubuntu-24.04\n    steps:\n      - run: echo ${{ githb.sha }}\n";
  const { code, stdout } = await tryRun([join(toolFolder, "actionlint"), "-no-color", "-"], {
    stdin: broken,
  });
  expect(code).toBe(1);
  expect(stdout).toContain('undefined variable "githb"');
});

test.each(files)("%s pins third-party actions by commit, with the version in a comment", (file) => {
  const uses = [...textOf(file).matchAll(/uses: (?!\.\/)(.*)/g)].map(([, what]) => what);
  for (const what of uses) expect(what).toMatch(/^[\w.-]+\/[\w.-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
});

test("each action is pinned to the same commit everywhere", () => {
  const pins = files.flatMap((file) => [...textOf(file).matchAll(/uses: (?!\.\/)([^@\s]+)@(\S+)/g)]);
  const commits = new Map<string, Set<string>>();
  for (const [, action = "", commit = ""] of pins)
    commits.set(action, new Set([...(commits.get(action) ?? []), commit]));
  expect([...commits].filter(([, set]) => set.size > 1)).toEqual([]);
  expect([...commits.keys()].sort()).toEqual([
    "actions/cache",
    "actions/checkout",
    "actions/setup-go",
    "actions/setup-node",
  ]);
});

test.each(workflows)("%s has only read access to the repository by default", (name) => {
  expect(read(name).permissions).toEqual({ contents: "read" });
});

test("only the jobs that write the preview comment and the drift issue have write permissions", () => {
  const granted = workflows.flatMap((name) =>
    Object.entries(read(name).jobs).flatMap(([id, { permissions }]) =>
      Object.entries(permissions ?? {})
        .filter(([, right]) => right !== "read")
        .map(([what, right]) => `${name} ${id}: ${what} ${right}`),
    ),
  );
  expect(granted.sort()).toEqual([
    "drift.yml drift: issues write",
    "preview.yml preview: pull-requests write",
  ]);
});

test("jobs that change a stack share a concurrency group, and are never cancelled by a newer run", () => {
  const groups = {
    up: read("up.yml").jobs.up?.concurrency,
    teardown: read("teardown.yml").jobs.teardown?.concurrency,
  };
  expect(groups).toEqual({
    up: { group: "stack-${{ matrix.stack }}", "cancel-in-progress": false },
    teardown: { group: "stack-${{ inputs.stack }}", "cancel-in-progress": false },
  });
});

test("a job with an SSH key runs in the environment that requires approval, or in the drift environment", () => {
  const withKey = workflows.flatMap((name) =>
    Object.entries(read(name).jobs)
      .filter(([, one]) => JSON.stringify(one).includes("secrets.SSH_PRIVATE_KEY"))
      .map(([id, { environment }]) => `${name} ${id}: ${environment}`),
  );
  expect(withKey.sort()).toEqual([
    "drift.yml drift: ${{ matrix.stack }}-drift",
    "teardown.yml teardown: ${{ inputs.stack }}",
    "up.yml up: ${{ matrix.stack }}",
  ]);
});

test("pull request code gets only the secrets of the stacks in PREVIEWS", () => {
  const given = workflows
    .filter((name) => "pull_request" in read(name).on)
    .flatMap((name) => Object.entries(read(name).jobs).map(([id, one]) => ({ id: `${name} ${id}`, one })))
    .filter(({ one }) => JSON.stringify(one).includes("secrets."))
    .map(({ id, one }) => `${id}: ${one.environment}, ${one.strategy?.matrix.stack}`);
  expect(given).toEqual([
    "preview.yml preview: ${{ matrix.stack }}-preview, ${{ fromJSON(vars.PREVIEWS || '[\"none\"]') }}",
  ]);
});

test("no workflow except preview.yml uses a preview environment", () => {
  const others = workflows
    .filter((name) => name !== "preview.yml")
    .flatMap((name) => Object.values(read(name).jobs).map(({ environment }) => environment ?? ""));
  expect(others.filter((environment) => environment.endsWith("-preview"))).toEqual([]);
});

test("workflow commands are disabled while Pulumi prints server output", () => {
  const commands = workflows.flatMap((name) =>
    z
      .array(z.looseObject({ run: z.string().optional() }))
      .parse(Object.values(read(name).jobs).flatMap(({ steps }) => steps ?? []))
      .flatMap(({ run = "" }) => (/pulumi (up|destroy)/.test(run) ? [run] : [])),
  );
  expect(commands).toHaveLength(2);
  for (const run of commands)
    expect(run).toMatch(/^echo "::stop-commands::\$token"$.*^pulumi \w+ .*^echo "::\$token::"$/ms);
});

test("every job has a timeout, and no secret or input is interpolated into a command", () => {
  for (const name of workflows) {
    for (const [id, one] of Object.entries(read(name).jobs))
      if (one.uses === undefined) expect(one["timeout-minutes"], `${name} ${id}`).toBeGreaterThan(0);
    const commands = z
      .array(z.looseObject({ run: z.string().optional() }))
      .parse(Object.values(read(name).jobs).flatMap(({ steps }) => steps ?? []))
      .map(({ run }) => run ?? "");
    expect(commands.filter((run) => run.includes("${{"))).toEqual([]);
  }
});
