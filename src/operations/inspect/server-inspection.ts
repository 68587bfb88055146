import { X509Certificate } from "node:crypto";
import { unisolatedNetworks } from "../../actions/server/isolation.js";
import type { ObservedContainer } from "../../runtime/docker/container-state.js";
import { inspectContainersCommand, toObservedContainer } from "../../runtime/docker/inspect.js";
import { readContainerFiles } from "../../runtime/docker/read-files.js";
import { scaled } from "../../runtime/limits.js";
import { logWarning } from "../../runtime/scope.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import { directoryFormat } from "../../runtime/volume-directory.js";
import type {
  ObservedCertificate,
  ObservedDisk,
  ObservedServer,
} from "../../topology/health/status/observed.js";
import { readOnlyFunction } from "../../topology/health/status/read-only.js";
import { networkTypes } from "../../topology/networks.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import type { PlannedService } from "../../topology/plan/model/service.js";

/** Optional inspection targets in addition to the containers. */
export type InspectionSubject = "disks" | "certificates" | "isolation";

/** Timeout per Docker call. */
const answerSeconds = scaled(20);

/** Shell function `space VOLUME PATH`, which prints the used space and inodes of the file system at that path, and whether it is read-only. */
export const spaceFunction = `${readOnlyFunction}
space() { df -Pk "$2" 2>/dev/null | tail -n +2 | while read -r _ size _ free used mount; do
  echo "disk $1 $size $free \${used%\\%} $mount"; ! read_only "$mount" || echo "read-only $mount"
  df -Pi "$2" 2>/dev/null | awk -v at="$mount" 'NR == 2 && $2 > 0 { print "inodes", $5 + 0, at }'
done; }`;

/** Shell code that prints the machine's memory usage in percent, also when run in a container. */
export const showMemory = `awk '/^MemTotal:/ { all = $2 } /^MemAvailable:/ { printf "memory %d\\n", 100 - 100 * $2 / all }' /proc/meminfo`;

/**
 * Returns a read-only POSIX script, for `sh -s` as root, that prints a server's state, one fact per line.
 * @param root path prefix of the stack's records: "" on a server, a temporary directory in tests.
 */
export function inspectionScript(
  stack: string,
  { dataRoot = "/var/lib/docker" }: Pick<PlannedServer, "dataRoot">,
  services: readonly PlannedService[],
  subjects: readonly InspectionSubject[],
  root = "",
): string {
  const docker = `timeout ${answerSeconds} docker`;
  const volumes = services.flatMap((service) => service.volumes.map(({ name }) => name));
  const disks = [
    spaceFunction,
    `at=${quote(dataRoot)}; until [ -e "$at" ]; do at=$(dirname "$at"); done`,
    'space - "$at"',
    ...volumes.map(
      (volume) =>
        `if [ -z "$down" ] && at=$(${docker} volume inspect --format ${directoryFormat} ${quote(volume)} 2>/dev/null); then space ${quote(volume)} "$at"; fi`,
    ),
  ];
  const certificates = services.flatMap((service) =>
    readContainerFiles(
      { container: service.container, docker },
      certificateFiles([service]),
      ({ container, name }, print) =>
        `printf 'certificate %s %s %s\\n' ${quote(container)} ${quote(name)} "$(${print} | base64 | tr -d '\\n')"`,
    ).map((line) => `[ -n "$down" ] || { ${line}; }`),
  );
  return [
    "set -u",
    `export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"`,
    "down=",
    `failed() { down=yes; printf 'down %s\\n' "$(printf '%s' "\${said:-no response within ${answerSeconds} s}" | tr '\\n' ' ')"; }`,
    `said=$(${docker} version --format '{{.Server.Version}}' 2>&1 >/dev/null) || failed`,
    `echo "now $(date +%s)"`,
    showMemory,
    // Report a reboot only if it happened after the stack was first deployed to this server.
    `up=$(cut -d. -f1 /proc/uptime); claimed=$(stat -c %Y ${quote(storedPaths(stack, root).owner)} 2>/dev/null) &&`,
    '  [ "$claimed" -lt "$(($(date +%s) - up))" ] && echo "booted $up"',
    `[ -n "$down" ] || { said=$(${inspectContainersCommand(stack, { docker })} 2>&1 >&4); } 4>&1 || failed`,
    ...(subjects.includes("disks") ? disks : []),
    ...(subjects.includes("certificates") ? certificates : []),
    ...(subjects.includes("isolation")
      ? [`[ -n "$down" ] || { ${unisolatedNetworks(stack, docker)}; }`]
      : []),
    "exit 0",
    "",
  ].join("\n");
}

