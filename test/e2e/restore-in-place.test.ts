import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { inPlaceScripts } from "../../src/operations/servers/previous-data.js";
import { storedPaths } from "../../src/runtime/stored-names.js";
import { createCopyVolume, volumeDirectory } from "../../src/runtime/volume-directory.js";

test("a rollback returns every volume of the network with its markers, also if each script runs twice", () => {
  const root = mkdtempSync(join(tmpdir(), "consortium-in-place-"));
  const id = basename(root);
  const shell = (script: string) => execFileSync("sh", ["-ec", script], { encoding: "utf8" }).trim();
  const list = `docker volume ls -q --filter name=${id}`;
  onTestFinished(() => {
    shell(`${list} | xargs -r docker volume rm`);
    rmSync(root, { recursive: true });
  });
  const twice = (...names: (keyof typeof scripts)[]) =>
    names.map((name) => shell(scripts[name] + scripts[name]));
  const registry = `${id}-registry`;
  const scripts = inPlaceScripts("test", id, [registry], root);
  const fillRegistry = () =>
    shell(`${createCopyVolume("test", id)} ${registry}; mkdir -p ${file(registry)}/layers`);
  const disk = `${id}-disk`;
  const ledger = `${id}-ledger`;
  const other = `${id}-other`;
  const file = (volume: string) => `"$(${volumeDirectory(volume)})/.block"`;
  const { bootstrapMarkers, signals } = storedPaths("test", root);
  shell(`mkdir -p ${root}/${disk} ${bootstrapMarkers}; touch ${bootstrapMarkers}/orderers.json
    ${createCopyVolume("test", id)} -o type=none -o o=bind -o device=${root}/${disk} ${disk}
    ${createCopyVolume("test", id)} ${ledger}
    ${createCopyVolume("test", "another")} ${other}
    echo 1 >${file(disk)}; echo 2 >${file(ledger)}; echo 3 >${file(other)}`);
  expect(shell(scripts.list)).toBe("");

  fillRegistry();
  shell(`mkdir ${signals}; touch ${signals}/monitoring.backup ${signals}/monitoring.export.Ann`);
  twice("setAside", "discard");
  expect(shell(`ls ${signals}`)).toBe("monitoring.export.Ann");
  expect(shell(list).split("\n")).toEqual([
    `${disk}-before-restore`,
    `${ledger}-before-restore`,
    other,
    `${registry}-before-restore`,
  ]);
  expect(shell(scripts.list)).toContain(ledger);
  shell(`test ! -e ${bootstrapMarkers}; ${createCopyVolume("test", id)} ${ledger}`);

  fillRegistry();
  twice("moveBack", "remove");
  expect(shell(`cat ${root}/${disk}/.block ${file(ledger)} ${file(other)}; ls ${bootstrapMarkers}`)).toBe(
    "1\n2\n3\norderers.json",
  );
  expect(shell(list).split("\n")).toEqual([disk, ledger, other, registry]);
  expect(shell(`find ${root} -name '*-before-restore'`)).toBe("");
});
