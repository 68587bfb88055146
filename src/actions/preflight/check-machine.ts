import type { ArmLevel } from "../../config/cpu-type.js";
import { clockFailSeconds } from "../../runtime/clock.js";
import { labelKey } from "../../runtime/stored-names.js";
import { runNetworkPreflights } from "../networks.js";
import type { PreflightSpec } from "../specs.js";
import type { ConnectionFacts, Facts } from "./facts.js";
import { requiredCommands } from "./facts-script.js";
import { fail, type PreflightRow, pass, passIf, warn } from "./report.js";

/** Allowance for firmware and metadata, which make reported memory and disk sizes smaller than nominal. */
export const tolerance = 0.07;

const clockWarnSeconds = 1;

/** Warning and failure thresholds for the free fraction of a disk that already holds the stack's data. */
const freeWarn = 0.15;
const freeFail = 0.05;

const architectures: Readonly<Record<PreflightSpec["arch"], string>> = { amd64: "x86_64", arm64: "aarch64" };

/** Checks operating system, architecture, CPUs, memory, disk and clock against the stack file. */
export function checkMachine(spec: PreflightSpec, facts: Facts, connection: ConnectionFacts): PreflightRow[] {
  return [
    checkSystem(facts),
    checkArchitecture(spec, facts),
    ...checkArmLevel(spec, facts),
    checkCpus(spec, facts),
    checkMemory(spec, facts),
    ...checkDisk(spec, facts),
    ...checkInodes(facts),
    ...checkImageDisk(spec, facts),
    ...checkDirectories(spec, facts),
    ...runNetworkPreflights(spec, facts),
    checkClock(connection),
  ];
}

function checkSystem({ os, kernel, missing }: Facts): PreflightRow {
  const desired = "Linux with standard commands";
  if (kernel !== "Linux") return fail("system", kernel || "unknown", desired, "use a Linux server");
  const lacking = requiredCommands.filter((name) => missing.includes(name)).join(", ");
  const found = `${os || kernel}${lacking && ` without ${lacking}`}`;
  return passIf(lacking === "", "system", found, desired, `install the packages that provide ${lacking}`);
}

function checkArchitecture({ arch, server }: PreflightSpec, facts: Facts): PreflightRow {
  const desired = architectures[arch];
  const remedy = `correct servers.${server.name}.arch and provide images for that architecture`;
  return passIf(facts.arch === desired, "architecture", facts.arch, desired, remedy);
}

/** Checks the Arm architecture version. Software built for a later one crashes with "illegal instruction". */
function checkArmLevel({ armLevel, server }: PreflightSpec, { arch, features }: Facts): PreflightRow[] {
  if (armLevel === undefined || arch !== architectures.arm64) return [];
  const found = armLevelOf(features);
  const desired = `ARM${armLevel} or later`;
  const remedy = `set servers.${server.name}.arch to arm64-${found} to select matching images, or use a newer CPU`;
  return [passIf(found >= armLevel, "processor level", `ARM${found}`, desired, remedy)];
}

/** Returns the remedy for a server that is too small for its services. @param keys of an override */
const needLess = (keys: string) => `move a service to another server, lower ${keys} in consortium:overrides`;

function checkCpus({ cpus, server, needs, rows, undeclared }: PreflightSpec, facts: Facts): PreflightRow {
  const desired = `${cpus} (services need ${needs.cpus}: ${rows.join(", ")})`;
  const remedy = `${undeclared?.includes("cpus") ? needLess("cpus and cpuLimit") : `correct servers.${server.name}.cpus`} or use a bigger server`;
  return passIf(facts.cpus >= cpus, "cpus", String(facts.cpus), desired, remedy);
}

function checkMemory(
  { memoryMiB, server, needs, rows, undeclared }: PreflightSpec,
  facts: Facts,
): PreflightRow {
  const found = gib(facts.memoryMiB);
  const desired = `${gib(memoryMiB)} (services need ${gib(needs.memoryMiB)}: ${rows.join(", ")})`;
  const remedy = `${undeclared?.includes("memoryMiB") ? needLess("memory") : `correct servers.${server.name}.memory`} or use a bigger server`;
  return passIf(facts.memoryMiB >= memoryMiB * (1 - tolerance), "memory", found, desired, remedy);
}

function checkDisk(spec: PreflightSpec, { disk, volumes, readOnly = [] }: Facts): PreflightRow[] {
  if (!disk) return [fail("disk size", "unknown", gib(spec.diskMiB), "fix the df command on the server")];
  const { totalMiB, freeMiB, path } = disk;
  const fits = totalMiB >= spec.diskMiB * (1 - tolerance);
  const remedy = `${spec.undeclared?.includes("diskMiB") ? needLess("disk") : `correct servers.${spec.server.name}.disk`}, or set dataRoot to a bigger file system`;
  const size = passIf(fits, "disk size", `${gib(totalMiB)} at ${path}`, gib(spec.diskMiB), remedy);
  // A vendor package specifies the total disk size, not the free space.
  const usesFraction = spec.vendorPackage !== undefined || holdsStackData(spec, volumes);
  return [
    size,
    usesFraction ? checkFreeFraction(totalMiB, freeMiB) : checkFreeSpace(spec, freeMiB),
    ...readOnly.map((directory) =>
      fail(
        "disk writable",
        `${directory} is read-only`,
        "a writable file system",
        "look for disk errors with dmesg, then repair and remount the file system",
      ),
    ),
  ];
}