/** Returns the services' certificate files, which are the world-readable files among their crypto material. */
export function certificateFiles(services: readonly PlannedService[]) {
  return services.flatMap(({ container, files }) =>
    files.flatMap(({ path, mode, source }) =>
      source.kind === "material" && mode === "0644" ? [{ container, path, name: source.name }] : [],
    ),
  );
}

/** Parses the output of {@link inspectionScript}. @throws Error on an unexpected line */
export function parseInspection(printed: string): ObservedServer {
  const containers: ObservedContainer[] = [];
  const disks = new Map<string, ObservedDisk>();
  const certificates: ObservedCertificate[] = [];
  const machine: { memoryPercent?: number; bootedSeconds?: number } = {};
  const readOnly = new Set<string>();
  const inodes = new Map<string, number>();
  const unisolated: string[] = [];
  let now = Number.NaN;
  let engineProblem: string | undefined;
  for (const line of printed.split("\n").filter((one) => one !== "")) {
    const [word, ...rest] = line.split(" ");
    const text = rest.join(" ");
    if (word === "now") now = Number(text) * 1000;
    else if (word === "memory") machine.memoryPercent = Number(text);
    else if (word === "booted") machine.bootedSeconds = Number(text);
    else if (word === "read-only") readOnly.add(text);
    else if (word === "inodes") inodes.set(rest.slice(1).join(" "), Number(rest[0]));
    else if (word === "unisolated") unisolated.push(text);
    else if (word === "down") engineProblem = text.trim();
    else if (word === "container") containers.push(toObservedContainer(JSON.parse(text), now));
    else if (word === "disk") {
      const [volume = "-", size, free, used, ...mount] = rest;
      const path = mount.join(" ");
      const volumes = [...(disks.get(path)?.volumes ?? []), ...(volume === "-" ? [] : [volume])];
      disks.set(path, {
        path,
        sizeKiB: Number(size),
        freeKiB: Number(free),
        usedPercent: Number(used),
        volumes,
      });
    } else if (word === "certificate") {
      const [container = "", name = "", base64 = ""] = rest;
      certificates.push(...certificatesIn(container, name, Buffer.from(base64, "base64").toString()));
    } else throw new Error(`unexpected line in the inspection output: ${line.slice(0, 80)}`);
  }
  return {
    ...machine,
    containers,
    disks: [...disks.values()].map((one) => ({
      ...one,
      ...(inodes.has(one.path) && { inodesPercent: inodes.get(one.path) }),
      ...(readOnly.has(one.path) && { isReadOnly: true }),
    })),
    certificates,
    ...(unisolated.length > 0 && { unisolated }),
    ...(engineProblem === undefined ? {} : { engineProblem }),
  };
}

/** Parses the first certificate of a PEM file and names it as the stack outputs do. Warns if it is corrupt. */
function certificatesIn(container: string, material: string, pem: string): ObservedCertificate[] {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.slice(0, 1).flatMap((block) => {
    let certificate: X509Certificate;
    try {
      certificate = new X509Certificate(block);
    } catch {
      logWarning(`${container}: the certificate ${material} is corrupt; run npx consortium drift`);
      return [];
    }
    const notAfter = new Date(certificate.validTo).toISOString();
    const [own] = networkTypes.flatMap((network) => network.certificates?.outputName(material) ?? []);
    const commonName = /^CN=(.*)$/m.exec(certificate.subject)?.[1];
    return { name: own ?? commonName ?? material, container, notAfter };
  });
}
