import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { GuardedVolumes } from "../specs.js";
import {
  lostScript,
  markLostScript,
  markVolumesScript,
  parseLost,
  refuseLost,
  removeRecreatedScript,
} from "./data-loss.js";

const data: GuardedVolumes = {
  stack: "prod",
  network: "3f9a",
  volumes: ["prod-mysql-data", "prod-mysql-log"],
};

let root: string;
let filled: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "own-data-"));
  filled = join(root, "var/lib/consortium/prod/volumes");
  // Docker stub: a volume exists if its directory exists.
  writeFileSync(
    join(root, "docker"),
    `#!/bin/sh\n[ "$1" = version ] && exit\nfor name; do :; done\n[ -d ${root}/volumes/$name ] && echo ${root}/volumes/$name\n`,
  );
  chmodSync(join(root, "docker"), 0o755);
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

function run(script: string) {
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
    input: script,
    encoding: "utf8",
    env: { PATH: `${root}:${process.env.PATH}` },
  });
  return { status, stdout, stderr };
}

function printed(script: string): string {
  const { status, stdout, stderr } = run(script);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout;
}

const markReady = () => printed(markVolumesScript(data, root));
const lost = (requested = data) => parseLost(printed(lostScript(requested, root)));
const volume = (name: string) => join(root, "volumes", name);

/** Simulates a service that was ready once, with data in its first volume and none in the second. */
function simulateReadyService(): void {
  mkdirSync(volume("prod-mysql-data"), { recursive: true });
  mkdirSync(volume("prod-mysql-log"));
  writeFileSync(join(volume("prod-mysql-data"), "ibdata1"), "x");
  markReady();
}

test("a service that has never been ready may start with empty volumes, even after an interrupted first start", () => {
  expect(lost()).toEqual([]);
  mkdirSync(volume("prod-mysql-data"), { recursive: true });
  expect(lost()).toEqual([]);
});

test("only volumes that held data when the service was ready are marked and checked", () => {
  simulateReadyService();
  expect(readdirSync(filled)).toEqual(["prod-mysql-data"]);
  expect(lost()).toEqual([]);
});

test.each([
  { is: "absent" as const, lose: () => rmSync(volume("prod-mysql-data"), { recursive: true }) },
  { is: "empty" as const, lose: () => rmSync(join(volume("prod-mysql-data"), "ibdata1")) },
])("a volume that had data and is now $is is reported", ({ is, lose }) => {
  simulateReadyService();
  lose();
  expect(lost()).toEqual([{ volume: "prod-mysql-data", is }]);
});

test("a volume that was empty at the last check is reported after it has been deleted and recreated", () => {
  simulateReadyService();
  printed(markLostScript(data, root));
  expect(lost()).toEqual([]);
  rmSync(volume("prod-mysql-log"), { recursive: true });
  printed(markLostScript(data, root));
  mkdirSync(volume("prod-mysql-log"));
  expect(lost()).toEqual([{ volume: "prod-mysql-log", is: "empty" }]);
});

test("on a new server, every volume is reported until its service is restored or ready", () => {
  printed(markLostScript(data, root));
  expect(lost().map((one) => one.volume)).toEqual(["prod-mysql-data", "prod-mysql-log"]);
  simulateReadyService();
  expect(lost()).toEqual([]);
});

test("another network's volume marker is ignored", () => {
  simulateReadyService();
  rmSync(volume("prod-mysql-data"), { recursive: true });
  expect(lost({ ...data, network: "beef" })).toEqual([]);
});

test("an unresponsive Docker Engine is not reported as a lost volume", () => {
  simulateReadyService();
  writeFileSync(join(root, "docker"), "#!/bin/sh\nexit 1\n");
  expect(run(lostScript(data, root))).toMatchObject({ status: 1, stdout: "" });
  expect(run(markLostScript(data, root)).status).toBe(1);
});

test("the error names each loss that is not accepted for its owner, and the acceptance", async () => {
  const server = { name: "m1", address: "10.0.0.1", ssh: { host: "", port: 22, user: "root", hostKey: "" } };
  const owners = { "prod-mysql-data": "alpha", "prod-mongodb-data": "union" };
  const both = Object.keys(owners).map((name) => ({ volume: name, is: "empty" as const }));
  const check = (...ids: string[]) => Promise.try(refuseLost, { server, data, owners }, both, ids);
  expect((await check("empty-start:union").then(() => "", String)).split("\n")).toEqual([
    "Error: Services on m1 have lost their data; no container was created on the affected volumes.",
    "  prod-mysql-data is empty",
    expect.stringContaining("Restore one service"),
    "To start without it, run the command again with CONSORTIUM_ACCEPT=prod:empty-start:union,empty-start:alpha",
  ]);
  await expect(check("empty-start:union", "empty-start:alpha")).resolves.toBeUndefined();
});

test("of a lost member's volumes, only an empty one without labels is removed, with the container that uses it", () => {
  for (const name of ["recreated", "labelled", "filled"]) mkdirSync(volume(name), { recursive: true });
  writeFileSync(join(volume("filled"), "blocks"), "x");
  const stub = `#!/bin/sh
for name; do :; done
case "$*" in
  *.Labels*) [ $name = labelled ] || echo $name ;;
  "volume inspect"*) [ -d ${root}/volumes/$name ] && echo ${root}/volumes/$name ;;
  ps*) echo job ;;
  *) echo "$*" >>${root}/changes ;;
esac`;
  writeFileSync(join(root, "docker"), stub);
  printed(`set -eu\n${removeRecreatedScript(["absent", "labelled", "filled", "recreated"])}`);
  expect(printed(`cat ${root}/changes`)).toBe("rm -f -v job\nvolume rm recreated\n");
});
