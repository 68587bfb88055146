// @module-tag full
/** The preflight and the logins on one host with a current OpenSSH and its default limits. The tests run in order. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { up as labUp } from "../../dev/lab/hosts.js";
import { currentLab, identityFile, labFolder } from "../../dev/lab/lab.js";
import { runPreflights } from "../../src/actions/preflight/run.js";
import type { PreflightSpec } from "../../src/actions/specs.js";
import { inScope } from "../../src/runtime/scope.js";
import { CommandPool } from "../../src/runtime/ssh/command-pool.js";
import { dial, quote, type SshTarget } from "../../src/runtime/ssh/index.js";
import { spec } from "../support/actions/preflight.js";
import { newKey } from "../support/runtime/ssh-server.js";
import { onHost } from "./support/hosts.js";

const wrongKey = join(labFolder, "wrong-key");
let ssh: SshTarget;

beforeAll(async () => {
  const { s1 } = await labUp(currentLab(), {
    names: ["s1"],
    disk: undefined,
    promise: undefined,
    settings: { s1: { sshd: "current" } },
    logProgress: console.log,
  });
  ssh = {
    host: s1?.address ?? "",
    port: 22,
    user: "root",
    hostKey: s1?.hostKey ?? "",
    keyFile: identityFile,
  };
  await writeFile(wrongKey, newKey().private, { mode: 0o600 });
  expect(await onHost("s1", "sshd -V 2>&1")).toContain("OpenSSH_10.5");
});

/** Runs the preflight of each server as one command does, and returns the rows that do not concern the hardware. */
async function check(
  ...servers: readonly (Partial<PreflightSpec["server"]> & Pick<PreflightSpec, "verifiedBy">)[]
) {
  const specs = servers.map(({ verifiedBy = [], ...server }) => ({
    ...spec,
    server: { name: "s1", address: ssh.host, ssh, ...server },
    dials: [],
    verifiedBy,
  }));
  const pool = new CommandPool();
  const scope = { signal: new AbortController().signal, ssh: pool, log() {} };
  const reports = await inScope(scope, async () => {
    const all = [];
    for (const one of specs) all.push(...(await runPreflights([one])));
    return all;
  }).finally(() => pool.close());
  return reports
    .flatMap(({ rows }) => rows)
    .filter((row) => !/^(architecture|cpus|memory|disk|limit)/.test(row.check));
}

const failed = async (...args: Parameters<typeof check>) =>
  (await check(...args)).filter(({ verdict }) => verdict !== "pass");

/** Replaces the added lines of sshd_config, and waits until sshd has them. */
async function configure(lines: string): Promise<void> {
  await onHost(
    "s1",
    `echo ${quote(lines)} >/etc/ssh/sshd_config.d/test.conf
starts() { grep -c 'Server listening on 0.0.0.0' /var/log/sshd-auth.log; }
before=$(starts); kill -HUP $(cat /run/sshd.pid)
until [ $(starts) != $before ]; do sleep 0.1; done`,
  );
}

test.each(["root", "deploy"])("%s passes every check, and sshd's settings are read", async (user) => {
  const rows = await check({ ssh: { ...ssh, user } });
  expect(rows.filter(({ verdict }) => verdict !== "pass")).toEqual([]);
  expect(rows).toContainEqual(expect.objectContaining({ check: "ssh socket forwarding", found: "yes" }));
});

test.each([
  { setting: "AllowStreamLocalForwarding no", remedy: "AllowStreamLocalForwarding yes" },
  { setting: "AllowTcpForwarding no", remedy: "AllowTcpForwarding yes" },
  { setting: "DisableForwarding yes", remedy: "DisableForwarding no" },
  { setting: "PermitOpen db:5432", remedy: "PermitOpen any" },
])("$setting fails, and passes after the remedy", async ({ setting, remedy }) => {
  await configure(setting);
  expect((await failed({}))[0]?.remedy).toContain(`set ${remedy} in`);
  await configure(remedy);
  expect(await failed({})).toEqual([]);
});

test("a shell that prints a greeting fails", async () => {
  await configure('ForceCommand echo Welcome; eval "$SSH_ORIGINAL_COMMAND"');
  const rows = await failed({});
  await configure("");
  expect(rows).toMatchObject([{ check: "login shell" }]);
});

test("a secondary address is not the source of connections, until the route says so", async () => {
  const address = ssh.host.replace(/\d+$/, "250");
  const other = ssh.host.replace(/\d+$/, "251");
  const server = { address, verifiedBy: [other] };
  await onHost("s1", `ip address add ${address}/24 dev eth0`);
  expect(await failed(server)).toMatchObject([
    { check: "source address", verdict: "fail", found: `connections to ${other} come from ${ssh.host}` },
  ]);
  expect(await failed({ ...server, address: ssh.host })).toEqual([]);
  await onHost("s1", `ip route add ${other} dev eth0 src ${address}`);
  expect(await failed(server)).toEqual([]);
});

test("a wrong key for the jump host of 13 servers does not block the right one", async () => {
  const behind = (keyFile: string) => ({ ssh: { ...ssh, jump: { ...ssh, keyFile } } });
  const rows = await failed(...Array.from({ length: 13 }, () => behind(wrongKey)));
  expect(rows.map(({ found }) => found)).toEqual(Array(13).fill("rejects the SSH keys"));
  expect(await failed(behind(identityFile))).toEqual([]);
});

test("an address that sshd has blocked is told why", async () => {
  await Promise.allSettled(Array.from({ length: 6 }, () => dial({ ...ssh, keyFile: wrongKey })));
  await expect.poll(() => onHost("s1", "cat /var/log/sshd-auth.log")).toContain("activating ipv4 penalty");
  expect(await failed({})).toMatchObject([{ remedy: expect.stringContaining("PerSourcePenalties") }]);
});
