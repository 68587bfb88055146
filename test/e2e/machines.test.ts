/** A program with the installed package creates lab hosts as its machines. The tests run in order. */

import { copyFile, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { labEnvironment } from "../../dev/lab/environment.js";
import { healFaults, injectFault } from "../../dev/lab/faults/index.js";
import { up as labUp, presentHosts } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab } from "../../dev/lab/lab.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { run } from "../../src/runtime/process.js";
import { publishAgainstClient } from "../faults/publication.js";
import { setBackupSecrets } from "../faults/scenarios/backup-steps.js";
import { TestEnvironment } from "../faults/test-environment.js";
import { type BackupServer, startBackupServer } from "../support/backup-server.js";
import { Load } from "../support/load/load.js";
import { LabCloud } from "./machines/cloud.js";
import { changedContainers, containers } from "./support/hosts.js";
import { InstalledStack, PackageUser } from "./support/installed-package.js";
import { balances } from "./support/stack.js";

const servers = ["s1", "s2", "s3", "s4"];
const full = { tags: ["full"] };
let user: PackageUser;
let cloud: LabCloud;
let backend: BackupServer;
let stack: InstalledStack;
let project = "platform";

const shell = (line: string) => user.shell(project, line);
const up = () => stack.up("--suppress-outputs");

/** Sets the inputs of the program's machines. */
function setMachines(inputs: object = {}): Promise<void> {
  return writeFile(join(user.home, project, "cloud.json"), JSON.stringify({ url: cloud.url, ...inputs }));
}

/** Runs `work` while clients submit transactions, and checks that every peer has all that were acknowledged. */
async function underLoad(name: string, work: () => Promise<void>): Promise<void> {
  const load = await Load.start(name, TestEnvironment.of(stack, servers, () => {}).loadTarget());
  try {
    await load.waitForCommits(2, 120);
    await work();
    await load.interrupt();
    await load.waitForCommits(2, 120);
    const record = await load.stop();
    const committed = record.transactions.filter(({ outcome }) => outcome === "committed").length;
    const { lost, differing } = await load.audit(record, 120);
    console.log(`${name}: ${committed} of ${record.transactions.length} committed, ${lost.length} lost`);
    expect({ lost, differing }).toEqual({ lost: [], differing: [] });
  } finally {
    load.close();
  }
}

/** Follows "Restore a backup" in docs/guides/machines.md. */
async function restoreOntoNewMachines(before: Awaited<ReturnType<typeof balances>>): Promise<void> {
  const restore = "npx consortium backup restore latest --accept unreachable-servers --yes";
  const [, command] = /Create them first: (.*)/.exec(await shell(`! ${restore}`)) ?? [];
  expect(await shell(`${command} --yes || true`)).toContain("this update ends after the machines");
  expect(await containers("cloud", servers)).toEqual({});
  expect(await shell(restore)).toContain("all equal");
  expect(await balances(stack)).toMatchObject(before.map(({ peer, A }) => ({ peer, A })));
  await up();
  expect(Object.keys((await up()).summary)).toEqual(["unchanged"]);
}

async function expectNothingLeft(): Promise<void> {
  expect((await presentHosts(currentLab())).map(({ name }) => name)).toEqual(["bastion"]);
  expect(JSON.parse(await shell("pulumi stack export")).deployment.resources ?? []).toEqual([]);
}

beforeAll(async () => {
  for (const group of ["fabric", "couchdb", "backup"] as const) await ensureImages(group, console.log);
  const options = { names: ["bastion"], disk: undefined, promise: undefined, logProgress: console.log };
  const { address = "", hostKey } = (await labUp(currentLab(), options)).bastion ?? {};
  cloud = await LabCloud.start({ s1: { jump: "bastion" } });
  backend = await startBackupServer("s3", address.replace(/\d+$/, "1"));
  user = await PackageUser.create();
  await user.shell(
    ".",
    "mkdir platform && cd platform && npm init -y && npm pkg set type=module && npm install ../first.tgz",
  );
  await mkdir(join(user.home, "archives"));
  for (const image of ["fabric-orderer", "fabric-peer", "couchdb", "mycc", "restic"])
    await copyFile(cachePath("images", `${image}.tar`), join(user.home, "archives", `${image}.tar`));

  const keyFile = join(user.home, ".ssh/id_ed25519");
  const { config: demo } = parse(await readFile(checkoutPath("Pulumi.dev.yaml"), "utf8"));
  // This is the only network with CouchDB outside `npm run test:full`.
  for (const organization of Object.values<object>(demo["consortium:fabric"].organizations))
    Object.assign(organization, { stateDatabase: "couchdb" });
  const config = {
    "consortium:tier": "trial",
    "consortium:data": "delete",
    "consortium:ssh": { keyFile },
    "consortium:jumpHosts": { bastion: { host: address, hostKey, keyFile } },
    "consortium:servers": { s1: { ssh: { jump: "bastion" } }, s2: {}, s3: {}, s4: {} },
    "consortium:images": { archives: join(user.home, "archives") },
    "consortium:fabric": demo["consortium:fabric"],
  };
  const files = {
    "Pulumi.yaml": await readFile(checkoutPath("docs/examples/import/Pulumi.yaml"), "utf8").then((text) =>
      stringify({
        ...parse(text),
        main: "index.js",
        runtime: { name: "nodejs", options: { typescript: false } },
      }),
    ),
    "Pulumi.cloud.yaml": stringify({ config }),
    "index.js": await readFile(join(import.meta.dirname, "machines/index.js"), "utf8"),
  };
  for (const [name, text] of Object.entries(files)) await writeFile(join(user.home, project, name), text);
  await run(["chown", "-hR", "nobody:", user.home]);
  stack = await InstalledStack.init(user, project, "cloud");
  Object.assign(process.env, await labEnvironment(), user.backend);
  const backup = await setBackupSecrets(
    TestEnvironment.of(stack, servers, () => {}),
    backend,
  );
  await stack.configure((written) => Object.assign(written, { "consortium:backup": backup }));
  await setMachines();
});

