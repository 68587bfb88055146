import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mixedServer } from "../../../test/support/topology/firewall.js";
import { firewalldOf } from "./firewalld.js";

const offline = "/usr/bin/firewall-offline-cmd";

test.skipIf(!existsSync(offline))("firewalld accepts the rules, and a second run adds none", () => {
  const folder = mkdtempSync(join(tmpdir(), "firewalld-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync("/etc/firewalld", join(folder, "etc"), { recursive: true });
  // The real program edits a copy of the configuration, so that this machine's firewall stays as it is.
  const program = (name: string, body: string) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  program("firewall-offline-cmd", `exec ${offline} --system-config ${folder}/etc "$@"`);
  program("firewall-cmd", "exit 252");
  const run = (input: string) =>
    execFileSync("sh", { input, encoding: "utf8", env: { PATH: `${folder}:/usr/bin:/bin` } });
  run(firewalldOf(mixedServer));
  expect(run(firewalldOf(mixedServer))).toBe("opened the ports of stack test in zone public\n");
  expect(run("firewall-offline-cmd --zone=public --list-rich-rules").trim().split("\n").sort()).toEqual([
    'rule family="ipv4" source address="10.0.0.2" port port="9092" protocol="tcp" accept',
    'rule family="ipv6" source address="2001:db8::3" port port="9092" protocol="tcp" accept',
    'rule port port="7050" protocol="tcp" accept',
  ]);
});
