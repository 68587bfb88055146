import {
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
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { toolFolder } from "../../dev/tools/go-tools.js";
import { workflowFiles, writeFiles } from "../../src/cli/stack-file/scaffold.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { tryRun } from "../../src/runtime/process.js";

const folder = checkoutPath("assets/templates/github/workflows");
const workflows = readdirSync(folder);
const files = [".github", "assets/templates/github"].flatMap((top) =>
  readdirSync(checkoutPath(top), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".yml"))
    .map((name) => join(top, name)),
);
const textOf = (file: string) => readFileSync(checkoutPath(file), "utf8");

/** A user's repository with the workflows that `init --github` creates. */
const repository = mkdtempSync(join(tmpdir(), "consortium-workflows-"));
mkdirSync(join(repository, ".git"));
writeFiles(workflowFiles(repository));
afterAll(() => rmSync(repository, { recursive: true }));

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

test.each([
  { whose: "this repository", cwd: checkoutPath() },
  { whose: "a new project", cwd: repository },
])("actionlint finds nothing in the workflows of $whose", async ({ cwd }) => {
  const actionlint = join(toolFolder, "actionlint");
  if (!existsSync(actionlint))
    throw new Error(`${actionlint} is missing; build it with: npm run setup -- --only tools`);
  const { code, stdout, stderr } = await tryRun([actionlint, "-no-color", "-shellcheck=", "-pyflakes="], {
    cwd,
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
    "actions/attest",
    "actions/cache",
    "actions/checkout",
    "actions/setup-go",
    "actions/setup-node",
    "actions/upload-artifact",
    "pulumi/actions",
  ]);
});

test("every Linux job of this repository that runs tests first installs their programs", () => {
  const jobs = files
    .filter((file) => file.startsWith(".github/workflows/"))
    .flatMap((file) => Object.values(parse(textOf(file)).jobs).map((one) => JSON.stringify(one)))
    .filter((text) => /npm (run )?(test|faults)|vitest/.test(text) && !text.includes('"runs-on":"macos'));
  expect(jobs).not.toEqual([]);
  for (const text of jobs) expect(text.split('"run":')[0]).toContain("./.github/actions/setup");
});

test("the demo's jobs run the README's command", () => {
  const command = /^npm ci && npm run demo$/m.exec(textOf("README.md"))?.[0] ?? "missing";
  const { jobs } = parse(textOf(".github/workflows/machines.yml"));
  for (const id of ["demo", "dev-container"]) expect(JSON.stringify(jobs[id])).toContain(command);
});

test("a release waits for the lifecycle test and for test:full", () => {
  const { checks, full, release } = parse(textOf(".github/workflows/release.yml")).jobs;
  expect(release.needs).toEqual(["checks", "full"]);
  expect(textOf(full.uses)).toContain("npm run test:full");
  expect(textOf(checks.uses)).toContain("npm run test:e2e -- test/e2e/lifecycle.test.ts");
});

test.each(workflows)("%s has only read access to the repository by default", (name) => {
  expect(read(name).permissions).toEqual({ contents: "read" });
});

