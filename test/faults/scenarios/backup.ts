import { randomBytes } from "node:crypto";
import { copyFile, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { parse } from "yaml";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { status } from "../../../dev/lab/status.js";
import type { ListedBackup, Manifest } from "../../../src/cli/backup/catalog.js";
import { cachePath, root } from "../../../src/cli/checkout.js";
import { run } from "../../../src/runtime/process.js";
import type { StatusReport } from "../../../src/topology/status/report.js";
import { changedContainers, onHosts } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { type S3Server, startS3 } from "../../support/s3.js";
import { mychannelOf, organizationOf } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { disks, initialNodes, useNodes } from "../fisco/environment.js";
import { interruptCommand } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, type TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectAccess, steal } from "./revoked.js";

const password = randomBytes(16).toString("hex");

/** Adds an image to the stack's archives, if they are not in the lab's own directory. */
async function addArchive({ stack }: TestEnvironment, name: string): Promise<void> {
  const { config } = parse(await readFile(stack.file, "utf8")) as { config: Configuration };
  const [from, to] = [cachePath("images"), resolve(root, config["consortium:images"]?.archives ?? "")];
  if (from !== to) await copyFile(join(from, `${name}.tar`), join(to, `${name}.tar`));
}

/** Follows "Set up" in docs/guides/backup.md. */
async function setUp({ testEnv, findings }: ScenarioContext, s3: S3Server): Promise<void> {
  const { stack } = testEnv;
  await ensureImages("backup", findings.logProgress);
  const secrets = {
    password,
    ...Object.fromEntries(Object.entries(s3.env).map(([key, value]) => [`env.${key}`, value])),
  };
  for (const [key, value] of Object.entries(secrets))
    await stack.pulumiUnlogged(
      "config",
      "set",
      "--secret",
      "--path",
      `consortium:backup.${key}`,
      value,
      "--stack",
      stack.name,
    );
  const { config } = parse(await readFile(stack.file, "utf8")) as { config: Configuration };
  await addArchive(testEnv, "restic");
  const backup = { ...config["consortium:backup"], repository: s3.repository, retention: { last: 1 } };
  await testEnv.configurePermanently((edited) => Object.assign(edited, { "consortium:backup": backup }));
  const before = await testEnv.containers();
  await testEnv.up();
  const restarted = changedContainers(before, await testEnv.containers());
  findings.expect(restarted.length === 0, `enabling backups replaced ${restarted.join(", ")}`);
}

async function isOverdue({ testEnv }: ScenarioContext): Promise<boolean> {
  const { findings } = JSON.parse((await testEnv.stack.tryConsortium("status")).stdout) as StatusReport;
  return findings.some(({ alarm }) => alarm === "backup-overdue");
}

/** Kills a backup while a service is stopped, and creates one. @returns it, and the time at which it began */
async function backUp(stage: ScenarioContext, s3: S3Server, killAt: RegExp) {
  const { stack } = stage.testEnv;
  const { findings } = stage;
  findings.expect(await isOverdue(stage), "status does not report that there is no backup");
  // The frozen backend keeps the service stopped until the kill.
  const when = (line: string) => killAt.test(line) && s3.signal("SIGSTOP");
  const killed = await interruptCommand(
    stack,
    { when, delayMs: 4000, how: "kill" },
    "backup",
    "create",
    "--yes",
  );
  s3.signal("SIGCONT");
  if (killed.at === undefined) throw new Error(`the backup was not killed\n${killed.text}`);
  const incomplete = await stack.consortium<ListedBackup[]>("backup", "list");
  findings.expect(incomplete.length === 0, "a killed backup is listed");
  const begun = Date.now();
  const { code, stdout, stderr } = await stack.tryConsortium("backup", "create", "--yes");
  if (code !== 0) throw new Error(`backup create: exit status ${code}\n${stderr}`);
  findings.expectOutput(stderr, "after an interrupted backup");
  const saved = [...stderr.matchAll(/saved in ([\d.]+) s/g)].map(([, seconds]) => seconds);
  findings.note(`backup: ${Math.round((Date.now() - begun) / 1000)} s; second passes: ${saved.join(", ")} s`);
  findings.expect(!(await isOverdue(stage)), "status reports an overdue backup");
  return { begun, manifest: (JSON.parse(stdout) as { backup: Manifest }).backup };
}

