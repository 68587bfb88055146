/** The hosts, the services on this machine and the user's project. Nothing is deployed yet. */

import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { downHosts } from "../../../dev/lab/down.js";
import { labEnvironment } from "../../../dev/lab/environment.js";
import type { HostSettings } from "../../../dev/lab/host-settings.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import { ensureImages } from "../../../dev/lab/images/build.js";
import type { Inventory } from "../../../dev/lab/inventory.js";
import { currentLab } from "../../../dev/lab/lab.js";
import { privateAddressOf } from "../../../dev/lab/subnet.js";
import { condaFolder } from "../../../dev/tools/conda.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { setBackupSecrets } from "../../faults/scenarios/backup-steps.js";
import { setAlertmanagerConfig } from "../../faults/scenarios/monitoring-steps.js";
import { artifactDirectory, TestEnvironment } from "../../faults/test-environment.js";
import { serverIdentity } from "../../support/actions/images/certificates.js";
import type { Mirror } from "../../support/actions/images/mirror.js";
import { type AlertReceiver, startAlertReceiver } from "../../support/alert-receiver.js";
import { type BackupServer, startBackupServer } from "../../support/backup-server.js";
import { isFullRun } from "../../support/full.js";
import { startVault, type Vault } from "../../support/signers.js";
import daemon from "../daemon-defaults.json" with { type: "json" };
import { InstalledStack, PackageUser } from "../support/installed-package.js";
import { startLabMirror } from "../support/mirror.js";

/** No two servers are alike. The defaults in `daemon` must not cause a diff in any update. */
const settings: Readonly<Record<string, HostSettings>> = {
  s1: { engine: "current", daemon, user: "deploy" },
  s2: { nat: "plain" },
  s3: {},
  s4: { engine: "current", daemon, user: "deploy", jump: "bastion" },
  bastion: { user: "deploy" },
  // The partner's server.
  n2: { user: "deploy" },
};
const servers = ["s1", "s2", "s3", "s4"];

export interface Environment {
  readonly testEnv: TestEnvironment;
  readonly stack: InstalledStack;
  readonly user: PackageUser;
  /** The hosts as they were first created. */
  readonly inventory: Inventory;
  readonly mirror: Mirror;
  readonly backend: BackupServer;
  readonly receiver: AlertReceiver;
  /** Has the CA and admin keys of Org5. */
  readonly vault: Vault;
}

/** Creates the hosts that do not exist. */
export function startHosts(): Promise<Inventory> {
  const promise = { cpus: 8, memory: "16GiB", disk: "300GiB" };
  return labUp(currentLab(), {
    names: Object.keys(settings),
    settings,
    disk: undefined,
    promise,
    logProgress: console.log,
  });
}

/** Writes the project's inventory. */
export async function writeServers(
  { stack, user }: Pick<Environment, "stack" | "user">,
  inventory: Inventory,
): Promise<void> {
  const keyFile = join(user.home, ".ssh/id_ed25519");
  const entries = Object.entries(inventory)
    .filter(([name]) => servers.includes(name))
    .map(([name, server]) => {
      const listenAddress = settings[name]?.nat && privateAddressOf(server.address);
      return [name, { ...server, listenAddress, ssh: { ...server.ssh, keyFile } }];
    });
  await writeFile(join(stack.folder, "inventory.yaml"), stringify(Object.fromEntries(entries)));
  const bastion = {
    host: inventory.bastion?.address,
    hostKey: inventory.bastion?.hostKey,
    user: "deploy",
    keyFile,
  };
  await stack.configure((config) => Object.assign(config, { "consortium:jumpHosts": { bastion } }));
}

/** @param defer registers a clean-up, which must also run if this function throws */
export async function createEnvironment(defer: (cleanUp: () => unknown) => void): Promise<Environment> {
  for (const group of ["fabric", "couchdb", "backup", "monitoring", "node-chaincode"] as const)
    await ensureImages(group, console.log);
  await mkdir(artifactDirectory, { recursive: true });
  const inventory = await startHosts();
  defer(() => downHosts(currentLab(), Object.keys(settings), console.log));
  const address = inventory.n2?.address ?? "";
  const ownAddress = address.replace(/\d+$/, "1");
  const mirror = await startLabMirror(ownAddress);
  defer(() => mirror.close());
  const backend = await startBackupServer("s3", ownAddress);
  defer(() => backend.close());
  const identity = await serverIdentity(ownAddress);
  const receiver = await startAlertReceiver(ownAddress, identity);
  defer(() => receiver.close());
  const user = await PackageUser.create();
  defer(() => rm(user.home, { recursive: true, force: true }));
  const vault = await startVault();
  defer(() => vault.close());
  await vault.createKeys("org5", "ca", "tlsca", "admin");
  await copyFile(join(condaFolder("vault"), "bin/vault"), join(user.home, "bin/vault"));
  await writeFile(join(user.home, ".vault-token"), vault.env.VAULT_TOKEN ?? "");
  Object.assign(process.env, vault.env);

  await user.shell(".", "mkdir network && cd network && npm init -y && npm install ../first.tgz");
  // The test of the component deploys the stack file that this command generates.
  await user.shell(
    "network",
    `npx consortium init --servers ${address} --scan --user deploy --key-file ~/.ssh/id_ed25519 --organizations Bank --mirror ${mirror.address} --mirror-ca ${mirror.caFile} --chaincode-image ${mirror.address}/mycc:1.0`,
  );
  await user.shell("network", "cp node_modules/consortium/assets/signers/vault.sh .");
  await user.shell("network", "mkdir archives && : >Pulumi.lifecycle.yaml");
  await writeFile(
    join(user.home, "network/Pulumi.lifecycle.yaml"),
    await readFile(join(import.meta.dirname, "stack.yaml")),
  );
  await copyFile(cachePath("images", "mycc.tar"), join(user.home, "network/archives/mycc.tar"));
  await writeFile(join(user.home, "network/receiver-ca.pem"), identity.caCertificate);
  const stack = await InstalledStack.init(user, "network", "lifecycle");
  defer(() => rm(stack.temporary, { recursive: true, force: true }));
  await writeServers({ stack, user }, inventory);

  // The test environment reads the plan and the state in this process.
  Object.assign(process.env, await labEnvironment(), user.backend);
  const testEnv = TestEnvironment.of(stack, servers, (config) => {
    config["consortium:inventory"] = "inventory.yaml";
  });
  await setAlertmanagerConfig(testEnv, receiver.config);
  const backup = await setBackupSecrets(testEnv, backend);
  const images = {
    mirror: mirror.address,
    mirrorCaFile: mirror.caFile,
    archives: "archives",
    registry: { server: "s1" },
  };
  await testEnv.configure((config) => {
    Object.assign(config, { "consortium:backup": backup, "consortium:images": images });
    // All peers of a channel need the same database, and three CouchDBs slow down every stage.
    if (isFullRun())
      for (const organization of Object.values(config["consortium:fabric"].organizations ?? {}))
        organization.stateDatabase = "couchdb";
  });
  await stack.consortium("images", "pin");
  return { testEnv, stack, user, inventory, mirror, backend, receiver, vault };
}
