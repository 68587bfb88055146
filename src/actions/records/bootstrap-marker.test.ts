import { spawnSync } from "node:child_process";
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import {
  type BootstrapMarker,
  buildBootstrapMarker,
  parseStoredState,
  readScript,
  rebuildTimes,
  writeScript,
} from "./bootstrap-marker.js";

let root: string;
let bootstrapped: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "stamp-"));
  bootstrapped = join(root, "var/lib/consortium/prod/bootstrapped");
  mkdirSync(bootstrapped, { recursive: true });
  // Docker stub: a volume exists if its directory exists.
  writeFileSync(
    join(root, "docker"),
    `#!/bin/sh\nfor name; do :; done\n[ -d ${root}/volumes/$name ] && echo ${root}/volumes/$name\n`,
  );
  chmodSync(join(root, "docker"), 0o755);
});
afterEach(() => {
  rmSync(root, { recursive: true });
});

function run(script: string): string {
  const { status, stdout, stderr } = spawnSync("/bin/sh", ["-s"], {
    input: script,
    encoding: "utf8",
    env: { PATH: `${root}:${process.env.PATH}` },
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout;
}

const stamp: BootstrapMarker = {
  network: "3f9a",
  since: "2026-01-02T03:04:05.000Z",
  members: {
    kafka1: { server: "k1", volumes: ["prod-kafka1-data"] },
    kafka2: { server: "k2", volumes: ["prod-kafka2-data"] },
    kafka3: { server: "k3", volumes: ["prod-kafka3-data"] },
  },
};

test("a server stores nothing before the quorum is bootstrapped", () => {
  expect(parseStoredState(run(readScript(quorum, [], root)))).toEqual({ volumes: {}, accepted: [] });
});

test("a bootstrap marker is read back unchanged, is readable only by root and leaves no temporary file", () => {
  run(writeScript(quorum, stamp, root));
  expect(parseStoredState(run(readScript(quorum, [], root))).stamp).toEqual(stamp);
  expect(readdirSync(bootstrapped)).toEqual(["kafka.json"]);
  expect(statSync(join(bootstrapped, "kafka.json")).mode & 0o777).toBe(0o600);
});

test("each volume is reported as absent, empty or holding data", () => {
  mkdirSync(join(root, "volumes/empty"), { recursive: true });
  mkdirSync(join(root, "volumes/full/version-2"), { recursive: true });
  expect(parseStoredState(run(readScript(quorum, ["none", "empty", "full"], root))).volumes).toEqual({
    none: "absent",
    empty: "empty",
    full: "data",
  });
});

test("an accepted data loss is reported, and cleared when the quorum is healthy again", () => {
  writeFileSync(join(bootstrapped, "kafka.accept-empty-kafka2"), "");
  expect(parseStoredState(run(readScript(quorum, [], root))).accepted).toEqual(["kafka2"]);
  run(writeScript(quorum, stamp, root));
  expect(parseStoredState(run(readScript(quorum, [], root))).accepted).toEqual([]);
});

test("another quorum's bootstrap marker is left unchanged", () => {
  writeFileSync(join(bootstrapped, "zookeeper.json"), "{}\n");
  run(writeScript(quorum, stamp, root));
  expect(readFileSync(join(bootstrapped, "zookeeper.json"), "utf8")).toBe("{}\n");
});

test("a bootstrap marker lists every member with its server and volumes", () => {
  expect(buildBootstrapMarker(quorum, [], new Date("2026-01-02T03:04:05Z"))).toEqual(stamp);
});

test("rewriting a bootstrap marker preserves the original bootstrap date", () => {
  const later = new Date("2026-05-05T00:00:00Z");
  expect(
    buildBootstrapMarker(quorum, [stamp, { ...stamp, since: "2026-03-03T00:00:00.000Z" }], later).since,
  ).toBe("2026-01-02T03:04:05.000Z");
});

test("the marker retains each member's most recent recovery time", () => {
  const first = buildBootstrapMarker(quorum, [stamp], new Date("2026-05-05T00:00:00Z"), ["kafka2"]);
  expect(rebuildTimes(stamp)).toBeUndefined();
  expect(rebuildTimes(first)).toEqual({ kafka2: "2026-05-05T00:00:00.000Z" });
  // The server that lost its disk has no marker; the other servers still have theirs.
  const second = buildBootstrapMarker(quorum, [stamp, first], new Date("2026-06-06T00:00:00Z"), ["kafka3"]);
  expect(rebuildTimes(second)).toEqual({
    kafka2: "2026-05-05T00:00:00.000Z",
    kafka3: "2026-06-06T00:00:00.000Z",
  });
  expect(rebuildTimes(buildBootstrapMarker(quorum, [second], new Date("2026-07-07T00:00:00Z")))).toEqual(
    rebuildTimes(second),
  );
});
