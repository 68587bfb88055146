import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hostsScript } from "./hosts.js";

test("the hosts file is updated in place, and keeps removed members and the server's own entries", () => {
  const root = mkdtempSync(join(tmpdir(), "hosts-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const file = join(root, "var/lib/consortium/dev/hosts");
  // Docker leaves a directory if it mounts a missing file.
  for (const directory of [file, join(root, "etc")]) mkdirSync(directory, { recursive: true });
  writeFileSync(join(root, "etc/hosts"), "127.0.0.1 localhost\n");
  const write = (hosts: Record<string, string>) =>
    execFileSync("sh", { input: hostsScript("dev", hosts, root) });

  write({ a: "10.0.0.1", b: "10.0.0.2" });
  const { ino } = statSync(file);
  write({ a: "10.0.0.9" });
  expect(readFileSync(file, "utf8")).toBe(
    "10.0.0.9 a # consortium\n10.0.0.2 b # consortium\n127.0.0.1 localhost\n",
  );
  expect(statSync(file).ino).toBe(ino);
});
