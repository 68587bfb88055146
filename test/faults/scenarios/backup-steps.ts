import { randomBytes } from "node:crypto";
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { V1PodList } from "@kubernetes/client-node";
import { parse } from "yaml";
import { labEnvironment } from "../../../dev/lab/environment.js";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { runOnMachine } from "../../../dev/lab/kubernetes/on-machine.js";
import { status as clusterStatus } from "../../../dev/lab/kubernetes/status.js";
import { status } from "../../../dev/lab/status.js";
import type { ListedBackup, Manifest } from "../../../src/operations/backup/catalog.js";
import { cachePath, root } from "../../../src/runtime/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { stagingDirectory, volumeDirectory } from "../../../src/runtime/volume-directory.js";
import type { StateExport } from "../../../src/state/export.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { type BackupServer, startBackupServer } from "../../support/backup-server.js";
import { documented } from "../../support/guides.js";
import type { LoadRecord } from "../../support/load/record.js";
import { importOnAllNodes, kubectlInNamespace } from "../cluster.js";
import { interruptCommand } from "../interrupt.js";
import type { ScenarioContext } from "../scenario.js";
import type { TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const password = randomBytes(16).toString("hex");

/** Adds an image to the stack's archives, if they are not in the lab's own directory. */
export async function addArchive({ stack }: TestEnvironment, name: string): Promise<void> {
  const { config } = parse(await readFile(stack.file, "utf8")) as { config: Configuration };
  const from = cachePath("images");
  const to = resolve(root, config["consortium:images"]?.archives ?? "");
  if (from !== to) await copyFile(join(from, `${name}.tar`), join(to, `${name}.tar`));
}

/** Returns this machine's address on the network of the hosts or of the cluster. */
export async function ownAddress({ onCluster, lab }: TestEnvironment): Promise<string> {
  const [machine] = await (onCluster ? clusterStatus() : status(lab));
  return machine?.address?.replace(/\d+$/, onCluster ? "2" : "1") ?? "";
}

/** Gives the nodes of a cluster the restic image, and their pods a route to this machine. */
async function prepareNodes(testEnv: TestEnvironment): Promise<void> {
  if (!testEnv.onCluster) return;
  await importOnAllNodes(relative(root, cachePath("images")), "restic");
  const masquerade = `iptables -t nat -A POSTROUTING -d ${await ownAddress(testEnv)} -j MASQUERADE`;
  for (const { name, zone } of await clusterStatus()) if (zone) await runOnMachine(name, masquerade);
}

/** Returns what identifies the stack's containers or pods, by name. */
export async function running(testEnv: TestEnvironment): Promise<Record<string, unknown>> {
  if (!testEnv.onCluster) return testEnv.containers();
  const pods = await kubectlInNamespace("get pods --selector=consortium.stack --output=json");
  const { items } = JSON.parse(pods) as V1PodList;
  return Object.fromEntries(items.map(({ metadata }) => [metadata?.name, metadata?.uid]));
}

/** Runs `work` with a backup repository on this machine, which the stack is set up to use. */
export async function withBackups(
  stage: Pick<ScenarioContext, "testEnv" | "findings">,
  work: (backend: BackupServer) => Promise<void>,
  protocol: "s3" | "sftp" | "restic" = "s3",
): Promise<void> {
  const { testEnv } = stage;
  const backend = await startBackupServer(protocol, await ownAddress(testEnv));
  testEnv.stack.addToPath(backend.tools);
  try {
    await setUp(stage, backend);
    await work(backend);
  } finally {
    await backend.close();
  }
}

/** Stores the password and the backend's credentials as secrets. @returns the stack's `backup` settings */
export async function setBackupSecrets({ stack }: TestEnvironment, backend: BackupServer) {
  const secrets = {
    password,
    ...(backend.ssh && { key: backend.ssh.key }),
    ...Object.fromEntries(Object.entries(backend.env).map(([key, value]) => [`env.${key}`, value])),
  };
  for (const [key, value] of Object.entries(secrets))
    await stack.pulumiUnlogged(
      "config",
      "set",
      "--secret",
      "--path",
      `consortium:backup.${key}`,
      ...["--stack", stack.name, "--", value],
    );
  const { config } = parse(await readFile(stack.file, "utf8")) as { config: Configuration };
  return {
    ...config["consortium:backup"],
    repository: backend.repository,
    hostKey: backend.ssh?.hostKey,
    retention: { last: 1 },
    prune: backend.prune,
  };
}

/** Adds backups to the stack file, for the next update. */
export async function configureBackups(
  { testEnv, findings }: Pick<ScenarioContext, "testEnv" | "findings">,
  backend: BackupServer,
): Promise<void> {
  await ensureImages("backup", findings.logProgress);
  const backup = await setBackupSecrets(testEnv, backend);
  await addArchive(testEnv, "restic");
  await prepareNodes(testEnv);
  await testEnv.configurePermanently((edited) => Object.assign(edited, { "consortium:backup": backup }));
}

/** Follows "Set up" in docs/guides/backup.md. */
async function setUp(
  { testEnv, findings }: Pick<ScenarioContext, "testEnv" | "findings">,
  backend: BackupServer,
): Promise<void> {
  await configureBackups({ testEnv, findings }, backend);
  const before = await running(testEnv);
  await testEnv.up();
  findings.expect(isDeepStrictEqual(before, await running(testEnv)), "enabling backups replaced containers");
}

async function isOverdue({ testEnv }: ScenarioContext): Promise<boolean> {
  const { findings } = JSON.parse((await testEnv.stack.tryConsortium("status")).stdout) as StatusReport;
  return findings.some(({ alarm }) => alarm === "backup-overdue");
}

/** Kills a backup while a service is stopped, and creates one. @returns it, and the time at which it began */
export async function backUp(stage: ScenarioContext, backend: BackupServer, killAt: RegExp) {
  const { stack } = stage.testEnv;
  const { findings } = stage;
  findings.expect(await isOverdue(stage), "status does not report that there is no backup");
  // The frozen backend keeps the service stopped until the kill.
  const when = (line: string) => killAt.test(line) && backend.signal("SIGSTOP");
  const killed = await interruptCommand(
    stack,
    { when, delayMs: 4000, how: "kill" },
    "backup",
    "create",
    "--yes",
  );
  backend.signal("SIGCONT");
  if (killed.at === undefined) throw new Error(`the backup was not killed\n${killed.text}`);
  const incomplete = await stack.consortium<ListedBackup[]>("backup", "list");
  findings.expect(incomplete.length === 0, "a killed backup is listed");
  const begun = Date.now();
  const { code, stdout, stderr } = await stack.tryConsortium(...documented("backup.md", /^backup create/));
  if (code !== 0) throw new Error(`backup create: exit status ${code}\n${stderr}`);
  const saved = [...stderr.matchAll(/saved in ([\d.]+) s/g)].map(([, seconds]) => seconds);
  findings.note(`backup: ${Math.round((Date.now() - begun) / 1000)} s; second passes: ${saved.join(", ")} s`);
  findings.expect(!(await isOverdue(stage)), "status reports an overdue backup");
  await stack.consortium(...documented("backup.md", /^backup prune/));
  await stack.consortium("backup", "verify");
  return { begun, manifest: (JSON.parse(stdout) as { backup: Manifest }).backup };
}

/** Follows "Recover the project" in docs/guides/disaster-recovery.md, and searches the files for secrets. */
export async function checkProjectFiles(
  { testEnv, findings }: ScenarioContext,
  backend: BackupServer,
  { project }: Manifest,
) {
  const target = await mkdtemp(join(tmpdir(), "consortium-recovered-"));
  const env = { ...backend.env, RESTIC_PASSWORD: password };
  await run(["restic", "--repo", `${backend.repository}/stack`, "restore", "latest", "--target", target], {
    env,
  });
  const { file, log } = testEnv.stack;
  const [own, saved] = await Promise.all(
    [file, join(target, "files", project, basename(file))].map((path) => readFile(path, "utf8")),
  );
  findings.expect(own === saved, "the backup does not have the stack file");
  for (const path of [join(target, "state.json"), log]) {
    const text = await readFile(path, "utf8");
    const leaked = [password, backend.env.AWS_SECRET_ACCESS_KEY ?? "", "PRIVATE KEY"].some((secret) =>
      text.includes(secret),
    );
    findings.expect(!leaked, `${basename(path)} contains a secret`);
  }
  const files = await readdir(join(target, "files", project));
  const state = JSON.parse(await readFile(join(target, "state.json"), "utf8")) as StateExport;
  await rm(target, { recursive: true });
  return { files, state };
}

/** Damages the repository outside the backup. The restore must say so before it advises to delete any data. */
export async function checkDamage(
  { testEnv, findings }: ScenarioContext,
  backend: BackupServer,
  { snapshots }: Manifest,
): Promise<void> {
  const damaged = join(backend.directory, snapshots[0]?.repository ?? "", "snapshots", "0".repeat(64));
  await writeFile(damaged, randomBytes(300));
  backend.signal("SIGHUP");
  const refusal = async (...options: string[]) =>
    (await testEnv.stack.tryConsortium("backup", "restore", "latest", "--dry-run", ...options)).stderr;
  const first = await refusal();
  findings.expectOutput(first, "pass --accept damaged-repository");
  findings.expect(
    !first.includes("To give up"),
    "a restore from a damaged repository advises to delete data",
  );
  findings.expectOutput(await refusal("--accept=damaged-repository"), "still has containers or volumes");
  await rm(damaged);
  backend.signal("SIGHUP");
}

/**
 * Deletes all hosts and the state, and restores the backup on hosts with other addresses.
 * @param killAgainAt the line at which the repeated command is killed too
 */
export async function loseAndRestore(stage: ScenarioContext, killAgainAt?: RegExp): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const refusal = async (...options: string[]) => {
    const { code, stderr } = await stack.tryConsortium("backup", "restore", "latest", "--yes", ...options);
    return code === 1 ? stderr : "";
  };
  const survivors = await refusal("--accept=unreachable-servers");
  findings.expectOutput(survivors, "still has containers or volumes");
  for (const [line] of survivors.matchAll(/\S+: the backup has at least.*/g)) {
    findings.note(line);
    findings.expect(!line.includes("unknown"), "the lost blocks are not named, although nodes survive");
  }
  const loseState = async () => {
    await stack.pulumi("stack", "rm", "--force", "--yes", "--preserve-config", stack.name);
    await stack.pulumi("stack", "init", stack.name);
  };
  await loseState();
  const state = await stack.tryConsortium(...documented("disaster-recovery.md", /--state/));
  // An update after the backup has made its state stale.
  if (state.code === 0) {
    await stack.consortium("status");
    const before = await running(testEnv);
    await testEnv.up("--refresh");
    findings.expect(
      isDeepStrictEqual(before, await running(testEnv)),
      "the restored state replaced containers",
    );
  } else findings.expectOutput(state.stderr, "is stale");
  await loseState();
  await testEnv.replaceHosts(findings.logProgress);
  await prepareNodes(testEnv);
  findings.expectOutput(await refusal(), "pass --accept unreachable-servers");

  const begun = Date.now();
  const restore = documented("disaster-recovery.md", /--accept unreachable-servers/);
  const when = (line: string) => /: restoring /.test(line);
  const killed = await interruptCommand(stack, { when, delayMs: 500, how: "kill" }, ...restore);
  if (killed.at === undefined) throw new Error(`the restore was not killed\n${killed.text}`);
  findings.expectOutput(
    await testEnv.pulumiError("up", "--yes", "--skip-preview"),
    "Next: npx consortium backup restore",
  );
  const started = Object.keys(await running(testEnv)).filter((name) => name !== "registry");
  findings.expect(started.length === 0, `${started.join(", ")} started before the volumes were restored`);
  if (killAgainAt) {
    const when = (line: string) => killAgainAt.test(line);
    const again = await interruptCommand(stack, { when, delayMs: 0, how: "kill" }, ...restore);
    if (again.at === undefined) throw new Error(`the restore was not killed again\n${again.text}`);
  }
  await stack.consortium(...restore);
  findings.note(
    `restore, with ${killAgainAt ? "two kills" : "one kill"}: ${Math.round((Date.now() - begun) / 1000)} s`,
  );
}

