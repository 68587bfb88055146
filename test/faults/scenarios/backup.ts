import { readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "yaml";
import { ensureImages } from "../../../dev/lab/images/build.js";
import type { Manifest } from "../../../src/operations/backup/catalog.js";
import { run } from "../../../src/runtime/process.js";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import { onHost, onHosts } from "../../e2e/support/hosts.js";
import { documented } from "../../support/guides.js";
import { kubectlInNamespace } from "../cluster.js";
import { mychannelOf, organizationOf } from "../edits.js";
import { disks, initialNodes, useNodes } from "../fisco/environment.js";
import { requireDeclaredChain } from "../fisco/invariants.js";
import { interruptCommand } from "../interrupt.js";
import { addNotes, noteCall, writeNote } from "../private-notes.js";
import { userOf } from "../random/invariants.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import {
  addArchive,
  backUp,
  checkDamage,
  checkProjectFiles,
  expectRestored,
  loseAndRestore,
  loseAndRestoreService,
  withBackups,
} from "./backup-steps.js";
import { expectKeptOut } from "./older-ledgers.js";
import { expectAccess, steal } from "./revoked.js";

/** What a network type adds to the scenario. */
interface Variant {
  readonly name: string;
  /** The line of `backup create` at which it is killed. */
  readonly killAt: RegExp;
  /** The line of `restore` at which it is killed a second time. */
  readonly killRestoreAt?: RegExp;
  /** The node that loses its disk and is restored alone. */
  readonly node: string;
  /** Runs before the backup. Returns what runs between the backup and the loss, which returns the check after the restore. */
  prepare(
    stage: ScenarioContext,
  ): Promise<(restoreNode: () => Promise<unknown>) => Promise<() => Promise<void>>>;
}

function backupScenario(variant: Variant & Pick<Scenario, "testEnv">): Scenario {
  return {
    name: variant.name,
    title:
      "a backup is created under load; one node is restored; all hosts and the state are lost; the backup is restored at other addresses",
    holds:
      "killed commands converge; no node starts on an empty volume; the hashes match; every transaction from before the backup is present",
    starts: "network",
    testEnv: variant.testEnv,
    run: (stage) => backUpAndRestore(stage, variant),
  };
}