/** Follows "Recover the project" in docs/guides/disaster-recovery.md, and searches the files for secrets. */
async function checkProjectFiles(
  { testEnv, findings }: ScenarioContext,
  s3: S3Server,
  { project }: Manifest,
) {
  const target = await mkdtemp(join(tmpdir(), "consortium-recovered-"));
  const env = { ...s3.env, RESTIC_PASSWORD: password };
  await run(["restic", "--repo", `${s3.repository}/stack`, "restore", "latest", "--target", target], { env });
  const { file, log } = testEnv.stack;
  const [own, saved] = await Promise.all(
    [file, join(target, "files", project, basename(file))].map((path) => readFile(path, "utf8")),
  );
  findings.expect(own === saved, "the backup does not have the stack file");
  for (const path of [join(target, "state.json"), log]) {
    const text = await readFile(path, "utf8");
    const leaked = [password, s3.env.AWS_SECRET_ACCESS_KEY, "PRIVATE KEY"].some((secret) =>
      text.includes(secret),
    );
    findings.expect(!leaked, `${basename(path)} contains a secret`);
  }
  await rm(target, { recursive: true });
}

/** Deletes all hosts and the state, and restores the backup on hosts with other addresses. */
async function loseAndRestore(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const refusal = async (...options: string[]) => {
    const { code, stderr } = await stack.tryConsortium("restore", "latest", "--yes", ...options);
    return code === 1 ? stderr : "";
  };
  findings.expectOutput(await refusal("--fenced"), "still has containers or volumes");
  const loseState = async () => {
    await stack.pulumi("stack", "rm", "--force", "--yes", "--preserve-config", stack.name);
    await stack.pulumi("stack", "init", stack.name);
  };
  await loseState();
  await stack.consortium("restore", "latest", "--state");
  await stack.consortium("status");
  await loseState();
  await testEnv.replaceHosts(findings.logProgress);
  findings.expectOutput(await refusal(), "then pass --fenced");

  const begun = Date.now();
  const restore = ["restore", "latest", "--fenced", "--yes"];
  const when = (line: string) => /: restoring /.test(line);
  const killed = await interruptCommand(stack, { when, delayMs: 500, how: "kill" }, ...restore);
  if (killed.at === undefined) throw new Error(`the restore was not killed\n${killed.text}`);
  findings.expectOutput(
    await testEnv.pulumiError("up", "--yes", "--skip-preview"),
    "Next: npx consortium restore",
  );
  const started = Object.keys(await testEnv.containers()).filter((name) => name !== "registry");
  findings.expect(started.length === 0, `${started.join(", ")} started before the volumes were restored`);
  await stack.consortium(...restore);
  findings.note(`restore, with one kill: ${Math.round((Date.now() - begun) / 1000)} s`);
}

/** What a network type adds to the scenario. */
interface Variant {
  readonly name: string;
  readonly testEnv: EnvironmentName;
  /** The line of `backup create` at which it is killed. */
  readonly killAt: RegExp;
  /** Runs before the backup. Returns what runs between the backup and the loss, which returns the check after the restore. */
  prepare?(stage: ScenarioContext): Promise<() => Promise<() => Promise<void>>>;
}

