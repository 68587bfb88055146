/** The Debian base of the lab host image: pulled, or without downloads created by debootstrap. */

import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { messageOf } from "../../src/runtime/ssh/errors.js";
import { pullImage } from "../tools/download.js";
import { readOsRelease } from "../tools/os-release.js";
import type { Source } from "../tools/source.js";
import { docker, tryDocker } from "./docker.js";
import { privilegeArguments } from "./privilege.js";

/** The release of both base images. */
export const debianSuite = "bookworm";

/** A private mirror may have its own CA, or be a snapshot. So apt in the image gets this machine's settings for both. */
const firstStage = `set -eu; PATH=$PATH:/usr/sbin:/sbin
debootstrap --foreign --force-check-gpg --variant=minbase "$@"
mkdir -p root/etc/apt/apt.conf.d
if command -v apt-config >/dev/null; then
  apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date > root/etc/apt/apt.conf.d/90lab-mirror
fi
if [ -f /etc/ssl/certs/ca-certificates.crt ]; then
  cp /etc/ssl/certs/ca-certificates.crt root/etc/apt/lab-ca.crt
  echo 'Acquire::https::CaInfo "/etc/apt/lab-ca.crt";' > root/etc/apt/apt.conf.d/90lab-ca
fi
tar -C root --numeric-owner -cf root.tar .`;

const secondStage = `set -eu; mkdir /target; tar -C /target -xf /root.tar
chroot /target /debootstrap/debootstrap --second-stage
rm -rf /target/var/cache/apt/archives/*.deb /target/var/lib/apt/lists/* /target/etc/hostname /target/etc/resolv.conf
tar -C /target --numeric-owner --one-file-system -cf /root.tar .`;

export const debianBases = {
  download: "library/debian:12.11-slim",
  build: `consortium-lab/debian:${debianSuite}-${sha256(firstStage + secondStage).slice(0, 8)}`,
} as const satisfies Record<Source, string>;

/** Prints apt's sources for {@link mirrorOf}. Needs no package lists. */
export const listSources = [
  "apt-get",
  "indextargets",
  "--no-release-info",
  "--format",
  "$(REPO_URI) $(RELEASE) $(COMPONENT)",
  "Created-By: Packages",
] as const;

/** Provides the base image, unless the engine has it. Needs Docker access but not root. */
export async function ensureDebianBase(source: Source, onLine: (line: string) => void): Promise<string> {
  const base = debianBases[source];
  if ((await tryDocker(["image", "inspect", base])).code !== 0)
    await (source === "download" ? pullImage(base, onLine) : bootstrap(base, onLine));
  return base;
}

/** The first stage only downloads and unpacks. The second one runs the packages' scripts as root, in a container. */
async function bootstrap(reference: string, onLine: (line: string) => void): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "consortium-debian-"));
  const builder = basename(folder).toLowerCase();
  const archive = join(folder, "root.tar");
  const options = { onLine, timeoutSeconds: 1200 };
  try {
    await run(["fakeroot", "sh", "-s", debianSuite, "root", ...(await machineMirror())], {
      ...options,
      cwd: folder,
      stdin: firstStage,
    }).catch((error: unknown) => {
      throw new Error(
        `${messageOf(error)}\ndebootstrap needs a Debian mirror. Check http_proxy. On Debian, it uses the mirror in apt's sources`,
      );
    });
    await docker(["import", archive, builder]);
    const privileges = privilegeArguments(await readFile("/proc/self/status", "utf8"));
    await docker(["create", `--name=${builder}`, ...privileges, builder, "sh", "-c", secondStage]);
    await docker(["cp", archive, `${builder}:/root.tar`]);
    await docker(["start", "--attach", builder], options);
    await docker(["cp", `${builder}:/root.tar`, archive]);
    await docker(["import", archive, reference]);
  } finally {
    await tryDocker(["rm", "--force", builder]);
    await tryDocker(["rmi", builder]);
    await rm(folder, { recursive: true, force: true });
  }
}

/** Returns debootstrap's last argument: the Debian mirror that this machine's apt uses, or none for its default. */
export async function machineMirror(): Promise<string[]> {
  const release = await readOsRelease();
  if (release.get("ID") !== "debian") return [];
  const mirror = mirrorOf((await tryRun(listSources)).stdout, release.get("VERSION_CODENAME") ?? "");
  return mirror === undefined ? [] : [mirror];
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
