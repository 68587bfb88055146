import { randomBytes } from "node:crypto";
import { copyFile, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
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
import type { ListedBackup, Manifest } from "../../../src/cli/backup/catalog.js";
import { stagingDirectory } from "../../../src/cli/backup/staging.js";
import { cachePath, root } from "../../../src/cli/checkout.js";
import { run } from "../../../src/runtime/process.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import type { StatusReport } from "../../../src/topology/status/report.js";
import { onHost, onHosts } from "../../e2e/support/hosts.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { documented } from "../../support/guides.js";
import { type S3Server, startS3 } from "../../support/s3.js";
import { importOnAllNodes, kubectlInNamespace } from "../cluster.js";
import { mychannelOf, organizationOf, redefineChaincode } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { disks, initialNodes, useNodes } from "../fisco/environment.js";
import { requireDeclaredChain } from "../fisco/invariants.js";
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

/** Returns this machine's address on the network of the hosts or of the cluster. */
async function ownAddress({ onCluster, lab }: TestEnvironment): Promise<string> {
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
async function running(testEnv: TestEnvironment): Promise<Record<string, unknown>> {
  if (!testEnv.onCluster) return testEnv.containers();
  const pods = await kubectlInNamespace("get pods --selector=consortium.stack --output=json");
  const { items } = JSON.parse(pods) as V1PodList;
  return Object.fromEntries(items.map(({ metadata }) => [metadata?.name, metadata?.uid]));
}

/** Runs `work` with a backup repository on this machine, which the stack is set up to use. */
export async function withBackups(
  stage: Pick<ScenarioContext, "testEnv" | "findings">,
  work: (s3: S3Server) => Promise<void>,
): Promise<void> {
  const { testEnv } = stage;
  const s3 = await startS3(await ownAddress(testEnv));
  testEnv.stack.addToPath(s3.tools);
  try {
    await setUp(stage, s3);
    await work(s3);
  } finally {
    await s3.close();
  }
}

/** Follows "Set up" in docs/guides/backup.md. */
async function setUp(
  { testEnv, findings }: Pick<ScenarioContext, "testEnv" | "findings">,
  s3: S3Server,
): Promise<void> {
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
  await prepareNodes(testEnv);
  const backup = { ...config["consortium:backup"], repository: s3.repository, retention: { last: 1 } };
  await testEnv.configurePermanently((edited) => Object.assign(edited, { "consortium:backup": backup }));
  const before = await running(testEnv);
  await testEnv.up();
  findings.expect(isDeepStrictEqual(before, await running(testEnv)), "enabling backups replaced containers");
}

async function isOverdue({ testEnv }: ScenarioContext): Promise<boolean> {
  const { findings } = JSON.parse((await testEnv.stack.tryConsortium("status")).stdout) as StatusReport;
  return findings.some(({ alarm }) => alarm === "backup-overdue");
}

/** Kills a backup while a service is stopped, and creates one. @returns it, and the time at which it began */
export async function backUp(stage: ScenarioContext, s3: S3Server, killAt: RegExp) {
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
  const { code, stdout, stderr } = await stack.tryConsortium(...documented("backup.md", /^backup create/));
  if (code !== 0) throw new Error(`backup create: exit status ${code}\n${stderr}`);
  findings.expectOutput(stderr, "after an interrupted backup");
  const saved = [...stderr.matchAll(/saved in ([\d.]+) s/g)].map(([, seconds]) => seconds);
  findings.note(`backup: ${Math.round((Date.now() - begun) / 1000)} s; second passes: ${saved.join(", ")} s`);
  findings.expect(!(await isOverdue(stage)), "status reports an overdue backup");
  await stack.consortium(...documented("backup.md", /^backup prune/));
  await stack.consortium("backup", "verify");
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

/**
 * Deletes all hosts and the state, and restores the backup on hosts with other addresses.
 * @param killAgainAt the line at which the repeated command is killed too
 */
export async function loseAndRestore(stage: ScenarioContext, killAgainAt?: RegExp): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const refusal = async (...options: string[]) => {
    const { code, stderr } = await stack.tryConsortium("restore", "latest", "--yes", ...options);
    return code === 1 ? stderr : "";
  };
  const survivors = await refusal("--fenced");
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
  if (state.code === 0) await stack.consortium("status");
  else findings.expectOutput(state.stderr, "is stale");
  await loseState();
  await testEnv.replaceHosts(findings.logProgress);
  await prepareNodes(testEnv);
  findings.expectOutput(await refusal(), "then pass --fenced");

  const begun = Date.now();
  const restore = documented("disaster-recovery.md", /--fenced/);
  const when = (line: string) => /: restoring /.test(line);
  const killed = await interruptCommand(stack, { when, delayMs: 500, how: "kill" }, ...restore);
  if (killed.at === undefined) throw new Error(`the restore was not killed\n${killed.text}`);
  findings.expectOutput(
    await testEnv.pulumiError("up", "--yes", "--skip-preview"),
    "Next: npx consortium restore",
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
  const restore = documented("disaster-recovery.md", /^restore latest peer/, {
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
      "Next: npx consortium restore",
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

/** What a network type adds to the scenario. */
interface Variant {
  readonly name: string;
  readonly testEnv: EnvironmentName;
  /** The line of `backup create` at which it is killed. */
  readonly killAt: RegExp;
  /** The line of `restore` at which it is killed a second time. */
  readonly killRestoreAt?: RegExp;
  /** The node that loses its disk and is restored alone. */
  readonly node: string;
  /** Runs before the backup. Returns what runs between the backup and the loss, which returns the check after the restore. */
  prepare?(stage: ScenarioContext): Promise<() => Promise<() => Promise<void>>>;
}

function backupScenario({
  name,
  testEnv: environment,
  killAt,
  killRestoreAt,
  node,
  prepare,
}: Variant): Scenario {
  return {
    name,
    title:
      "a backup is created under load; one node is restored; all hosts and the state are lost; the backup is restored at other addresses",
    holds:
      "killed commands converge; no node starts on an empty volume; the hashes match; every transaction from before the backup is present",
    starts: "network",
    testEnv: environment,
    run: (stage) =>
      withBackups(stage, async (s3) => {
        const { testEnv, findings } = stage;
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
        if (testEnv.onCluster)
          left.pods = await kubectlInNamespace("get pods -l consortium.role=restic -o name");
        findings.expect(Object.values(left).join("").trim() === "", "restic containers remain");
        const afterRestore = await afterBackup?.();
        await underLoad(`${name}-node`, stage, () => loseAndRestoreService(stage, node));

        await loseAndRestore(stage, killRestoreAt);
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
      }),
  };
}

/** Writes a private value before the backup, and revokes a user after it. */
async function privateDataAndRevocation(stage: ScenarioContext) {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  await ensureImages("node-chaincode", findings.logProgress);
  await addArchive(testEnv, "base-node");
  await testEnv.configurePermanently((config) => {
    organizationOf(config, "Org5").users = [
      "User1",
      "Eve",
      { name: "Writer", attributes: { role: "writer" } },
    ];
    const collections = [{ name: "notes", policy: "OR('Org5MSP.member')" }];
    const notes = { path: "test/e2e/chaincode", collections, policy: "OR('Org5MSP.peer')", memory: "256MiB" };
    Object.assign(mychannelOf(config).chaincodes ?? {}, { notes });
  });
  await testEnv.up();
  const transient = join(stack.temporary, "transient.json");
  await writeFile(transient, JSON.stringify({ note: "confidential" }));
  const asOrg5 = ["--org", "Org5", "--user", "Writer"];
  await stack.consortium("chaincode", "invoke", "notes", "write", "n1", "--transient", transient, ...asOrg5);
  const user = "Eve@org5.example.com";
  const stolen = await steal(testEnv, [user]);
  return async () => {
    await stack.consortium(
      ...documented("revocation.md", /^certs revoke/, { "Eve@org1.example.com": user }),
      "--yes",
    );
    const onBuilder = async () =>
      (await run(["docker", "images", "--quiet", "--filter=reference=consortium.invalid/*notes*"])).trim();
    await run(["docker", "rmi", "--force", ...new Set((await onBuilder()).split("\n"))]);
    return async () => {
      findings.expect((await onBuilder()) === "", "the restore built the chaincode again");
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

/** Writes a private value before the backup, and changes the channel's configuration after it. */
async function privateDataAndChannelUpdate({ testEnv, findings }: ScenarioContext) {
  const { stack } = testEnv;
  const collections = [{ name: "notes", policy: "OR('Org5MSP.member')" }];
  await testEnv.configurePermanently((config) => redefineChaincode(config, { collections }));
  await testEnv.up();
  const transient = join(stack.temporary, "transient.json");
  await writeFile(transient, JSON.stringify({ value: "confidential" }));
  const call = ["mycc", "private", "notes", "n1", "--org", "Org5"];
  await stack.consortium("chaincode", "invoke", ...call, "--transient", transient);
  return async () => {
    await testEnv.configurePermanently((config) =>
      Object.assign(config["consortium:fabric"].ordering, { batch: { timeout: "1s" } }),
    );
    await testEnv.up();
    const { stderr } = await stack.tryConsortium("restore", "latest", "--dry-run");
    findings.expectOutput(stderr, "with the configuration changes in blocks");
    return async () => {
      const { result } = await stack.consortium<{ result: string }>("chaincode", "query", ...call);
      findings.expect(result === "confidential", `the private value is ${result}`);
    };
  };
}

/** Keeps one ledger on a data disk, and rotates a sealer's key after the backup. */
async function dataDiskAndRotation({ testEnv, findings }: ScenarioContext) {
  await testEnv.configurePermanently(
    useNodes({ ...initialNodes, node4: { ...initialNodes.node4, dataDirectory: disks[0] } }),
  );
  await testEnv.up();
  return async () => {
    const { nodeIds } = await testEnv.chain();
    await testEnv.stack.consortium("certs", "rotate", "node1", "--yes");
    await testEnv.keepRotations();
    await testEnv.up();
    return async () => {
      findings.expect((await testEnv.chain()).nodeIds.node1 !== nodeIds.node1, "node1 has its old key again");
      await requireDeclaredChain(testEnv);
    };
  };
}

/** These scenarios require micromamba. */
export const backupScenarios: readonly Scenario[] = [
  backupScenario({
    name: "raft-backup",
    testEnv: "couchdb",
    killAt: /^orderer.*: restarting/,
    node: "foo27.org5.example.com",
    prepare: privateDataAndRevocation,
  }),
  backupScenario({
    name: "kafka-backup",
    testEnv: "kafka",
    killAt: /^zookeeper.* stopped after/,
    node: "foo27.org5.example.com",
    prepare: privateDataAndChannelUpdate,
  }),
  backupScenario({
    name: "kubernetes-backup",
    testEnv: "kubernetes",
    killAt: /^orderer.*: restarting/,
    node: "foo27.org5.example.com",
    prepare: privateDataAndChannelUpdate,
  }),
  backupScenario({
    name: "fisco-backup",
    testEnv: "fisco",
    killAt: /^node.*: restarting/,
    node: "node4",
    killRestoreAt: /^applying the key rotations/,
    prepare: dataDiskAndRotation,
  }),
];
