import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { GuardedVolumes } from "../specs.js";
import { lostScript, lostText, markVolumesScript, parseLost } from "./data-loss.js";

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
])(
  "a volume that had data and is now $is is reported until the operator accepts the data loss",
  ({ is, lose }) => {
    simulateReadyService();
    lose();
    expect(lost()).toEqual([{ volume: "prod-mysql-data", is }]);
    writeFileSync(join(filled, "prod-mysql-data.accept-empty"), "");
    expect(lost()).toEqual([]);
  },
);

test("accepting a data loss applies only once, so a later loss is reported again", () => {
  simulateReadyService();
  rmSync(join(volume("prod-mysql-data"), "ibdata1"));
  writeFileSync(join(filled, "prod-mysql-data.accept-empty"), "");
  writeFileSync(join(volume("prod-mysql-data"), "ibdata1"), "new");
  markReady();
  expect(readdirSync(filled)).toEqual(["prod-mysql-data"]);
  rmSync(join(volume("prod-mysql-data"), "ibdata1"));
  expect(lost()).toHaveLength(1);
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
});

test("the error names the server and volumes, and explains how to restore or accept each loss", () => {
  const server = { name: "m1", address: "10.0.0.1", ssh: { host: "", port: 22, user: "root", hostKey: "" } };
  const text = lostText({ server, data }, [{ volume: "prod-mysql-data", is: "empty" }]);
  expect(text.split("\n")).toEqual([
    "Services on m1 have lost their data; no container was created on the affected volumes.",
    "  prod-mysql-data is empty",
    expect.stringContaining("If there is a backup, restore it into the volume."),
    "    To accept the data loss, run on m1: sudo touch /var/lib/consortium/prod/volumes/prod-mysql-data.accept-empty",
    "Then run pulumi up again.",
  ]);
});
