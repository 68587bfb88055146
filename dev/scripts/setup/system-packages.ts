import { readFile } from "node:fs/promises";
import { run, tryRun } from "../../../src/runtime/process.js";
import { engineResponds } from "../../tools/engine.js";
import type { Group } from "./step.js";

/** A system command, the package that provides it, and the groups that need it. */
interface Requirement {
  readonly command: string;
  readonly package: string;
  readonly groups: readonly Group[];
}

/** All commands other than Node that the set-up, the lab and the tests run. */
const requirements: readonly Requirement[] = [
  { command: "ssh", package: "openssh-client", groups: ["engine", "images"] },
  { command: "ssh-keygen", package: "openssh-client", groups: ["engine", "images"] },
  { command: "ip", package: "iproute2", groups: ["engine"] },
  { command: "iptables", package: "iptables", groups: ["engine"] },
  { command: "dockerd", package: "docker.io", groups: ["engine"] },
  { command: "debootstrap", package: "debootstrap", groups: ["images"] },
  { command: "busybox", package: "busybox-static", groups: ["images"] },
  { command: "mvn", package: "maven", groups: ["images"] },
  { command: "jlink", package: "default-jdk-headless", groups: ["images"] },
  { command: "tar", package: "tar", groups: ["tools", "images"] },
  // The unit tests use openssl to parse the generated certificates.
  { command: "openssl", package: "openssl", groups: ["tools"] },
  { command: "go", package: "golang-go", groups: ["tools"] },
];

/** Returns the packages to install for the selected groups, without duplicates, in table order. */
export function missingPackages(
  desired: readonly Group[],
  isPresent: (command: string) => boolean,
): string[] {
  const needed = requirements.filter(
    (requirement) =>
      requirement.groups.some((group) => desired.includes(group)) && !isPresent(requirement.command),
  );
  return [...new Set(needed.map((requirement) => requirement.package))];
}

/** Installs missing packages when run as root on Debian or Ubuntu. Otherwise, throws an error with instructions. */
export async function ensurePackages(
  desired: readonly Group[],
  onLine: (line: string) => void,
): Promise<{ readonly outcome: "present" | "created"; readonly detail: string }> {
  const present = new Set<string>();
  for (const { command } of requirements) if (await isInstalled(command)) present.add(command);
  // Do not install a Go that is too old to fetch the required toolchain. The build step reports the remedy.
  if (!present.has("go") && !(await offersGo())) present.add("go");
  const missing = missingPackages(desired, (command) => present.has(command));
  if (missing.length === 0) return { outcome: "present", detail: "" };
  const install = `apt-get install -y --no-install-recommends ${missing.join(" ")}`;
  const release = await readFile("/etc/os-release", "utf8").catch(() => "");
  if (!/^ID(_LIKE)?=.*(debian|ubuntu)/m.test(release)) {
    throw new Error(
      `required packages are missing: ${missing.join(", ")}. These are the Debian names; install the equivalents with your package manager`,
    );
  }
  if (process.getuid?.() !== 0)
    throw new Error(`required packages are missing: ${missing.join(", ")}. Run: sudo ${install}`);
  const env = { DEBIAN_FRONTEND: "noninteractive" };
  await run(["apt-get", "update"], { env, onLine, timeoutSeconds: 300 });
  await run(["apt-get", "install", "-y", "--no-install-recommends", ...missing], {
    env,
    onLine,
    timeoutSeconds: 900,
  });
  return { outcome: "created", detail: missing.join(" ") };
}

async function isInstalled(command: string): Promise<boolean> {
  // If an engine responds, including a rootless or remote one, no local dockerd is needed.
  if (command === "dockerd" && (await engineResponds())) return true;
  const found = await tryRun(["sh", "-c", 'command -v "$0"', command]);
  if (found.code !== 0) return false;
  // Require a statically linked busybox, because Debian's dynamically linked one does not run in an empty image.
  return command !== "busybox" || (await tryRun(["ldd", found.stdout.trim()])).code !== 0;
}

/** Checks whether the distribution has Go 1.21 or later, which can switch to the toolchain that a module requires. */
async function offersGo(): Promise<boolean> {
  const policy = await tryRun(["apt-cache", "policy", "golang-go"]);
  const minor = Number(/Candidate: \d+:1\.(\d+)/.exec(policy.stdout)?.[1] ?? 0);
  return minor >= 21;
}