/** Follows "Restore one service" in docs/guides/disaster-recovery.md, with kills. */
export async function loseAndRestoreService(
  { testEnv, findings }: ScenarioContext,
  name: string,
): Promise<void> {
  const { stack } = testEnv;
  const restore = documented("disaster-recovery.md", /^backup restore latest peer/, {
    "peer0.org1.example.com": name,
  });
  const { stderr } = await stack.tryConsortium(...restore);
  const removals = [...stderr.matchAll(/To give it up: run(?: on (\S+))?: (.*)/g)];
  if (removals.length === 0) throw new Error(`the restore over existing data was not refused\n${stderr}`);
  for (const [, host, command = ""] of removals)
    await (host ? onHost(host, command) : run(["sh", "-c", command], { env: await labEnvironment() }));
  const begun = Date.now();
  const when = (line: string) => /: restoring /.test(line);
  const interrupt = async () => {
    const killed = await interruptCommand(stack, { when, delayMs: 200, how: "kill" }, ...restore);
    if (killed.at === undefined) throw new Error(`the restore of ${name} was not killed\n${killed.text}`);
    findings.expectOutput(
      await testEnv.pulumiError("up", "--yes", "--skip-preview"),
      "Next: npx consortium backup restore",
    );
  };
  await interrupt();
  const [, host, removal] = removals[0] ?? [];
  if (host) {
    const inVolume = (script: string) =>
      onHost(
        host,
        `cd "$(${volumeDirectory(/volume rm (\S+)/.exec(removal ?? "")?.[1] ?? "")})" && ${script}`,
      );
    // The operator has copied the original data into the volume.
    await inVolume(`mkdir -p ${stagingDirectory} && touch original`);
    findings.expectOutput((await stack.tryConsortium(...restore)).stderr, "with --abandon");
    await stack.consortium(...restore, "--abandon");
    await inVolume(`test ! -e ${stagingDirectory} && rm original`);
    await interrupt();
  }
  await stack.consortium(...restore);
  findings.note(`restore of ${name}, with kills: ${Math.round((Date.now() - begun) / 1000)} s`);
}

/** Checks that a restored network commits, and has every transaction of `record` from before the backup had `begun`. */
export async function expectRestored(
  name: string,
  stage: ScenarioContext,
  record: LoadRecord,
  begun: number,
): Promise<void> {
  const { findings } = stage;
  await underLoad(`${name}-after`, stage, async (load) => {
    const transactions = record.transactions.filter(({ ended }) => ended < begun);
    const { lost, differing } = await load.audit({ ...record, transactions }, 60);
    const committed = transactions.filter(({ outcome }) => outcome === "committed").length;
    findings.note(`${committed} transactions were committed before the backup; ${lost.length} are missing`);
    findings.expect(
      committed > 0 && lost.length + differing.length === 0,
      "the restored ledgers lack transactions",
    );
  });
}
