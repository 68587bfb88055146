import { BlockList, isIP } from "node:net";
import { compareVersions } from "../../protocols/formats/version.js";
import { quote } from "../../runtime/ssh/index.js";
import { oldestUnpatchedEngine } from "../../topology/plan/engine-range.js";
import { snapRefusal } from "../server/engine.js";
import type { PreflightSpec } from "../specs.js";
import type { ConnectionFacts, Facts } from "./facts.js";
import { fail, type PreflightRow, pass, passIf, warn } from "./report.js";

/** Checks the user's privileges, SSH forwarding, and that a supported Docker Engine is reachable or installable. */
export function checkDocker(spec: PreflightSpec, facts: Facts, connection: ConnectionFacts): PreflightRow[] {
  return [
    checkLoginShell(facts, connection),
    ...checkPrivileges(facts, connection),
    checkTcpForwarding(facts, connection),
    checkEngine(spec, facts, connection),
    ...checkKernelModule(facts),
    ...checkSocketForwarding(facts),
    ...checkApi(facts, connection),
    ...checkProxy(spec, facts),
  ];
}

/** The Docker provider reads the API's responses from a command's standard output, so nothing else may write to it. */
function checkLoginShell({ user }: Facts, { preamble }: ConnectionFacts): PreflightRow {
  const found = preamble === undefined ? "prints nothing" : `prints ${JSON.stringify(preamble.slice(0, 40))}`;
  const remedy = `this text corrupts Docker's connection over SSH: print it only in interactive shells, or to stderr (see ~${user}/.bashrc, .cshrc, config.fish and .ssh/rc)`;
  return passIf(preamble === undefined, "login shell", found, "no output before a command", remedy);
}

/** Checks the privileges of a user other than root. */
function checkPrivileges(facts: Facts, connection: ConnectionFacts): PreflightRow[] {
  if (facts.user === "root") return [pass("login", "root", "root, or sudo")];
  return [checkSudo(facts), ...checkGroup(facts, connection)];
}

function checkSudo({ user, root, sudoError = "" }: Facts): PreflightRow {
  const desired = "sudo -n sh -s";
  if (root) return pass("sudo", `allowed for ${user}`, desired);
  // A directory service user name contains a domain, whose `\` or `@` must be escaped in sudoers(5).
  const name = user.replaceAll(/[\\@]/g, "\\$&");
  const write = (line: string, file: string) =>
    `run as root on the server: echo '${line}' >/etc/sudoers.d/${file} && chmod 0440 /etc/sudoers.d/${file}`;
  // A root shell or Docker access grants full control, so limiting sudo to certain commands adds no security.
  const allow = write(`${name} ALL=(root) NOPASSWD: ALL`, "consortium");
  if (/must have a tty/.test(sudoError))
    return fail(
      "sudo",
      "requires a terminal (requiretty)",
      desired,
      write(`Defaults:${name} !requiretty`, "consortium-tty"),
    );
  if (/not found/.test(sudoError))
    return fail("sudo", "not installed", desired, `install sudo, then ${allow}`);
  return fail("sudo", `denied for ${user}${sudoError && ` (${sudoError})`}`, desired, allow);
}

/** Without sudo, the `sudo` check fails, and its remedy also solves this one. */
function checkGroup(facts: Facts, { dockerApi }: ConnectionFacts): PreflightRow[] {
  const { user, root, groups, socketGroup = "docker" } = facts;
  const desired = "access to Docker's socket (equivalent to root)";
  if (dockerApi === undefined && facts.running !== undefined)
    return [pass("docker group", `${user} has access`, desired)];
  if (socketGroup !== "docker" && facts.running !== undefined && !groups.includes(socketGroup))
    return [
      fail(
        "docker group",
        `the socket belongs to the group ${socketGroup}`,
        desired,
        `run as root on the server: groupadd -f docker && gpasswd -a ${quote(user)} docker; then restart Docker`,
      ),
    ];
  if (groups.includes("docker")) return [pass("docker group", `${user} is a member`, desired)];
  return root ? [pass("docker group", `${user} will be added`, desired)] : [];
}

