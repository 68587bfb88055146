import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { buildBootstrapMarker } from "../../actions/records/bootstrap-marker.js";
import type { GateQuorum } from "../../actions/specs.js";
import { storedPaths } from "../../runtime/stored-names.js";
import { removeMarkersScript } from "./volumes.js";

test("deleting a volume removes only the markers that expect its data on this server", () => {
  const root = mkdtempSync(join(tmpdir(), "volumes-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const { bootstrapMarkers, volumeMarkers } = storedPaths("prod", root);
  for (const folder of [bootstrapMarkers, volumeMarkers]) mkdirSync(folder, { recursive: true });
  const members = { left: ["s2", "prod-old"], moved: ["s3", "prod-old"], other: ["s2", "prod-old-2"] };
  for (const [name, [server, volume = ""]] of Object.entries(members)) {
    const quorum = {
      members: [{ name, server: { name: server }, volumes: [volume] }],
    } as unknown as GateQuorum;
    const marker = buildBootstrapMarker(quorum, [], new Date());
    writeFileSync(join(bootstrapMarkers, `${name}.json`), JSON.stringify(marker));
    writeFileSync(join(volumeMarkers, volume), "3f9a\n");
  }
  const deleted = { server: "s2", name: "prod-old", network: "3f9a", role: "peer" };
  execFileSync("sh", ["-s"], { input: removeMarkersScript("prod", [deleted], root) });
  expect([readdirSync(bootstrapMarkers), readdirSync(volumeMarkers)]).toEqual([
    ["moved.json", "other.json"],
    ["prod-old-2"],
  ]);
});
