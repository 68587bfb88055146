import { randomBytes } from "node:crypto";
import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { downHosts } from "../../../dev/lab/down.js";
import { ensureImages } from "../../../dev/lab/images/build.js";
import type { Inventory } from "../../../dev/lab/inventory.js";
import { inventoryFile } from "../../../dev/lab/lab.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { PackageUser } from "../../e2e/support/installed-package.js";
import { startBackupServer } from "../../support/backup-server.js";
import { documented } from "../../support/guides.js";
import type { Scenario } from "../scenario.js";
import { ownAddress } from "./backup-steps.js";

/** Gives a user's project what a backup does not have: the images, and the current addresses and host keys. */
export async function provideImagesAndInventory(
  { home }: PackageUser,
  folder: string,
  furtherImages: readonly string[] = [],
): Promise<void> {
  const project = join(home, folder);
  await ensureImages("backup", console.log);
  await mkdir(join(project, "archives"));
  for (const name of ["fabric-orderer", "fabric-peer", "mycc", "restic", ...furtherImages])
    await copyFile(cachePath("images", `${name}.tar`), join(project, "archives", `${name}.tar`));
  const servers = Object.entries(parse(await readFile(inventoryFile, "utf8")) as Inventory);
  const own = servers.map(([name, server]) => [
    name,
    { ...server, ssh: { keyFile: join(home, ".ssh/id_ed25519") } },
  ]);
  await writeFile(join(project, "inventory.yaml"), stringify(Object.fromEntries(own)));
}

/** Follows docs/guides/disaster-recovery.md. */
export const totalLoss: Scenario = {
  name: "total-loss",
  title:
    "the servers, the state, the project and the package are lost; another user with an empty npm cache restores them",
  holds:
    "the repository, its password, the passphrase and the images suffice; a value from before the backup is present",
  starts: "nothing",
  testEnv: "onePeer",
  async run({ testEnv, findings }) {
    const backend = await startBackupServer("restic", await ownAddress(testEnv));
    const first = await PackageUser.create();
    const second = await PackageUser.create();
    const password = randomBytes(16).toString("hex");
    try {
      await first.shell(
        ".",
        "mkdir network && cd network && mv ../first.tgz consortium.tgz && npm init -y && npm install ./consortium.tgz",
      );
      await first.shell("network", "npx consortium init --servers 4 && : >Pulumi.prod.yaml");
      const { config } = parse(await readFile(testEnv.stack.file, "utf8"));
      const own = {
        "consortium:inventory": "inventory.yaml",
        "consortium:images": { archives: "archives" },
        "consortium:backup": { repository: backend.repository },
      };
      await writeFile(
        join(first.home, "network/Pulumi.prod.yaml"),
        stringify({ config: { ...config, ...own } }),
      );
      await provideImagesAndInventory(first, "network");
      for (const line of [
        "pulumi stack init prod",
        `pulumi config set --secret --path consortium:backup.password ${password}`,
        "pulumi up --yes --skip-preview --suppress-outputs",
        "npx consortium chaincode invoke mycc init saved 4711 --org Org1",
        "npx consortium backup create --yes",
      ])
        await first.shell("network", line);

      await rm(first.home, { recursive: true });
      await downHosts(testEnv.lab, testEnv.hosts, findings.logProgress);
      await testEnv.replaceHosts(findings.logProgress);
      await second.shell(".", "rm -r *.tgz package && test ! -e .npm");
      const begun = Date.now();
      await second.shell(
        ".",
        `RESTIC_PASSWORD=${password} restic --repo ${backend.repository}/stack restore latest --tag complete --target recovered`,
      );
      const project = join(
        "recovered/files",
        JSON.parse(await second.shell(".", "cat recovered/manifest.json")).project,
      );
      await provideImagesAndInventory(second, project);
      const restore = documented("disaster-recovery.md", /unreachable-servers/).join(" ");
      const output = await second.shell(
        project,
        `npm ci && pulumi stack init prod && npx consortium ${restore}`,
      );
      findings.note(`recovered in ${Math.round((Date.now() - begun) / 1000)} s`);
      findings.expectOutput(output, "revoked after the latest backup is valid again");
      findings.expectOutput(
        await second.shell(project, "npx consortium chaincode query mycc query saved --org Org1"),
        "4711",
      );
      const log = await second.shell(project, "npx consortium audit");
      findings.expect(/issued .*\(restored\).* name=peer0/.test(log), "the audit log lacks the first update");
      await second.shell(
        project,
        "npx consortium ledger verify --write --org Org1 && pulumi up --yes --skip-preview --expect-no-changes",
      );
    } finally {
      await backend.close();
      for (const { home } of [first, second]) await rm(home, { recursive: true, force: true });
    }
  },
};