function checkTcpForwarding({ sshd, user }: Facts, { tcpForwarding }: ConnectionFacts): PreflightRow {
  const remedy =
    sshd.disableforwarding === "yes"
      ? "set DisableForwarding no in the server's sshd_config and reload sshd"
      : sshd.permitopen !== undefined && sshd.permitopen !== "any"
        ? "set PermitOpen any in the server's sshd_config and reload sshd"
        : ["yes", "all", "local"].includes(sshd.allowtcpforwarding ?? "")
          ? `sshd allows it, so remove restrict, no-port-forwarding or permitopen from the key in ~${user}/.ssh/authorized_keys`
          : "set AllowTcpForwarding yes in the server's sshd_config and reload sshd";
  return passIf(
    tcpForwarding === undefined,
    "ssh TCP forwarding",
    tcpForwarding ?? "allowed",
    "allowed",
    remedy,
  );
}

/** Checks sshd's configuration, because a denied Unix socket forwarding looks like a socket without a listener. */
function checkSocketForwarding({ sshd }: Facts): PreflightRow[] {
  const option = sshd.allowstreamlocalforwarding;
  if (option === undefined) return [];
  const remedy = "set AllowStreamLocalForwarding yes in the server's sshd_config and reload sshd";
  return [passIf(["yes", "local"].includes(option), "ssh socket forwarding", option, "yes or local", remedy)];
}

function checkEngine(spec: PreflightSpec, facts: Facts, connection: ConnectionFacts): PreflightRow {
  const { minimum, reason } = spec.engine;
  const desired = `Docker ${minimum} or later (${reason})`;
  const hasVersion = (version: string, state: string, remedy: string) => {
    const found = `${version}, ${state}`;
    if (compareVersions(version, minimum) < 0) return fail("engine", found, desired, remedy);
    if (compareVersions(version, oldestUnpatchedEngine) >= 0) return pass("engine", found, desired);
    return warn(
      "engine",
      found,
      `Docker ${oldestUnpatchedEngine} or later`,
      "upgrade Docker Engine, unless your distribution has added the system call clone3 to its seccomp profile. Without that, current images cannot create threads",
    );
  };
  const upgrade = `upgrade Docker Engine to ${minimum} or later`;
  const elsewhere =
    "add Docker's package repository to the server, or set docker.archive to Docker's static binaries";
  switch (facts.engineState) {
    case "running":
      return hasVersion(facts.running ?? "", "running", upgrade);
    case "stopped":
      if (facts.root && facts.behaviour?.socket === "none")
        return fail(
          "engine",
          "running, but not on /var/run/docker.sock",
          desired,
          "add unix:///var/run/docker.sock to hosts in /etc/docker/daemon.json or dockerd's options, and restart Docker. If it is there, let the authorization plugin admit root's requests",
        );
      return facts.engine === undefined
        ? warn("engine", "stopped, will be started", desired, "start Docker Engine to check its version")
        : hasVersion(facts.engine, "stopped, will be started", upgrade);
    case "podman":
      return fail("engine", "the docker command runs Podman", desired, "remove the package podman-docker");
    case "snap":
      return fail("engine", snapRefusal.found, desired, snapRefusal.remedy);
    case "no-client":
      return fail(
        "engine",
        "installed, but root has no docker command",
        desired,
        "install the client (on Debian 13: apt-get install docker-cli). If it is outside sudo's PATH, link it to /usr/bin/docker",
      );
    case "none":
      break;
  }
  if (spec.archive !== undefined) {
    if (connection.archiveError !== undefined)
      return fail("engine", `none, and ${connection.archiveError}`, desired, "correct docker.archive");
    const missing = ["systemd", "iptables"].filter((one) => facts.missing.includes(one)).join(" and ");
    return missing === ""
      ? pass("engine", `will be installed from ${spec.archive}`, desired)
      : fail(
          "engine",
          `none, and docker.archive needs ${missing}`,
          desired,
          `install ${missing} on the server`,
        );
  }
  const { manager, name, version, listed } = facts.enginePackage ?? {};
  if (manager === undefined)
    return fail(
      "engine",
      "none, and the server has neither apt nor dnf",
      desired,
      "install Docker Engine, or set docker.archive to Docker's static binaries",
    );
  if (version !== undefined)
    return hasVersion(version, `${name} will be installed with ${manager}`, elsewhere);
  const refresh = manager === "apt" ? "apt-get update" : "dnf makecache";
  return listed
    ? fail(
        "engine",
        `none, and ${manager} has no Docker Engine package`,
        desired,
        `run ${refresh}, ${elsewhere}`,
      )
    : warn(
        "engine",
        `none, and ${manager} has no package lists yet`,
        desired,
        `run ${refresh} on the server to check whether Docker Engine can be installed`,
      );
}

