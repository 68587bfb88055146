/**
 * Release 0.3.0 deploys the WeFe demo, and this checkout upgrades it. `CONSORTIUM_PREVIOUS_ARCHIVE` must be that release.
 * The closed-source services are stubs. The tests depend on each other and run in order.
 */
// @module-tag full
import { copyFile, cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import { up as labUp } from "../../dev/lab/hosts.js";
import type { Inventory } from "../../dev/lab/inventory.js";
import { currentLab } from "../../dev/lab/lab.js";
import { parseCapacityOption } from "../../dev/lab/simulated-capacity.js";
import { ensureWefePackage } from "../../dev/lab/wefe-package/build.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { resourcesOf } from "../../src/state/resources.js";
import { previousArchive } from "../faults/releases.js";
import { isReplacementAnnounced } from "../upgrade/announced.js";
import { reachablePorts } from "./support/exposure.js";
import { changedContainers, containers, onHosts } from "./support/hosts.js";
import { InstalledStack, PackageUser } from "./support/installed-package.js";
import { joinUnion, wefeMongo, wefeRedis, wefeSql } from "./support/wefe.js";

const name = "wefe-old";
const project = "network";
const hosts = ["u1", "m1"];
const outsider = "x1";
let user: PackageUser;
let stack: InstalledStack;
let inventory: Inventory;

const install = (archive: string) =>
  user.shell(project, `cp ../${archive} consortium.tgz && npm install ./consortium.tgz`);

const exposureOf = (host: string) => reachablePorts(outsider, host, inventory[host]?.address ?? "");

async function failedUp(): Promise<string> {
  const { code, stdout, stderr } = await stack.pulumi("up", "--yes", "--skip-preview", "--stack", name);
  expect(code).not.toBe(0);
  return stdout + stderr;
}

/** Lists each volume with its directory's creation time, and each key with its creation time and public part. */
async function volumesAndKeys(): Promise<string[]> {
  const script = `stat -c '%n %w' $(docker volume inspect --format '{{.Mountpoint}}' $(docker volume ls -q -f name=${name}-))`;
  const volumes = Object.values(await onHosts(script, hosts)).flatMap((text) => text.trim().split("\n"));
  const { stdout } = await stack.pulumiUnlogged("stack", "export", "--stack", name);
  const keys = resourcesOf(JSON.parse(stdout))
    .filter(({ type }) => /^tls:.*:PrivateKey$|^random:/.test(type))
    .map(({ urn, created, outputs }) => `${urn} ${created} ${outputs?.publicKeyPem}`);
  console.log(`${volumes.length} volumes, ${keys.length} keys`);
  expect([volumes.length, keys.length]).not.toContain(0);
  return [...volumes, ...keys].sort();
}

/** Writes the demo's stack file, with its package and images, to the user's project. */
async function writeProject(folder: string): Promise<void> {
  const demo = await readFile(checkoutPath("examples", "Pulumi.wefe-demo.yaml"), "utf8");
  await writeFile(join(folder, `Pulumi.${name}.yaml`), demo.replaceAll(/\.\.\/\.cache\/(lab\/)?/g, ""));
  await cp(cachePath("wefe-package"), join(folder, "wefe-package"), { recursive: true });
  await mkdir(join(folder, "images"));
  for (const image of ["fisco-bcos", "fisco-console", "registry"])
    await copyFile(cachePath("images", `${image}.tar`), join(folder, "images", `${image}.tar`));
  const ssh = { keyFile: join(user.home, ".ssh/id_ed25519") };
  const servers = hosts.map((host) => [host, { ...inventory[host], ssh }]);
  await writeFile(join(folder, "inventory.yaml"), stringify(Object.fromEntries(servers)));
}

describe.skipIf(!previousArchive)("a federation that 0.3.0 has deployed", () => {
  beforeAll(async () => {
    await ensureWefePackage(console.log);
    inventory = await labUp(currentLab(), {
      names: [...hosts, outsider],
      disk: undefined,
      promise: parseCapacityOption("cpus=9,memory=36GiB,disk=300GiB"),
      logProgress: console.log,
    });
    user = await PackageUser.create();
    await copyFile(previousArchive ?? "", join(user.home, "previous.tgz"));
    await user.shell(".", `mkdir ${project} && cd ${project} && npm init -y`);
    await install("previous.tgz");
    await user.shell(project, `npx consortium init --servers 4 && : >Pulumi.${name}.yaml`);
    await writeProject(join(user.home, project));
    stack = await InstalledStack.init(user, project, name);
    await stack.up();
    await joinUnion(name);
    await wefeSql(name, "USE wefe_board; CREATE TABLE kept (n INT); INSERT INTO kept VALUES (1), (2), (3)");
    await wefeMongo(name, "db.kept.insertMany([{ n: 1 }, { n: 2 }, { n: 3 }])");
    await wefeRedis(name, "SET", "kept", "1");
    await install("second.tgz");
  });

  afterAll(() => rm(user.home, { recursive: true, force: true }));

  test("has open databases, and can be inspected and restarted while its update is refused", async () => {
    const open = await exposureOf("m1");
    console.log("before the upgrade:", { u1: await exposureOf("u1"), m1: open });
    expect(open).toEqual(expect.arrayContaining([80, 3306, 6379, 8084]));
    const before = await containers(name, hosts);
    expect(await failedUp()).toMatch(
      /wefe\.members\.alpha\.defaultPasswords[\s\S]*"defaultPasswords: unchanged"/,
    );
    await stack.consortium("status");
    await stack.consortium("drift");
    await stack.consortium("service", "restart", "alpha-redis", "--yes");
    expect(changedContainers(before, await containers(name, hosts))).toEqual([]);
  });

  test("is closed by an update with the error's lines, and keeps its rows, volumes and keys", async () => {
    const before = await containers(name, hosts);
    const durable = await volumesAndKeys();
    const boardSettings = () => wefeSql(name, "SELECT name, value FROM wefe_board.global_config ORDER BY 1");
    const settings = await boardSettings();
    await stack.configure((config) => {
      const { union, members } = Object(config)["consortium:wefe"];
      for (const side of [union, members.alpha]) side.defaultPasswords = "unchanged";
      Object(config)["consortium:fisco"].genesis = { permissionControl: true };
    });
    const { summary } = await stack.up();
    const replaced = changedContainers(before, await containers(name, hosts));
    console.log(summary, replaced);
    expect(replaced.filter((service) => !isReplacementAnnounced("0.3.0/wefe", service))).toEqual([]);
    expect(await volumesAndKeys()).toEqual(durable);
    expect(await wefeSql(name, "SELECT n FROM wefe_board.kept")).toBe("1\n2\n3\n");
    expect(await boardSettings()).toBe(settings);
    expect(await wefeMongo(name, "db.kept.distinct('n')")).toEqual([1, 2, 3]);
    expect(await wefeRedis(name, "GET", "kept")).toBe("1\n");
    expect(await exposureOf("m1")).toEqual([22, 50_052]);
    expect(await exposureOf("u1")).toEqual([22, 5000, 8086, 20_200, 20_201, 30_300, 30_301]);
    expect(await stack.consortium("status")).toMatchObject({ findings: [] });
    await stack.up("--expect-no-changes");
  });

  test("is then refused by 0.3.0", async () => {
    await install("previous.tgz");
    expect((await stack.tryConsortium("status")).stderr).toContain("has format 7");
    expect(await failedUp()).toContain("has format 7");
  });
});