test("only the jobs that write the preview comment and the drift issue, or start the daily jobs, have write permissions", () => {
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
    "schedule.yml start: actions write",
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

test("a job with an SSH key runs in the environment that requires approval, or in that of its schedule", () => {
  const withKey = workflows.flatMap((name) =>
    Object.entries(read(name).jobs)
      .filter(([, one]) => JSON.stringify(one).includes("secrets.SSH_PRIVATE_KEY"))
      .map(([id, { environment }]) => `${name} ${id}: ${environment}`),
  );
  expect(withKey.sort()).toEqual([
    "drift.yml drift: ${{ matrix.stack }}-drift",
    "maintain.yml maintain: ${{ matrix.stack }}-maintain",
    "teardown.yml teardown: ${{ inputs.stack }}",
    "up.yml up: ${{ matrix.stack }}",
  ]);
});

const jobs = workflows.flatMap((name) =>
  Object.entries(read(name).jobs).map(([id, one]) => {
    const secrets = new Set(JSON.stringify(one).match(/(?<=secrets\.)\w+\b(?! != '')/g));
    return { id: `${name} ${id}`, one, secrets: [...secrets].sort() };
  }),
);

test("code that is not approved gets only the backend's reader or credentials of its own, and another runner", () => {
  const unapproved = jobs.filter(
    ({ one }) =>
      !/^\$\{\{ \w+\.stack \}\}$/.test(one.environment ?? "") &&
      !String(one.if).endsWith("&& github.ref == 'refs/heads/approved'"),
  );
  const reader = [
    "${{ matrix.stack }}-plan",
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "PULUMI_ACCESS_TOKEN",
  ];
  const own = [
    "AWS_ACCESS_KEY_ID",
    "AWS_SECRET_ACCESS_KEY",
    "HCLOUD_TOKEN",
    "PASSPHRASE",
    "PULUMI_ACCESS_TOKEN",
    "SSH_PRIVATE_KEY",
  ];
  expect(
    unapproved
      .filter(({ one, secrets }) => one.environment ?? secrets[0])
      .map(({ id, one, secrets }) => [id, one.environment, ...secrets]),
  ).toEqual([
    ["preview.yml preview", ...reader],
    ["pull-request.yml network", "pull-request", ...own.map((name) => `PULL_REQUEST_${name}`)],
    ["up.yml preview", ...reader],
  ]);
  expect(unapproved.filter(({ one }) => String(one["runs-on"]).includes("vars.RUNNER"))).toEqual([]);
});

test("no job runs for a pull request from a fork with a secret", () => {
  const withSecrets = jobs.filter(
    ({ id, secrets }) => secrets[0] && "pull_request" in read(id.split(" ")[0] ?? "").on,
  );
  expect(withSecrets.map(({ id }) => id)).toEqual(["preview.yml preview", "pull-request.yml network"]);
  for (const { one } of withSecrets)
    expect(one.if).toContain("github.event.pull_request.head.repo.full_name == github.repository");
});

test("no cache carries files from one job to another", () => {
  expect(
    files.filter((file) => file.startsWith("assets") && / cache:|actions\/cache/.test(textOf(file))),
  ).toEqual([]);
});

test.each(["VAULT_TOKEN", "APPROVAL_TOKEN"])("only the update gets %s", (secret) => {
  expect(jobs.filter(({ secrets }) => secrets.includes(secret)).map(({ id }) => id)).toEqual(["up.yml up"]);
});

interface Step {
  readonly uses?: string;
  readonly if?: string;
  readonly run?: string;
  readonly env?: Readonly<Record<string, string>>;
}
const stepsOf = ({ one }: (typeof jobs)[number]) => (one.steps ?? []) as Step[];
const scriptOf = (action: string): string =>
  parse(textOf(`assets/templates/github/actions/${action}/action.yml`)).runs.steps[0].run;

test("the SSH key lasts as long as every job that loads it may run", () => {
  const hours = Number(/ssh-agent -s -t (\d+)h\)/.exec(scriptOf("ssh-agent"))?.[1]);
  const timeouts = jobs
    .filter((job) => stepsOf(job).some(({ uses }) => uses === "./.github/actions/ssh-agent"))
    .map(({ one }) => one["timeout-minutes"] ?? Number.POSITIVE_INFINITY);
  expect(hours * 60).toBe(Math.max(...timeouts));
});

test("each step that signs has the Vault CLI, and a login that outlasts its job", () => {
  const signing = jobs.filter(({ secrets }) => secrets.some((name) => name.startsWith("VAULT_")));
  expect(signing.map(({ id }) => id)).toEqual(["maintain.yml maintain", "up.yml up"]);
  for (const steps of signing.map(stepsOf)) {
    const index = steps.findIndex(({ run = "" }) => /^(pulumi up|npx consortium maintain) /m.test(run));
    expect(steps[index]?.env).toMatchObject({
      VAULT_ADDR: "${{ vars.VAULT_ADDR }}",
      VAULT_ROLE_ID: "${{ vars.VAULT_ROLE_ID }}",
      VAULT_SECRET_ID: "${{ secrets.VAULT_SECRET_ID }}",
    });
    expect(steps.slice(0, index)).toContainEqual({
      uses: "./.github/actions/vault",
      if: "vars.VAULT_ADDR != ''",
    });
  }
});

test.each([
  { runner: "vault", code: 0, output: /bin\/vault\n$/, isAdded: false },
  { runner: "conda", code: 0, output: /^create .* conda-forge vault=2\.0\.1\n$/, isAdded: true },
  { runner: "nothing", code: 1, output: /^::error::.* Install the Vault CLI/, isAdded: false },
])("the Vault CLI is installed only if needed: a runner with a stub of $runner", async (row) => {
  const cwd = mkdtempSync(join(repository, "runner-"));
  mkdirSync(join(cwd, "bin"));
  writeFileSync(join(cwd, "bin", row.runner), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
  const env = {
    PATH: join(cwd, "bin"),
    CONDA: row.runner === "conda" ? cwd : "",
    RUNNER_TEMP: cwd,
    GITHUB_PATH: join(cwd, "path"),
  };
  const { code, stdout } = await tryRun(["/bin/bash", "-ec", scriptOf("vault")], { env });
  expect([code, stdout]).toEqual([row.code, expect.stringMatching(row.output)]);
  expect(existsSync(env.GITHUB_PATH)).toBe(row.isAdded);
});

test("the schedule starts workflows that exist, and can be dispatched", () => {
  const started = textOf("assets/templates/github/workflows/schedule.yml").match(/(?<=')\w+\.yml/g) ?? [];
  expect(started).toEqual(["maintain.yml", "drift.yml"]);
  for (const name of started) expect(read(name).on).toHaveProperty("workflow_dispatch");
});

test("environments.md requires a status check that every pull request gets", () => {
  const [, required] = /the status check `(.*?)`/.exec(textOf("docs/guides/environments.md")) ?? [];
  // A check has its job's name. A filter, a condition or a matrix could keep it from being reported under that name.
  const reported = workflows
    .map(read)
    .filter(({ on }) => on.pull_request === null)
    .flatMap(({ jobs }) => Object.entries(jobs))
    .filter(([, one]) => !one.if && !one.strategy && !one.uses)
    .map(([id, one]) => one.name ?? id);
  expect(reported).toEqual([required]);
});

test.each([
  { project: "name: ledger\n", folder: "." },
  { project: "name: ledger\nstackConfigDir: my stacks\n", folder: "my stacks" },
])("the required check validates each stack file in '$folder'", async ({ project, folder }) => {
  const steps = read("checks.yml").jobs.checks?.steps as { run: string }[];
  const cwd = mkdtempSync(join(repository, "project-"));
  writeFiles({
    [join(cwd, "Pulumi.yaml")]: project,
    [join(cwd, folder, "Pulumi.dev.yaml")]: "",
    [join(cwd, folder, "Pulumi.eu.prod.yaml")]: "",
  });
  const script = `npx() { echo "$@"; }\n${steps.at(-1)?.run}`;
  const { stdout } = await tryRun(["bash", "-ec", script], {
    cwd,
    env: { NODE_PATH: checkoutPath("node_modules") },
  });
  expect(stdout).toBe("consortium validate --stack dev\nconsortium validate --stack eu.prod\n");
});

test("environments.md allows each action that is not GitHub's", () => {
  const used = files.flatMap((file) => textOf(file).match(/(?<=uses: )(?!\.\/|actions\/)[^@]+/g) ?? []);
  expect(used).not.toEqual([]);
  for (const action of used) expect(textOf("docs/guides/environments.md")).toContain(`${action}@*`);
});

test.each([
  { token: "", branches: "" },
  { token: "secret", branches: "approved" },
])("the update moves the branch approved only with the token: '$token'", async ({ token, branches }) => {
  const steps = read("up.yml").jobs.up?.steps as { name?: string; run: string }[];
  const { run = "false" } = steps.find(({ name }) => name === "move the branch approved") ?? {};
  const script = `git init -q --bare origin; git clone -q origin clone; cd clone
    git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a
    bash -ec "$STEP"; git -C ../origin branch`;
  const cwd = mkdtempSync(join(repository, "git-"));
  const { code, stdout } = await tryRun(["bash", "-ec", script], {
    cwd,
    env: { STEP: run, APPROVAL_TOKEN: token },
  });
  expect([code, stdout.trim()]).toEqual([0, branches]);
});

test.each([
  { file: "preview", env: { HAS_PASSPHRASE: "true" }, code: 1 },
  { file: "preview", env: { HAS_PASSPHRASE: "false" }, code: 0 },
  { file: "up", env: { PASSPHRASE: "a".repeat(31) }, code: 1 },
  { file: "up", env: { PASSPHRASE: "a".repeat(32) }, code: 0 },
  { file: "up", env: { PASSPHRASE: "" }, code: 0 },
])("$file.yml refuses an exposed or short passphrase: $env", async ({ file, env, code }) => {
  const steps = read(`${file}.yml`).jobs[file]?.steps as { name?: string; run: string }[];
  const { run = "exit 9" } = steps.find(({ name }) => name?.startsWith("refuse a passphrase")) ?? {};
  expect(await tryRun(["bash", "-ec", run], { env })).toMatchObject({ code });
});

test("workflow commands are disabled while Pulumi prints server output", () => {
  const commands = workflows.flatMap((name) =>
    z
      .array(z.looseObject({ run: z.string().optional() }))
      .parse(Object.values(read(name).jobs).flatMap(({ steps }) => steps ?? []))
      .flatMap(({ run = "" }) => (/^pulumi (up|destroy|"\$\{command)/m.test(run) ? [run] : [])),
  );
  expect(commands).toHaveLength(3);
  for (const run of commands)
    expect(run).toMatch(/^echo "::stop-commands::\$token"$.*^pulumi \S+ .*^echo "::\$token::"$/ms);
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

test.each([
  { tag: "v1.2.3", changelog: "## 1.2.3 (2026-01-01)\nnew\n## 1.2.2\nold\n", notes: "new\n" },
  { tag: "v1.2.4", changelog: "## 1.2.3\nnew\n", notes: undefined },
  { tag: "v1.2.3", changelog: "## Unreleased\nnew\n", notes: undefined },
])("a release of version 1.2.3 needs its tag and its changelog section: $tag, $changelog", async (one) => {
  const steps: { name?: string; run: string }[] = parse(textOf(".github/workflows/release.yml")).jobs.release
    .steps;
  const { run = "" } = steps.find(({ name }) => name?.startsWith("compare the tag")) ?? {};
  writeFiles({
    [join(repository, "package.json")]: '{ "version": "1.2.3" }',
    [join(repository, "CHANGELOG.md")]: one.changelog,
  });
  const { code } = await tryRun(["bash", "-ec", run], { cwd: repository, env: { GITHUB_REF_NAME: one.tag } });
  expect(code === 0 ? readFileSync(join(repository, "notes.md"), "utf8") : undefined).toBe(one.notes);
});
