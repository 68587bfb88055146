import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mixedServer } from "../../../test/support/topology/firewall.js";
import { policies } from "./policy.js";
import { ufwOf } from "./ufw.js";

const restricted = {
  ...mixedServer,
  services: [{ port: 7050, service: "orderer", from: [{ name: "clients", network: "10.8.0.0/16" }] }],
};

test.runIf(existsSync("/usr/sbin/ufw") && process.getuid?.() === 0).each(policies)(
  "with policy %s, ufw opens a port to any address, restricts it, and opens it again",
  (policy) => {
    const folder = mkdtempSync(join(tmpdir(), "ufw-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    cpSync("/etc/ufw", join(folder, "ufw"), { recursive: true });
    cpSync("/etc/default", join(folder, "default"), { recursive: true });
    /** Runs a script in its own namespaces on the copied files, and returns the iptables rules of port 7050. */
    const apply = (script: string) => {
      const mounts = `set -e; for name in ufw default; do mount --bind ${folder}/$name /etc/$name; done`;
      execFileSync("unshare", ["--mount", "--net", "sh", "-c", `${mounts}\n${script}`], { stdio: "pipe" });
      return readFileSync(join(folder, "ufw/user.rules"), "utf8").match(/(?<=--dport 7050 ).*/g);
    };
    const clients = "-s 10.8.0.0/16 -j ACCEPT";
    expect(apply(ufwOf(mixedServer, policy))).toEqual(["-j ACCEPT"]);
    expect(apply(ufwOf(restricted, policy))).toEqual([clients, "-j DROP"]);
    expect(apply(ufwOf(mixedServer, policy))).toEqual([clients, "-j ACCEPT"]);
  },
);
