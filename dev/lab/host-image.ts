import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { run, tryRun } from "../../src/runtime/process.js";
import { sha256 } from "../../src/topology/formats/sha256.js";
import { docker, tryDocker } from "./docker.js";
import { privilegeArguments } from "./privilege.js";

/** Packages of a lab host beyond debootstrap's minbase. */
const packages = [
  "ca-certificates",
  "curl",
  "docker.io",
  "iproute2",
  "iptables",
  "openssh-server",
  "procps",
  "sudo",
  "libfaketime",
];

/** Script that runs in the new root file system before it is imported as an image. */
const finalizeScript = `set -eu
rm -f /etc/ssh/ssh_host_* /etc/machine-id /etc/hostname /etc/resolv.conf
rm -rf /var/cache/apt/archives/*.deb /var/lib/apt/lists/* /var/log/*.log /var/log/apt
useradd --create-home --shell /bin/bash --groups docker deploy
printf 'deploy ALL=(ALL) NOPASSWD:ALL\\n' > /etc/sudoers.d/deploy
chmod 0440 /etc/sudoers.d/deploy
# A container may not raise limits, and the init script ends when it cannot.
sed -i 's/^\\([[:space:]]*\\)ulimit -.*/\\1:/' /etc/init.d/docker
`;

/** A Debian or Ubuntu release and its package mirror. */
interface Release {
  readonly codename: string;
  readonly mirror: string;
  readonly components: string;
}

/** Checks for Debian 13 or later, where docker.io lacks the `docker` command. Unreleased versions have no number. */
export function hasSeparateDockerCli(release: ReadonlyMap<string, string>): boolean {
  return release.get("ID") === "debian" && Number(release.get("VERSION_ID") ?? 99) >= 13;
}

/**
 * Builds the lab host image unless it exists, and tags it with the checksum of its inputs. A build takes about a
 * minute, and needs Docker access but not root. Returns the image reference and whether the image already existed.
 */
export async function ensureHostImage(
  onLine: (line: string) => void = () => undefined,
): Promise<{ readonly reference: string; readonly found: boolean }> {
  const release = await machineRelease();
  const fields = osRelease(await readFile("/etc/os-release", "utf8"));
  // Since the same release, minbase no longer has mkfs.ext4.
  const include = [...packages, ...(hasSeparateDockerCli(fields) ? ["docker-cli", "e2fsprogs"] : [])];
  const inputs = sha256(JSON.stringify([release, include, finalizeScript])).slice(0, 12);
  const reference = `consortium-lab/host:${inputs}`;
  if ((await tryDocker(["image", "inspect", reference])).code === 0) return { reference, found: true };
  const folder = await mkdtemp(join(tmpdir(), "consortium-host-"));
  const builder = basename(folder).toLowerCase();
  const archive = join(folder, "root.tar");
  try {
    // The first stage only downloads and unpacks. The second one runs the packages' scripts as root, in a container.
    const firstStage =
      'PATH=$PATH:/usr/sbin:/sbin; debootstrap "$@" && tar -C root --numeric-owner -cf root.tar .';
    const options = [
      "--variant=minbase",
      `--components=${release.components}`,
      `--include=${include.join(",")}`,
    ];
    await run(
      [
        "fakeroot",
        "sh",
        "-c",
        firstStage,
        "sh",
        "--foreign",
        ...options,
        release.codename,
        "root",
        release.mirror,
      ],
      { cwd: folder, onLine, timeoutSeconds: 1200 },
    );
    await docker(["import", archive, builder]);
    const privileges = privilegeArguments(await readFile("/proc/self/status", "utf8"));
    const secondStage = `set -eu; mkdir /target; tar -C /target -xf /root.tar
chroot /target /debootstrap/debootstrap --second-stage; chroot /target sh -c "$1"
tar -C /target --numeric-owner --one-file-system -cf /root.tar .`;
    await docker([
      "create",
      `--name=${builder}`,
      ...privileges,
      builder,
      "sh",
      "-c",
      secondStage,
      "sh",
      finalizeScript,
    ]);
    await docker(["cp", archive, `${builder}:/root.tar`]);
    await docker(["start", "--attach", builder], { onLine, timeoutSeconds: 1200 });
    await docker(["cp", `${builder}:/root.tar`, archive]);
    const changes = ['ENTRYPOINT ["/usr/local/sbin/lab-init"]', `LABEL consortium.inputs=${inputs}`];
    await docker(["import", ...changes.map((change) => `--change=${change}`), archive, reference]);
  } finally {
    await tryDocker(["rm", "--force", builder]);
    await tryDocker(["rmi", builder]);
    await rm(folder, { recursive: true, force: true });
  }
  return { reference, found: false };
}

/** Returns this machine's release and the mirror that apt uses for it. */
export async function machineRelease(): Promise<Release> {
  const text = await readFile("/etc/os-release", "utf8").catch(() => "");
  const fields = osRelease(text);
  const codename = fields.get("VERSION_CODENAME");
  const id = fields.get("ID");
  if (codename === undefined || (id !== "debian" && id !== "ubuntu")) {
    throw new Error("lab hosts are built with debootstrap: run the lab on Debian or Ubuntu");
  }
  const targets = await tryRun([
    "apt-get",
    "indextargets",
    "--format",
    "$(REPO_URI) $(RELEASE) $(COMPONENT)",
    "Created-By: Packages",
  ]);
  const mirror = mirrorOf(targets.stdout, codename);
  if (mirror === undefined) throw new Error(`apt has no package source for ${codename}. Run: apt-get update`);
  return {
    codename,
    mirror,
    components: id === "ubuntu" ? "main,universe" : "main",
  };
}

/** Parses an os-release file. */
export function osRelease(text: string): ReadonlyMap<string, string> {
  return new Map(
    text.split("\n").flatMap((line) => {
      const match = /^([A-Z_]+)="?([^"]*)"?$/.exec(line);
      return match?.[1] === undefined ? [] : [[match[1], match[2] ?? ""] as const];
    }),
  );
}

/** Finds the mirror of a release's main component in the output of `apt-get indextargets`. */
export function mirrorOf(targets: string, codename: string): string | undefined {
  for (const line of targets.split("\n")) {
    const [uri, release, component] = line.trim().split(" ");
    if (uri === undefined || release !== codename || component !== "main") continue;
    // Cloud images name a list of mirrors (apt-transport-mirror(1)), which debootstrap cannot read.
    const list = /^mirror\+file:(.*?)\/?$/.exec(uri)?.[1];
    const mirror = list === undefined ? uri : /^[^#\s]+/m.exec(readFileSync(list, "utf8"))?.[0];
    if (mirror !== undefined) return mirror.replace(/\/$/, "");
  }
  return undefined;
}
