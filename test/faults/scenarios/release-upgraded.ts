import { copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { ensureImages } from "../../../dev/lab/images/build.js";
import { monitoringImages } from "../../../dev/lab/images/monitoring/image.js";
import manifest from "../../../package.json" with { type: "json" };
import type { Manifest } from "../../../src/operations/backup/catalog.js";
import { changedContainers, onHosts } from "../../e2e/support/hosts.js";
import { InstalledStack, PackageUser } from "../../e2e/support/installed-package.js";
import { type AlertReceiver, startAlertReceiver } from "../../support/alert-receiver.js";
import { type BackupServer, startBackupServer } from "../../support/backup-server.js";
import { isReplacementAnnounced } from "../../upgrade/announced.js";
import { organizationOf } from "../edits.js";
import { previousArchive } from "../releases.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText, TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectRestored, ownAddress, setBackupSecrets } from "./backup-steps.js";
import { checkPanels, setAlertmanagerConfig } from "./monitoring-steps.js";
import { expectAccess, steal } from "./revoked.js";
import { provideImagesAndInventory } from "./total-loss.js";

const name = "release-upgraded";
export const project = "network";
const revokedUser = "Eve@org5.example.com";

/** Follows "Upgrade" in docs/guides/install.md. */
export const releaseUpgraded: Scenario = {
  name,
  title:
    "the previous release deploys a network with monitoring, revokes a user and creates a backup; this release upgrades it under load, and restores that backup",
  holds:
    "no transaction is lost; only the announced containers are replaced; the revocation holds; the old backup restores",
  starts: "nothing",
  testEnv: "previousRelease",
  async run(lab) {
    for (const group of ["backup", "monitoring"] as const)
      await ensureImages(group, lab.findings.logProgress);
    const address = await ownAddress(lab.testEnv);
    const backend = await startBackupServer("s3", address);
    const receiver = await startAlertReceiver(address);
    const user = await PackageUser.create();
    try {
      const stage = { ...lab, testEnv: await createProject(lab.testEnv, user, backend, receiver) };
      await upgradeAndRestore(stage, user);
    } finally {
      receiver.close();
      await backend.close();
      await rm(user.home, { recursive: true, force: true });
    }
  },
};

/** Installs the previous release, and writes a stack file for the lab's hosts. Nothing is deployed yet. */
export async function installPreviousRelease(
  lab: TestEnvironment,
  user: PackageUser,
  stackName: string,
  furtherImages: readonly string[],
): Promise<TestEnvironment> {
  await copyFile(previousArchive ?? "", join(user.home, "previous.tgz"));
  await user.shell(
    ".",
    `mkdir ${project} && cd ${project} && cp ../previous.tgz consortium.tgz && npm init -y && npm install ./consortium.tgz`,
  );
  await user.shell(project, `npx consortium init --servers 4 && : >Pulumi.${stackName}.yaml`);
  const { config } = parse(await readFile(lab.stack.file, "utf8"));
  await writeFile(join(user.home, project, `Pulumi.${stackName}.yaml`), stringify({ config }));
  await provideImagesAndInventory(user, project, furtherImages);
  const stack = await InstalledStack.init(user, project, stackName);
  // The test environment reads the plan and the state in this process.
  Object.assign(process.env, user.backend);
  return TestEnvironment.of(stack, lab.hosts, (edited) => {
    edited["consortium:inventory"] = "inventory.yaml";
    edited["consortium:images"] = { archives: "archives" };
  });
}

async function createProject(
  lab: TestEnvironment,
  user: PackageUser,
  backend: BackupServer,
  receiver: AlertReceiver,
): Promise<TestEnvironment> {
  const images = monitoringImages.map((image) => image.name);
  const testEnv = await installPreviousRelease(lab, user, "prod", images);
  const monitoring = await setAlertmanagerConfig(testEnv, receiver.config);
  const backup = await setBackupSecrets(testEnv, backend);
  await testEnv.configure((edited) => {
    edited["consortium:data"] = "keep";
    edited["consortium:monitoring"] = { ...monitoring, server: "s1" };
    edited["consortium:backup"] = backup;
    organizationOf(edited, "Org5").users = ["User1", "Eve"];
  });
  return testEnv;
}

async function upgradeAndRestore(stage: ScenarioContext, user: PackageUser): Promise<void> {
  const { testEnv, findings } = stage;
  const { stack } = testEnv;
  const previous = await user.shell(project, "npx consortium --version");
  findings.expect(previous !== manifest.version, `the previous archive has this version, ${previous}`);
  await testEnv.up();
  const stolen = await steal(testEnv, [revokedUser]);
  await stack.consortium("certs", "revoke", revokedUser, "--yes");
  await testEnv.up();

  let backupBegun = 0;
  let backupId = "";
  const beforeUpgrade = await underLoad(`${name}-backup`, stage, async () => {
    backupBegun = Date.now();
    backupId = (await stack.consortium<{ backup: Manifest }>("backup", "create", "--yes")).backup.id;
  });
  const duringUpgrade = await underLoad(name, stage, () => upgrade(stage, user, previous));
  const failed = duringUpgrade.transactions.filter(({ outcome }) => outcome !== "committed");
  findings.note(
    `${previous} to ${manifest.version}: ${failed.length} of ${duringUpgrade.transactions.length} calls failed`,
  );
  await expectAccess(stage, stolen, ["mychannel"], "denied");
  await checkPanels(stage);
  await stack.consortium("monitoring", "test");

  await stack.consortium("backup", "verify", backupId);
  await stack.consortium("backup", "restore", backupId, "--discard-data", "--yes");
  await expectRestored(name, stage, beforeUpgrade, backupBegun);
  await expectAccess(stage, stolen, ["mychannel"], "denied");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  await stack.consortium("drift");
  await testEnv.destroy();
}

/** @param previous the installed version */
async function upgrade(
  { testEnv, findings }: ScenarioContext,
  user: PackageUser,
  previous: string,
): Promise<void> {
  const { stack, hosts } = testEnv;
  const containers = await testEnv.containers();
  const volumes = await listVolumes(hosts, stack.name);
  await user.shell(project, "cp ../first.tgz consortium.tgz && npm install ./consortium.tgz");
  findings.expectOutput(await user.shell(project, "npx consortium --version"), manifest.version);
  // An operator may inspect the network between the installation and the update.
  await stack.consortium("status");
  await user.shell(project, "npx consortium plan && pulumi preview --diff --suppress-outputs");
  const { text } = await testEnv.up();

  const replaced = changedContainers(containers, await testEnv.containers());
  findings.note(`upgrade: ${summaryText(text)}; new containers: ${replaced.join(", ") || "none"}`);
  const unannounced = replaced.filter(
    (service) => !isReplacementAnnounced(`${previous}/monitoring`, service),
  );
  findings.expect(unannounced.length === 0, `the changelog does not announce ${unannounced.join(", ")}`);
  const remaining = await listVolumes(hosts, stack.name);
  const gone = volumes.filter((volume) => !remaining.includes(volume));
  findings.expect(gone.length === 0, `the upgrade replaced these volumes: ${gone.join(", ")}`);
  findings.note(`${volumes.length} volumes before the upgrade, ${remaining.length} after it`);
  await testEnv.up("--expect-no-changes");
  await stack.consortium("status");
  await stack.consortium("drift");
}

/**
 * Lists each named volume with its directory's creation time. In Docker 20.10, `CreatedAt` changes with the directory's entries.
 * Anonymous volumes come from an image's `VOLUME`, hold none of the stack's data, and are removed with their container.
 */
export async function listVolumes(hosts: readonly string[], stack: string): Promise<string[]> {
  const script = `stat -c '%n %w' $(docker volume inspect --format '{{.Mountpoint}}' $(docker volume ls -q -f name=${stack}-))`;
  return Object.entries(await onHosts(script, hosts)).flatMap(([host, output]) =>
    output
      .trim()
      .split("\n")
      .map((line) => `${host} ${line}`),
  );
}