function checkInodes({ inodes = [] }: Facts): PreflightRow[] {
  return inodes.map(({ usedPercent, path }) => {
    const free = 1 - usedPercent / 100;
    const row = free < freeFail ? fail : free < freeWarn ? warn : undefined;
    const found = `${100 - usedPercent} % free at ${path}`;
    const desired = `${freeWarn * 100} % free`;
    const remedy = `delete files that you do not need; du --inodes -x ${path} counts them`;
    return row ? row("disk inodes", found, desired, remedy) : pass("disk inodes", found, desired);
  });
}

/** Checks the disk that holds the images and the containers' writable layers, if `servers.NAME.disk` does not cover it. */
function checkImageDisk({ vendorPackage }: PreflightSpec, { imageDisk }: Facts): PreflightRow[] {
  if (!imageDisk) return [];
  const row = checkFreeFraction(imageDisk.totalMiB, imageDisk.freeMiB);
  const found = `${imageDisk.path}: ${row.found} free`;
  if (vendorPackage === undefined || row.verdict !== "pass") return [{ ...row, check: "image disk", found }];
  // A vendor's disk size includes its images.
  const remedy = `stop Docker and containerd, move ${imageDisk.path} to the data disk, and set root in /etc/containerd/config.toml`;
  return [warn("image disk", found, "the file system of Docker's data-root", remedy)];
}

/** Checks the data directories outside Docker's data-root. The mount point shows whether a disk is mounted there. */
function checkDirectories({ services }: PreflightSpec, facts: Facts): PreflightRow[] {
  return [...new Set(services.flatMap(({ directories = [] }) => directories))].map((path) => {
    const found = facts.directories?.find((one) => one.path === path);
    if (!found)
      return fail(
        "data directory",
        `${path} is not a directory`,
        "an existing directory",
        "mount the disk there or correct the path",
      );
    const row = checkFreeFraction(found.totalMiB, found.freeMiB);
    if (found.mountPoint === "/" && row.verdict === "pass")
      return warn(
        "data directory",
        `${path} on /: ${row.found} free`,
        "a separate disk",
        "mount the disk there, unless the data belongs on the root file system",
      );
    return { ...row, check: "data directory", found: `${path} on ${found.mountPoint}: ${row.found} free` };
  });
}

function holdsStackData({ network }: PreflightSpec, volumes: Facts["volumes"]): boolean {
  return network !== undefined && volumes.some(({ labels }) => labels[labelKey.network] === network);
}

function checkFreeSpace({ needs, rows }: PreflightSpec, freeMiB: number): PreflightRow {
  const desired = `${gib(needs.diskMiB)} (${rows.join(", ")})`;
  const remedy = "free up space or use a bigger disk";
  return passIf(freeMiB >= needs.diskMiB, "disk free", gib(freeMiB), desired, remedy);
}

function checkFreeFraction(totalMiB: number, freeMiB: number): PreflightRow {
  const part = freeMiB / totalMiB;
  const found = `${gib(freeMiB)} (${Math.round(part * 100)} %)`;
  const desired = `${freeWarn * 100} % of the disk`;
  const remedy =
    "free up space or grow the disk, because a full disk stops the services and may corrupt their data";
  if (part < freeFail) return fail("disk free", found, desired, remedy);
  return part < freeWarn ? warn("disk free", found, desired, remedy) : pass("disk free", found, desired);
}

function checkClock({ clock: { aheadSeconds, uncertainSeconds } }: ConnectionFacts): PreflightRow {
  if (Number.isNaN(aheadSeconds))
    return fail("clock", "unknown", "the output of date +%s.%N", "fix the date command on the server");
  const off = Math.max(0, Math.abs(aheadSeconds) - uncertainSeconds);
  const found = `${off.toFixed(1)} s ${aheadSeconds < 0 ? "behind" : "ahead"}`;
  const desired = `within ${clockWarnSeconds} s of this machine`;
  const remedy = "synchronise both clocks with NTP: install chrony, then run chronyc makestep";
  if (off > clockFailSeconds) return fail("clock", found, desired, remedy);
  return off > clockWarnSeconds
    ? warn("clock", found, desired, remedy)
    : pass("clock", off === 0 ? "in sync" : found, desired);
}

/** Formats a size in GiB with at most one decimal. */
function gib(mib: number): string {
  return `${Number((mib / 1024).toFixed(1))} GiB`;
}

/**
 * The extensions that ARMv8.2-A introduced, as named in `/proc/cpuinfo` (Linux,
 * Documentation/arch/arm64/elf_hwcaps.rst). MongoDB's image uses the same list to detect ARMv8.2 (docker-library/mongo,
 * docker-entrypoint.sh; SERVER-71772). Any one of them is enough: only `dcpop` (FEAT_DPB) is mandatory in ARMv8.2, and
 * older kernels do not list it.
 */
const v82Features = ["dcpop", "fphp", "asimddp", "sha3", "sha512", "sm3", "sm4", "sve"];

/** Large System Extensions (FEAT_LSE), part of every ARMv8.1 and later. Code built for ARMv8.2 uses them. */
const v81Feature = "atomics";

/**
 * Returns a server's Arm architecture version from the features of each CPU type. A process may run on any CPU, so the
 * oldest version applies. ARMv8.1 is reported as v8.0, since no deployed software depends on the difference.
 */
export function armLevelOf(kinds: readonly (readonly string[])[]): ArmLevel {
  const isV82 = (features: readonly string[]) =>
    features.includes(v81Feature) && v82Features.some((feature) => features.includes(feature));
  return kinds.length > 0 && kinds.every(isV82) ? "v8.2" : "v8.0";
}
