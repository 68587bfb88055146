import { constants, existsSync } from "node:fs";
import { access } from "node:fs/promises";
import { cache, root } from "../../../src/runtime/checkout.js";
import { run, tryRun } from "../../../src/runtime/process.js";
import { type OsRelease, readOsRelease } from "../../tools/os-release.js";

/** Something that a step does, and that has prerequisites. */
export type Purpose = "archives" | "go" | "engine" | "debootstrap" | "java" | "conda" | "cluster" | "tests";

/** All commands and files that can be installed with apt, with the purposes that need them. */
const commands: readonly (readonly [command: string, name: string, ...purposes: Purpose[]])[] = [
  ["tar", "tar", "archives"],
  ["go", "golang-go", "go"],
  ["ssh", "openssh-client", "engine"],
  ["docker", "docker.io", "engine"],
  ["dockerd", "docker.io", "engine"],
  ["ip", "iproute2", "cluster", "tests"],
  ["iptables", "iptables", "cluster"],
  ["openssl", "openssl", "cluster", "tests"],
  ["curl", "curl", "tests"],
  ["busybox", "busybox-static", "tests"],
  ["debootstrap", "debootstrap", "debootstrap"],
  ["fakeroot", "fakeroot", "debootstrap"],
  ["/usr/share/keyrings/debian-archive-keyring.gpg", "debian-archive-keyring", "debootstrap"],
  ["mvn", "maven", "java"],
  ["jlink", "default-jdk-headless", "java"],
];

/** The facts about this machine that prerequisites depend on. */
export interface Machine {
  readonly platform: NodeJS.Platform;
  /** Used only to name and install missing packages. */
  readonly release: OsRelease;
  readonly user: "root" | "other";
  /** The installed commands. Go counts from 1.21, which can fetch the toolchain that a module requires. */
  readonly commands: ReadonlySet<string>;
  /** `isolated` if this machine cannot reach the engine's containers, as with Docker Desktop and rootless Docker. */
  readonly engine: "usable" | "denied" | "isolated" | "absent";
  readonly cacheWritable: boolean;
}

const devContainer = "Open the checkout in its dev container (.devcontainer/)";

/** Returns the packages to install, and the problems that the set-up cannot solve, each with its remedy. */
export function missingPrerequisites(
  purposes: readonly Purpose[],
  machine: Machine,
): { readonly packages: readonly string[]; readonly problems: readonly string[] } {
  const { release, user, engine } = machine;
  const needs = (...some: Purpose[]) => some.some((purpose) => purposes.includes(purpose));
  const id = release.get("ID");
  const version = Number(release.get("VERSION_ID") ?? 99);
  const hasApt = id === "debian" || id === "ubuntu";
  if (machine.platform !== "linux" && needs("engine"))
    return { packages: [], problems: [`the lab needs Linux. ${devContainer}`] };
  const missing = commands.filter(
    ([command, , ...by]) =>
      needs(...by) && !machine.commands.has(command) && (command !== "dockerd" || engine === "absent"),
  );
  const lacks = (command: string) => missing.some(([name]) => name === command);
  const aptHasGo = hasApt && version >= (id === "debian" ? 13 : 24);
  const packages = [
    ...new Set(
      missing
        .filter(([command]) => command !== "go" || aptHasGo)
        .map(([command, name]) =>
          // Since Debian 13, docker.io lacks the client.
          command === "docker" && id === "debian" && version >= 13 ? "docker-cli" : name,
        ),
    ),
  ];
  const install = `sudo apt-get update && sudo apt-get install -y --no-install-recommends ${packages.join(" ")}`;
  const unprivileged = user !== "root";
  const joinGroup = 'sudo usermod -aG docker "$USER", and log in again';
  const problems: readonly (readonly [applies: boolean, text: string])[] = [
    [
      lacks("go") && !aptHasGo,
      "Go 1.21 or later is missing. Install it in /usr/local/go: https://go.dev/doc/install",
    ],
    [
      packages.length > 0 && !hasApt,
      `install the equivalents of these Debian packages: ${packages.join(", ")}`,
    ],
    [packages.length > 0 && hasApt && unprivileged, `packages are missing. Run: ${install}`],
    [needs("engine") && engine === "denied", `you have no access to Docker. Run: ${joinGroup}`],
    [
      needs("engine") && engine === "absent" && unprivileged,
      `no Docker engine responds. Run: sudo service docker start && ${joinGroup}`,
    ],
    [
      needs("engine") && engine === "isolated",
      `Docker Desktop and rootless Docker hide the lab's addresses from this machine. ${devContainer}`,
    ],
    [
      needs("conda") && !machine.commands.has("micromamba"),
      "micromamba is missing. Install it: https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html",
    ],
    [
      needs("cluster") && unprivileged,
      `the Kubernetes lab needs root. Run the command as root. Or: ${devContainer}`,
    ],
    [!machine.cacheWritable, `you cannot write to the checkout. Run: sudo chown -R "$USER" ${root}`],
  ];
  return { packages, problems: problems.filter(([applies]) => applies).map(([, text]) => text) };
}

/**
 * Checks all prerequisites, and installs missing packages when run as root.
 * @returns the installed packages
 * @throws Error with every problem and its remedy, before anything is installed
 */
export async function ensurePrerequisites(purposes: readonly Purpose[]): Promise<readonly string[]> {
  const machine = await inspectMachine();
  const { packages, problems } = missingPrerequisites(purposes, machine);
  if (problems.length > 0) throw new Error(["prerequisites are missing:", ...problems].join("\n- "));
  const options = { env: { DEBIAN_FRONTEND: "noninteractive" }, timeoutSeconds: 900 };
  if (packages.length > 0) {
    await run(["apt-get", "update"], options);
    await run(["apt-get", "install", "-y", "--no-install-recommends", ...packages], options);
  }
  return packages;
}

async function inspectMachine(): Promise<Machine> {
  const names = [...commands.map(([name]) => name), "micromamba"];
  const [installed, info, cacheWritable, release] = await Promise.all([
    Promise.all(names.map(isInstalled)),
    tryRun(
      [
        "docker",
        "info",
        "--format",
        "{{.ServerVersion}} {{.OperatingSystem}} {{.SecurityOptions}} {{.ServerErrors}}",
      ],
      {
        timeoutSeconds: 20,
      },
    ),
    access(existsSync(cache) ? cache : root, constants.W_OK).then(
      () => true,
      () => false,
    ),
    readOsRelease(),
  ]);
  return {
    platform: process.platform,
    release,
    user: process.getuid?.() === 0 ? "root" : "other",
    commands: new Set(names.filter((_, index) => installed[index])),
    engine: engineState(`${info.stdout}${info.stderr}`),
    cacheWritable,
  };
}

/** Reads the output of `docker info`, whose exit status on errors differs between versions. */
function engineState(info: string): Machine["engine"] {
  if (/^\d/.test(info)) return /Docker Desktop|rootless/.test(info) ? "isolated" : "usable";
  return /permission denied/i.test(info) ? "denied" : "absent";
}

async function isInstalled(command: string): Promise<boolean> {
  if (command.startsWith("/")) return existsSync(command);
  if (command === "go") return Number(/go1\.(\d+)/.exec((await tryRun(["go", "version"])).stdout)?.[1]) >= 21;
  const found = await tryRun(["sh", "-c", 'command -v "$0"', command]);
  if (found.code !== 0) return false;
  // Require a statically linked busybox, because Debian's dynamically linked one does not run in an empty image.
  return command !== "busybox" || (await tryRun(["ldd", found.stdout.trim()])).code !== 0;
}