function checkKernelModule({ kernelWithoutAddrtype: release }: Facts): PreflightRow[] {
  if (release === undefined) return [];
  const remedy = `install the running kernel's netfilter modules. On RHEL 10 and its rebuilds, run as root: dnf install kernel-modules-extra-${release}`;
  return [fail("kernel module", "xt_addrtype is missing", "installed, because dockerd needs it", remedy)];
}

/** Checks that the SSH user can reach the Docker API. Skipped if another check explains why it cannot. */
function checkApi(facts: Facts, { dockerApi, tcpForwarding }: ConnectionFacts): PreflightRow[] {
  const { running, user, groups, socketGroup = "docker" } = facts;
  const explained = tcpForwarding !== undefined || (user !== "root" && !groups.includes(socketGroup));
  if (running === undefined || (dockerApi !== undefined && explained)) return [];
  const remedy =
    "check /var/run/docker.sock and AllowStreamLocalForwarding; rootless Docker is not supported";
  return [
    passIf(dockerApi === undefined, "docker API", dockerApi ?? "responds", "responds through SSH", remedy),
  ];
}

/** Checks that the engine does not send its pulls from the stack's registry to an HTTP proxy. */
function checkProxy({ registry, stack }: PreflightSpec, { proxy, containers }: Facts): PreflightRow[] {
  if (registry === undefined || proxy === undefined) return [];
  const { address, port } = registry;
  const desired = `${address} in the engine's NO_PROXY`;
  if (bypassesProxy(proxy.noProxy, address, port)) return [pass("docker proxy", "bypassed", desired)];
  const remedy = `add ${address} to no-proxy in /etc/docker/daemon.json, or to NO_PROXY of docker.service, and restart Docker`;
  // A server that already runs the stack may have pulled its images through the proxy.
  const row = containers.some((one) => one.stack === stack) ? warn : fail;
  return [row("docker proxy", `pulls from the stack's registry go through ${proxy.url}`, desired, remedy)];
}

/** Evaluates `NO_PROXY` as Go's net/http/httpproxy does: `*`, CIDR ranges, addresses and domains, with optional ports. */
function bypassesProxy(noProxy: string, host: string, port: number): boolean {
  const family = isIP(host) === 6 ? "ipv6" : "ipv4";
  if (host === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."))) return true;
  return noProxy.split(",").some((written) => {
    const entry = written.trim().toLowerCase();
    if (entry === "*") return true;
    const [, network = "", bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
    if (bits !== undefined) {
      if (isIP(host) === 0 || isIP(network) !== isIP(host) || Number(bits) > (family === "ipv6" ? 128 : 32))
        return false;
      const range = new BlockList();
      range.addSubnet(network, Number(bits), family);
      return range.check(host, family);
    }
    const [, bracketed, plain, only] = /^(?:\[(.+)\]|([^:]+)):(\d+)$/.exec(entry) ?? [];
    if (only !== undefined && Number(only) !== port) return false;
    const name = (bracketed ?? plain ?? entry).replace(/^\*\./, ".");
    const target = host.toLowerCase();
    return target === name || (isIP(host) === 0 && target.endsWith(name.startsWith(".") ? name : `.${name}`));
  });
}