afterAll(async () => {
  cloud?.close();
  await backend?.close();
  for (const folder of [user?.home, stack?.temporary])
    if (folder) await rm(folder, { recursive: true, force: true });
});

test("a machine that is smaller than its needs is named before any node exists", full, async () => {
  await setMachines({ memoryMiB: { s2: 300 } });
  await expect(up()).rejects.toThrow(/s2 +fail +memory/);
  expect(await containers("cloud", servers)).toEqual({});
  await shell("pulumi destroy --yes --skip-preview");
  await setMachines();
});

test("one update creates the machines, waits for their first boot, and deploys the network", async () => {
  const { text } = await up();
  expect(text).toMatch(/machine +create s1, s2, s3, s4/);
  expect((await balances(stack, "write")).map(({ A }) => A)).toEqual([9, 9, 9]);
  await shell("npx consortium status");
});

test("a second update changes nothing, and plan needs no passphrase", async () => {
  expect(Object.keys((await up()).summary)).toEqual(["unchanged"]);
  expect(await shell("PULUMI_CONFIG_PASSPHRASE_FILE= npx consortium plan --stack cloud")).toContain(
    "no change was found",
  );
});

test("a new image is refused without a preview, before a machine is deleted", async () => {
  const calls = cloud.calls.length;
  await setMachines({ images: { s4: 2 } });
  await expect(up()).rejects.toThrow("would give server s4 a new machine");
  expect(cloud.calls.slice(calls)).toEqual([]);
  await setMachines();
});

test("a revocation is published while an update waits for a machine that does not boot", full, async () => {
  const file = join(user.home, project, "Pulumi.cloud.yaml");
  const setServer = async (isListed: boolean) => {
    const written = parse(await readFile(file, "utf8"));
    written.config["consortium:servers"].s5 = isListed ? {} : undefined;
    await writeFile(file, stringify(written));
  };
  await setServer(true);
  cloud.hangsAtBoot = true;
  const waiting = up();
  await expect.poll(() => cloud.machines.has("s5"), { timeout: 180_000 }).toBe(true);
  console.log(
    await publishAgainstClient(
      TestEnvironment.of(stack, servers, () => {}),
      "User1",
    ),
  );
  cloud.hangsAtBoot = false;
  await cloud.boot("s5");
  await waiting;
  await setServer(false);
  await shell("CONSORTIUM_ACCEPT=cloud:data-loss pulumi up --yes --skip-preview");
  expect(await shell("npx consortium certs list")).toMatch(/User1@org5.* revoked/);
});

test("a resize restarts one machine at a time, and replaces no container", full, async () => {
  const before = await containers("cloud", servers);
  const calls = cloud.calls.length;
  await setMachines({ size: "large" });
  await underLoad("resize", async () => {
    expect((await up()).summary).toMatchObject({ updated: 4 });
  });
  expect(cloud.calls.slice(calls)).toEqual(servers.map((name) => `resize ${name}`));
  expect(changedContainers(before, await containers("cloud", servers))).toEqual([]);
});

test(
  "while a machine is off, a resize is refused, and an unrelated peer is rebuilt without it",
  full,
  async () => {
    const calls = cloud.calls.length;
    await injectFault(currentLab(), "stop", ["s2"], {});
    await setMachines({ size: "huge" });
    await expect(up()).rejects.toThrow("the machine of s1 was not updated");
    const before = await containers("cloud", ["s4"]);
    await shell("npx consortium recover node bar.org5.example.com --with-data --yes");
    expect(changedContainers(before, await containers("cloud", ["s4"]))).toContain("bar.org5.example.com");
    expect(cloud.calls.slice(calls)).toEqual([]);
    await setMachines({ size: "large", labels: { s1: "team" } });
    const [, accepted] =
      /or is the repair, set (\S+)/.exec(await shell("! pulumi up --yes --skip-preview")) ?? [];
    await shell(`${accepted} pulumi up --yes --skip-preview || true`);
    expect(cloud.calls.slice(calls)).toEqual(["label s1"]);
    await healFaults(currentLab(), ["s2"]);
    // After a long outage, the leader tries to reconnect only every 2 minutes.
    console.log(`healthy after ${await TestEnvironment.of(stack, servers, () => {}).waitUntilHealthy()} s`);
    await up();
  },
);