function backupScenario({ name, testEnv: environment, killAt, prepare }: Variant): Scenario {
  return {
    name,
    title:
      "a backup is created under load; all hosts and the state are lost; the backup is restored at other addresses",
    holds:
      "killed commands converge; no node starts on an empty volume; the hashes match; every transaction from before the backup is present",
    starts: "network",
    testEnv: environment,
    async run(stage) {
      const { testEnv, findings } = stage;
      const [host] = await status(testEnv.lab);
      const s3 = await startS3(host?.address?.replace(/\d+$/, "1") ?? "");
      testEnv.stack.addToPath(s3.tools);
      try {
        await setUp(stage, s3);
        const afterBackup = await prepare?.(stage);
        let created: Awaited<ReturnType<typeof backUp>> | undefined;
        const record = await underLoad(name, stage, async () => {
          created = await backUp(stage, s3, killAt);
        });
        if (!created) return;
        const { begun, manifest } = created;
        findings.expect(manifest.blocks.length > 0, "the manifest has no block hash");
        await checkProjectFiles(stage, s3, manifest);
        const left = await onHosts("docker ps --all --quiet --filter name=-restic", testEnv.hosts);
        findings.expect(Object.values(left).join("").trim() === "", "restic containers remain");
        const afterRestore = await afterBackup?.();

        await loseAndRestore(stage);
        await afterRestore?.();
        await underLoad(`${name}-after`, stage, async (load) => {
          const transactions = record.transactions.filter(({ ended }) => ended < begun);
          const { lost, differing } = await load.audit({ ...record, transactions }, 60);
          const committed = transactions.filter(({ outcome }) => outcome === "committed").length;
          findings.note(
            `${committed} transactions were committed before the backup; ${lost.length} are missing`,
          );
          findings.expect(
            committed > 0 && lost.length + differing.length === 0,
            "the restored ledgers lack transactions",
          );
        });
        findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
        await testEnv.stack.consortium("drift");
      } finally {
        await s3.close();
      }
    },
  };
}

/** Writes a private value before the backup, and revokes a user after it. */
async function privateDataAndRevocation(stage: ScenarioContext) {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await ensureImages("node-chaincode", findings.logProgress);
  await addArchive(testEnv, "base-node");
  await testEnv.configurePermanently((config) => {
    organizationOf(config, "Org5").users = ["User1", { name: "Writer", attributes: { role: "writer" } }];
    const collections = [{ name: "notes", policy: "OR('Org5MSP.member')" }];
    const notes = { path: "test/e2e/chaincode", collections, policy: "OR('Org5MSP.peer')", memory: "256MiB" };
    Object.assign(mychannelOf(config).chaincodes ?? {}, { notes });
  });
  await testEnv.up();
  const transient = join(stack.temporary, "transient.json");
  await writeFile(transient, JSON.stringify({ note: "confidential" }));
  const asOrg5 = ["--org", "Org5", "--user", "Writer"];
  await stack.consortium("chaincode", "invoke", "notes", "write", "n1", "--transient", transient, ...asOrg5);
  const user = "User1@org5.example.com";
  const stolen = await steal(testEnv, [user]);
  return async () => {
    await stack.consortium("certs", "revoke", user, "--yes");
    return async () => {
      const read = await stack.consortium<{ result: string }>(
        "chaincode",
        "query",
        "notes",
        "read",
        "n1",
        ...asOrg5,
      );
      findings.expect(read.result === "confidential", `the private value is ${read.result}`);
      await expectAccess(stage, stolen, ["mychannel"], "denied");
    };
  };
}

async function ledgerOnOtherDisk({ testEnv }: ScenarioContext) {
  await testEnv.configurePermanently(
    useNodes({ ...initialNodes, node4: { ...initialNodes.node4, dataDirectory: disks[0] } }),
  );
  await testEnv.up();
  return async () => async () => {};
}

/** These scenarios require micromamba. */
export const backupScenarios: readonly Scenario[] = [
  backupScenario({
    name: "raft-backup",
    testEnv: "couchdb",
    killAt: /^orderer.*: restarting/,
    prepare: privateDataAndRevocation,
  }),
  backupScenario({ name: "kafka-backup", testEnv: "kafka", killAt: /^zookeeper.* stopped after/ }),
  backupScenario({
    name: "fisco-backup",
    testEnv: "fisco",
    killAt: /^node.*: restarting/,
    prepare: ledgerOnOtherDisk,
  }),
];