/** Creates a backup under load, restores one node, and then restores the network after the loss of everything. */
export function backUpAndRestore(
  stage: ScenarioContext,
  { name, killAt, killRestoreAt, node, prepare }: Variant,
): Promise<void> {
  return withBackups(stage, async (backend) => {
    const { testEnv, findings } = stage;
    const afterBackup = await prepare(stage);
    let created: Awaited<ReturnType<typeof backUp>> | undefined;
    const record = await underLoad(name, stage, async () => {
      created = await backUp(stage, backend, killAt);
    });
    if (!created) return;
    const { begun, manifest } = created;
    findings.expect(manifest.blocks.length > 0, "the manifest has no block hash");
    if (!testEnv.onCluster) await testEnv.stack.consortium("backup", "rehearse", "--yes");
    await checkProjectFiles(stage, backend, manifest);
    await checkDamage(stage, backend, manifest);
    const left = await onHosts("docker ps --all --quiet --filter name=-restic", testEnv.hosts);
    if (testEnv.onCluster) left.pods = await kubectlInNamespace("get pods -l consortium.role=restic -o name");
    findings.expect(Object.values(left).join("").trim() === "", "restic containers remain");
    const afterRestore = await afterBackup(() =>
      underLoad(`${name}-node`, stage, () => loseAndRestoreService(stage, node)),
    );

    await loseAndRestore(stage, killRestoreAt);
    await afterRestore();
    await expectRestored(name, stage, record, begun);
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    await testEnv.stack.consortium("drift");
  });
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
  return async (restoreNode: () => Promise<unknown>) => {
    await stack.consortium(
      ...documented("certificates.md", /^certs revoke/, { "Eve@org1.example.com": user }),
      "--yes",
    );
    const onBuilder = async () =>
      (await run(["docker", "images", "--quiet", "--filter=reference=consortium.invalid/*notes*"])).trim();
    await run(["docker", "rmi", "--force", ...new Set((await onBuilder()).split("\n"))]);
    await restoreNode();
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
  await addNotes(testEnv);
  await writeNote(testEnv);
  return async (restoreNode: () => Promise<unknown>) => {
    const { batch } = parse(await readFile(stack.file, "utf8")).config["consortium:fabric"].ordering;
    await testEnv.configurePermanently((config) =>
      Object.assign(config["consortium:fabric"].ordering, { batch: { timeout: "1s" } }),
    );
    await testEnv.up();
    const { stderr } = await stack.tryConsortium("backup", "restore", "latest", "--dry-run");
    findings.expectOutput(stderr, "with the configuration changes in blocks");
    findings.expectOutput(stderr, "Revert them until the recovery is complete");
    await restoreNode();
    await testEnv.configurePermanently((config) =>
      Object.assign(config["consortium:fabric"].ordering, { batch }),
    );
    return async () => {
      const { result } = await stack.consortium<{ result: string }>("chaincode", "query", ...noteCall);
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
  return async (restoreNode: () => Promise<unknown>) => {
    const { nodeIds } = await testEnv.chain();
    await testEnv.stack.consortium("certs", "rotate", "node1", "--yes");
    await testEnv.keepRotations();
    await testEnv.up();
    await restoreNode();
    return async () => {
      findings.expect((await testEnv.chain()).nodeIds.node1 !== nodeIds.node1, "node1 has its old key again");
      await requireDeclaredChain(testEnv);
    };
  };
}

const restoreInPlace = (id: string) => [
  ...documented("disaster-recovery.md", /--discard-data/, { "20261227T210041Z": id }),
  "--accept=unreachable-servers",
];

const restoreRestarted: Scenario = {
  name: "restore-restarted",
  title:
    "with backups over SFTP, a restore meets damaged data and starts again with an older backup; then the running network is restored in place",
  holds:
    "no ledger is deleted for a damaged backup; a revocation that only the state records stays in effect",
  starts: "network",
  testEnv: "raftKept",
  run: (stage) =>
    withBackups(
      stage,
      async (backend) => {
        const { testEnv, findings } = stage;
        const { stack } = testEnv;
        const create = async () =>
          (await stack.consortium<{ backup: Manifest }>("backup", "create", "--yes")).backup.id;
        const failure = async (...args: string[]) => (await stack.tryConsortium(...args)).stderr;
        const older = await create();
        const printed = `${JSON.stringify(await testEnv.state())}${await readFile(stack.log, "utf8")}`;
        findings.expect(!printed.includes("OPENSSH PRIVATE KEY"), "the state or the log contains backup.key");
        const user = "Eve@org5.example.com";
        const stolen = await steal(testEnv, [user]);
        await testEnv.configurePermanently((config) =>
          Object.assign(config["consortium:fabric"].ordering, { batch: { timeout: "1s" } }),
        );
        await testEnv.up();
        const { server, volumes } = await testEnv.service("bar.org5.example.com");
        await onHost(
          server,
          `head -c 9000000 /dev/urandom >"$(${volumeDirectory(volumes[0]?.name ?? "")})/new"`,
        );
        const damaged = await create();
        await stack.consortium("certs", "revoke", user, "--yes");
        await testEnv.up();
        const keyOfUser = async () => (await steal(testEnv, [user]))[0]?.key;
        const newKey = await keyOfUser();
        // The stack file no longer has the revocation.
        await testEnv.configure();

        const repair = await damageLargestFile(join(backend.directory, "owner-Org5", "data"));
        findings.expectOutput(await failure(...restoreInPlace(damaged)), "restoring bar.org5");
        await stack.consortium("backup", "restore", damaged, "--abandon", "--yes");
        await testEnv.up();
        await expectAccess(stage, stolen, ["mychannel"], "denied");

        await testEnv.replaceHosts(findings.logProgress);
        findings.expectOutput(
          await failure("backup", "restore", damaged, "--accept=unreachable-servers", "--yes"),
          "restoring bar.org5",
        );
        findings.expectOutput(
          await failure("backup", "restore", older, "--accept=unreachable-servers", "--yes"),
          "with --discard-data",
        );
        await stack.consortium(...restoreInPlace(older), "--accept=pending-changes");
        await expectAccess(stage, stolen, ["mychannel"], "denied");

        findings.expect((await keyOfUser()) === newKey, "the restore replaced the user's new key");
        await repair();
        await stack.consortium(...restoreInPlace(damaged));
        await expectAccess(stage, stolen, ["mychannel"], "denied");
        findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
        await stack.consortium("drift");
      },
      "sftp",
    ),
};

const restoredWithoutState: Scenario = {
  name: "restore-state-lost",
  title:
    "a user is revoked after a backup; the state and that entry of the stack file are lost; no node runs; a restore in place is killed while it deletes",
  holds: "the restore is refused until the revocation is recorded again; the next run finishes it",
  starts: "network",
  testEnv: "raftKept",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      const refusal = async () => (await stack.tryConsortium(...restoreInPlace("latest"))).stderr;
      await stack.consortium("backup", "create", "--yes");
      const user = "Eve@org5.example.com";
      const stolen = await steal(testEnv, [user]);
      await stack.consortium("certs", "revoke", user, "--yes");
      await testEnv.up();
      await testEnv.configure();
      await stack.pulumi("stack", "rm", "--force", "--yes", "--preserve-config", stack.name);
      await stack.pulumi("stack", "init", stack.name);
      findings.expectOutput(await refusal(), "the stack has no state");

      // Follows "Restore only the state" and "Stale state".
      await stack.tryConsortium(...documented("disaster-recovery.md", /--state/));
      await stack.pulumi("refresh", "--yes", "--skip-preview", "--stack", stack.name);
      await stack.consortium("recover", "update", "--accept=stale-state", "--yes");
      await testEnv.up();
      // No node runs, the orderers' volumes are gone, and one peer's block file is damaged.
      const { services } = await testEnv.plan();
      for (const { name, role } of services) if (role === "orderer") await testEnv.loseDisk(name);
      const peers = services.filter(({ role }) => role === "peer");
      for (const { server, container } of peers) await onHost(server, `docker stop ${container}`);
      const damaged = await testEnv.service("foo27.org5.example.com");
      const chains = `"$(${volumeDirectory(damaged.volumes[0]?.name ?? "")})"/ledgersData/chains/chains`;
      await onHost(
        damaged.server,
        `cd ${chains}/mychannel && mv blockfile_000000 .. && mkdir blockfile_000000`,
      );
      const printed = await refusal();
      const remedy = /revoked only in a channel.* Run npx consortium (.*)/.exec(printed)?.[1];
      const ignore = /cannot be checked for revocations.* pass (--accept unread-ledger:\S+)/.exec(
        printed,
      )?.[1];
      if (!remedy || !ignore) throw new Error(`the restore was not refused: ${printed}`);
      await stack.consortium(...remedy.split(" "), "--yes");
      findings.expectOutput(await refusal(), `the ledgers of ${damaged.name} cannot be checked`);

      const when = (line: string) => line === "phase discard";
      const { at } = await interruptCommand(
        stack,
        { when, delayMs: 300, how: "kill" },
        ...restoreInPlace("latest"),
        ...ignore.split(" "),
      );
      findings.expect(at !== undefined, "the restore was not killed");
      await testEnv.pulumiError("up", "--yes", "--skip-preview");
      await stack.consortium("backup", "restore", "latest", "--accept=unreachable-servers", "--yes");
      await expectAccess(stage, stolen, ["mychannel"], "denied");
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

const restoredInNamespace: Scenario = {
  name: "kubernetes-restored-in-place",
  title: "a running network is returned to a backup in its own namespace",
  holds:
    "the hashes match; a later block is gone; no peer endorses for a key that was revoked since; the user's own Secret stays",
  starts: "network",
  testEnv: "kubernetesSmall",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      await stack.consortium("backup", "create", "--yes");
      const write = ["chaincode", "invoke", "mycc", "invoke", "A", "B", "1", "--org", "Org1"];
      const { transactionId } = await stack.consortium<{ transactionId: string }>(...write);
      await kubectlInNamespace("create secret generic own");
      const stolen = userOf(await testEnv.operations(), "Org5", "User1");
      await stack.consortium("certs", "revoke", "User1@org5.example.com", "--yes");
      await testEnv.up();
      await expectKeptOut(stage, stolen, () => stack.consortium(...restoreInPlace("latest")));
      findings.expectOutput(
        (await stack.tryConsortium("ledger", "tx", transactionId)).stderr,
        "is not in the ledger",
      );
      await kubectlInNamespace("delete secret own");
      await stack.consortium(...write);
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    }),
};

/** Changes bytes in the middle of a file, which only reading the data reveals. @returns the function that undoes it */
async function damageLargestFile(directory: string) {
  const paths = (await readdir(directory, { recursive: true })).map((name) => join(directory, name));
  const sizes = await Promise.all(paths.map(async (path) => (await stat(path)).size));
  const path = paths[sizes.indexOf(Math.max(...sizes))] ?? "";
  const content = await readFile(path);
  await writeFile(path, Buffer.from(content).fill(0, content.length >> 1, (content.length >> 1) + 100));
  return () => writeFile(path, content);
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
  backupScenario({
    name: "fisco-sm-backup",
    testEnv: "fiscoSm",
    killAt: /^node.*: restarting/,
    node: "node4",
    prepare: dataDiskAndRotation,
  }),
  restoreRestarted,
  restoredWithoutState,
  restoredInNamespace,
];
