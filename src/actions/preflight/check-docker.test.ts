import { expect, test } from "vitest";
import { facts, link, spec } from "../../../test/support/actions/preflight.js";
import { checkDocker } from "./check-docker.js";
import type { Facts } from "./facts.js";

const rowOf = (name: string, ...args: Parameters<typeof checkDocker>) =>
  checkDocker(...args).find(({ check }) => check === name);

const { running: _, ...notRunning } = facts;

test.each<{ known: Partial<Facts>; archive?: string; archiveError?: string; row: string }>([
  { known: { engineState: "stopped", engine: "20.10.24" }, row: "pass 20.10.24, stopped, will be started" },
  { known: { engineState: "stopped", engine: "20.10.10" }, row: "pass 20.10.10, stopped, will be started" },
  { known: { engineState: "stopped", engine: "20.10.9" }, row: "warn 20.10.9, stopped, will be started" },
  { known: { engineState: "no-client" }, row: "fail installed, but root has no docker command" },
  {
    known: { engineState: "snap" },
    row: "fail Docker is a snap, which cannot run containers with no-new-privileges",
  },
  { known: { engineState: "podman" }, row: "fail the docker command runs Podman" },
  {
    known: { enginePackage: { manager: "apt", listed: true, name: "docker.io", version: "26.1.5+dfsg1-9" } },
    row: "pass 26.1.5+dfsg1-9, docker.io will be installed with apt",
  },
  {
    known: { enginePackage: { manager: "dnf", listed: true, name: "docker-engine", version: "18.09.0" } },
    row: "fail 18.09.0, docker-engine will be installed with dnf",
  },
  {
    known: { enginePackage: { manager: "apt", listed: false } },
    row: "warn none, and apt has no package lists yet",
  },
  {
    known: { enginePackage: { manager: "dnf", listed: true } },
    row: "fail none, and dnf has no Docker Engine package",
  },
  { known: {}, row: "fail none, and the server has neither apt nor dnf" },
  { known: {}, archive: "d.tgz", row: "pass will be installed from d.tgz" },
  { known: { missing: ["iptables"] }, archive: "d.tgz", row: "fail none, and docker.archive needs iptables" },
  {
    known: {},
    archive: "d.tgz",
    archiveError: "d.tgz cannot be read",
    row: "fail none, and d.tgz cannot be read",
  },
])("an engine that is not running is reported as $row", ({ known, archive, archiveError, row }) => {
  const found = { ...notRunning, engineState: "none", ...known } as const;
  const engine = rowOf("engine", { ...spec, ...(archive ? { archive } : {}) }, found, {
    ...link,
    archiveError,
  });
  expect(`${engine?.verdict} ${engine?.found}`).toBe(row);
});

test("a kernel without xt_addrtype fails, with the package for the running kernel", () => {
  const known = { ...facts, kernelWithoutAddrtype: "6.12.0-55.el10_0.x86_64" };
  expect(rowOf("kernel module", spec, known, link)).toMatchObject({
    verdict: "fail",
    remedy: expect.stringContaining("dnf install kernel-modules-extra-6.12.0-55.el10_0.x86_64"),
  });
});

const denied = "sudo: a password is required";

test.each([
  { user: "deploy", sudoError: denied, line: "deploy ALL=(root) NOPASSWD: ALL" },
  { user: "ann@corp.example", sudoError: denied, line: "ann\\@corp.example ALL=(root) NOPASSWD: ALL" },
  { user: "CORP\\ann", sudoError: denied, line: "CORP\\\\ann ALL=(root) NOPASSWD: ALL" },
  {
    user: "deploy",
    sudoError: "sudo: sorry, you must have a tty to run sudo",
    line: "Defaults:deploy !requiretty",
  },
])("after $sudoError, the remedy adds the sudoers line $line", ({ user, sudoError, line }) => {
  const sudo = rowOf("sudo", spec, { ...facts, user, groups: [], root: false, sudoError }, link);
  expect(sudo?.remedy).toContain(`run as root on the server: echo '${line}' >/etc/sudoers.d/consortium`);
});

test.each([
  { sshd: { allowtcpforwarding: "no" }, remedy: "set AllowTcpForwarding yes" },
  { sshd: { allowtcpforwarding: "yes", disableforwarding: "yes" }, remedy: "set DisableForwarding no" },
  { sshd: { allowtcpforwarding: "yes", permitopen: "db:5432" }, remedy: "set PermitOpen any" },
  { sshd: { allowtcpforwarding: "yes", permitopen: "any" }, remedy: "remove restrict, no-port-forwarding" },
])("the remedy for denied forwarding with $sshd is: $remedy", ({ sshd, remedy }) => {
  const row = rowOf("ssh TCP forwarding", spec, { ...facts, sshd }, { ...link, tcpForwarding: "prohibited" });
  expect(row?.remedy).toContain(remedy);
});

test.each([
  ["10.0.1.11", "", "fail"],
  ["10.0.1.11", "localhost,127.0.0.1", "fail"],
  ["10.0.1.11", "localhost, 10.0.1.11", "pass"],
  ["10.0.1.11", "10.0.1.11:5000", "pass"],
  ["10.0.1.11", "10.0.1.11:443", "fail"],
  ["10.0.1.11", "10.0.0.0/8", "pass"],
  ["10.0.1.11", "10.0.2.0/24,10.0.0.0/99,fd00::/8", "fail"],
  ["10.0.1.11", "10.0.*,1.11", "fail"],
  ["10.0.1.11", "*", "pass"],
  ["fd00::11", "[fd00::11]:5000", "pass"],
  ["fd00::11", "fd00::/8", "pass"],
  ["s1.corp.example", ".corp.example", "pass"],
  ["s1.corp.example", "CORP.example", "pass"],
  ["s1.corp.example", "orp.example", "fail"],
])("a registry at %s with NO_PROXY=%s: %s", (address, noProxy, verdict) => {
  const proxied = { ...facts, proxy: { url: "http://proxy:3128", noProxy } };
  expect(rowOf("docker proxy", { ...spec, registry: { address, port: 5000 } }, proxied, link)?.verdict).toBe(
    verdict,
  );
});