test(
  "a machine that returns from a resize with another address gets its services moved first",
  full,
  async () => {
    const calls = cloud.calls.length;
    await setMachines({ size: "large", labels: { s1: "team" }, sizes: { s3: "elsewhere", s4: "huge" } });
    await underLoad("new address", async () => {
      const [, command] =
        /then run pulumi up again: (.*)/.exec(await shell("! pulumi up --yes --skip-preview")) ?? [];
      expect(cloud.calls.slice(calls)).toEqual(["resize s3"]);
      await shell(`${command} --yes --skip-preview`);
      await up();
    });
    expect(cloud.calls.slice(calls)).toEqual(["resize s3", "resize s4"]);
    await shell("npx consortium status");
    expect(Object.keys((await stack.up("--refresh", "--suppress-outputs")).summary)).toEqual(["unchanged"]);
  },
);

test("a backup is restored into an empty directory and onto new machines", full, async () => {
  const before = await balances(stack, "write");
  await shell("npx consortium backup create --yes");
  for (const name of servers) await cloud.delete(name);
  cloud.usesNewAddresses = true;
  const { password } = JSON.parse(await shell("pulumi config get consortium:backup --json")).objectValue;
  await shell("pulumi stack rm cloud --force --yes");
  await run(
    [
      "restic",
      "--repo",
      `${backend.repository}/stack`,
      "restore",
      "latest",
      "--target",
      join(user.home, "recovered"),
    ],
    {
      env: { ...backend.env, RESTIC_PASSWORD: password, PATH: join(user.home, "bin") },
    },
  );
  await run(["chown", "-hR", "nobody:", user.home]);
  project = join(
    "recovered/files",
    JSON.parse(await readFile(join(user.home, "recovered/manifest.json"), "utf8")).project,
  );
  await shell("npm ci");
  stack = await InstalledStack.init(user, project, "cloud");
  await setMachines();

  await restoreOntoNewMachines(before);
});

test(
  "after the loss of all machines, a backup is restored with the state that has survived",
  full,
  async () => {
    const before = await balances(stack, "write");
    await shell("npx consortium backup create --yes");
    for (const name of servers) await cloud.delete(name);
    for (const name of servers)
      await shell(
        `npx consortium recover server ${name} --accept data-loss --accept unreachable-servers --yes`,
      );
    await restoreOntoNewMachines(before);
  },
);

test("a machine that was deleted outside Pulumi is rebuilt at another address", full, async () => {
  await underLoad("rebuild", async () => {
    await cloud.delete("s3");
    cloud.usesNewAddresses = true;
    const rebuild = "npx consortium recover node server:s3 --stack cloud";
    expect(await shell("! npx consortium status")).toContain("if its machine has a new address");
    expect(await shell("npx consortium recover server s3 --yes")).toContain(`Next: ${rebuild}`);
    expect(await shell("! npx consortium status")).toContain(`Next: ${rebuild}`);
    expect(await shell(`${rebuild} --yes`)).toContain("foo27.org5.example.com is rebuilt");
    await up();
  });
  await shell("npx consortium status");
  expect(Object.keys((await up()).summary)).toEqual(["unchanged"]);
});

test("one service is restored onto a new machine, and never starts empty", full, async () => {
  await shell("npx consortium backup create --yes");
  await cloud.delete("s4");
  await shell("npx consortium recover server s4 --yes");
  const restore = "npx consortium backup restore latest bar.org5.example.com --yes";
  const [, command] = /Create them first: (.*)/.exec(await shell(`! ${restore}`)) ?? [];
  expect(await shell(`${command} --yes || true`)).toContain("this update ends after the machines");
  expect(await containers("cloud", ["s4"])).toEqual({});
  await shell(restore);
  await up();
  expect(new Set((await balances(stack, "write")).map(({ A }) => A)).size).toBe(1);
  await shell("npx consortium status");
});

test("one destroy leaves no machine and no resource", async () => {
  expect(await shell("pulumi destroy --yes --skip-preview")).not.toContain("not cleaned up");
  await expectNothingLeft();
});

test("a dead machine does not stop a destroy", full, async () => {
  await up();
  await cloud.delete("s4");
  expect(await shell("pulumi destroy --yes --skip-preview")).toContain("s4 was not cleaned up");
  await expectNothingLeft();
});

test("with data: keep, the machines are deleted only after a purge", full, async () => {
  await shell("pulumi config set consortium:data keep");
  await up();
  const purge = "npx consortium network purge --stack cloud --yes";
  const [, command] = /Remove the workloads first: (.*)/.exec(await shell(`! ${purge}`)) ?? [];
  await shell(`${command} --yes --skip-preview`);
  await shell(purge);
  expect(await shell("! pulumi destroy --yes --skip-preview")).toContain("protect");
  expect([...cloud.machines.keys()].sort()).toEqual(servers);
  await shell("pulumi state unprotect --all --yes && pulumi destroy --yes --skip-preview");
  await expectNothingLeft();
});
