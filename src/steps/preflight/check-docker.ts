import { quote } from "../../runtime/ssh/index.js";
import { compareVersions } from "../../topology/engine-range.js";
import type { PreflightSpec } from "../specs.js";
import type { ConnectionFacts, Facts } from "./facts.js";
import { fail, type PreflightRow, pass, passIf, warn } from "./report.js";

/** Checks the user's privileges, SSH forwarding, and that a supported Docker Engine is reachable or installable. */
export function checkDocker(spec: PreflightSpec, facts: Facts, connection: ConnectionFacts): PreflightRow[] {
  return [
    ...checkPrivileges(facts),
    checkTcpForwarding(connection),
    checkEngine(spec, facts),
    ...checkSocketForwarding(facts),
    ...checkApi(facts, connection),
  ];
}

/** Checks the privileges of a user other than root. */
function checkPrivileges({ user, root, groups }: Facts): PreflightRow[] {
  if (user === "root") return [pass("login", "root", "root, or sudo and the docker group")];
  // A root shell or Docker access grants full control, so limiting sudo to certain commands adds no security.
  // A directory service user name contains a domain, whose `\` or `@` must be escaped in sudoers(5).
  const sudoers = `${user.replaceAll(/[\\@]/g, "\\$&")} ALL=(root) NOPASSWD: ALL`;
  return [
    root
      ? pass("sudo", `allowed for ${user}`, "sudo -n sh -s")
      : fail(
          "sudo",
          `denied for ${user}`,
          "sudo -n sh -s",
          `run as root on the server: echo '${sudoers}' >/etc/sudoers.d/consortium && chmod 0440 /etc/sudoers.d/consortium`,
        ),
    groups.includes("docker")
      ? pass("docker group", `${user} is a member`, "member (equivalent to root)")
      : fail(
          "docker group",
          `${user} is not a member`,
          "member (equivalent to root)",
          `run as root on the server: groupadd -f docker && usermod -aG docker ${quote(user)}; then close open SSH sessions`,
        ),
  ];
}

function checkTcpForwarding({ tcpForwarding }: ConnectionFacts): PreflightRow {
  const remedy = "set AllowTcpForwarding yes in the server's sshd_config and reload sshd";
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

function checkEngine({ engine: { minimum, reason } }: PreflightSpec, facts: Facts): PreflightRow {
  const desired = `Docker ${minimum} or later (${reason})`;
  const version = facts.running ?? facts.engine ?? facts.candidate;
  if (version === undefined)
    return fail(
      "engine",
      "no Docker Engine, and apt has no docker.io package",
      desired,
      "run apt-get update on the server, or install Docker Engine manually",
    );
  if (version === "unlisted")
    return warn(
      "engine",
      "no Docker Engine, and apt has no package lists yet",
      desired,
      "run apt-get update on the server to check whether Docker Engine can be installed",
    );
  const state =
    facts.running !== undefined
      ? "running"
      : facts.engine !== undefined
        ? "stopped, will be started"
        : "will be installed from apt";
  const found = `${version}, ${state}`;
  const remedy = `upgrade Docker Engine to ${minimum} or later`;
  return passIf(compareVersions(version, minimum) >= 0, "engine", found, desired, remedy);
}

/** Checks that the SSH user can reach the Docker API. Skipped if Docker is not running. */
function checkApi({ running, user, groups }: Facts, { dockerApi }: ConnectionFacts): PreflightRow[] {
  if (running === undefined) return [];
  const desired = "responds through SSH";
  const remedy =
    user === "root" || groups.includes("docker")
      ? "check /var/run/docker.sock and AllowStreamLocalForwarding; new group memberships take effect at the next login"
      : "add the user to the docker group (see the docker group check)";
  return [passIf(dockerApi === undefined, "docker API", dockerApi ?? "responds", desired, remedy)];
}
