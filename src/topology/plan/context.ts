import type { Tier } from "../../config/enums.js";
import type { StackSettings } from "../../config/schema.js";
import { limitsFor } from "../../config/tiers.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import type { Limits, PlannedVolume } from "./model/service.js";
import { volumeName } from "./names.js";
import type { Placement } from "./placement/placement.js";
import type { PortPlan } from "./ports.js";

/** Vendor packages read from the local machine. Each network type that needs a package declares it here. */
export interface Packages {
  /** Short image IDs (12 hex digits) by image name. Set for images that get a separate service for each build. */
  readonly imageIds?: Readonly<Record<string, string>>;
  /** The content of `images.mirrorCaFile`. */
  readonly mirrorCa?: MirrorCa;
  /** The certificates in `monitoring.caFile`, as PEM. */
  readonly receiverCa?: string;
}

/** The CA certificates of a mirror. */
export interface MirrorCa {
  /** The mirror's `host[:port]`. */
  readonly address: string;
  readonly pem: string;
}

/** A source file provided to a service. */
export interface SourceText {
  /** Path relative to the search directory, e.g. `Table.sol`. */
  readonly path: string;
  readonly text: string;
}

/** A service on a server that it shares with another network. That network may reserve all the server's resources. */
export interface Shared {
  readonly server: string;
  readonly role: string;
  /** Number of services of this role on the server. */
  readonly beside: number;
}

/** The planning context before the network types extend it. */
export type StackBase = Omit<StackContext, "contracts" | "share">;

/** The context shared by all network planners. */
export interface StackContext {
  readonly stack: string;
  readonly tier: Tier;
  readonly settings: StackSettings;
  readonly ports: PortPlan;
  readonly placement: Placement;
  readonly packages: Packages;
  /** Sources of contracts that one network of the stack deploys on another. */
  readonly contracts: readonly SourceText[];
  /** Returns a service's reduced limits if another network reserves all resources of its server. */
  readonly share: (limits: Limits, place: Shared) => Limits;
}

/**
 * Returns the open file limit. Kafka's operations guide recommends 100000 for a broker. A trial network uses a few
 * hundred, and its hosts (containers, small VMs) often cannot raise the limit that far.
 */
export function openFilesFor(tier: Tier): number {
  return tier === "trial" ? 16_384 : 100_000;
}

/** Docker's CPU shares for one reserved CPU. Kubernetes converts requests at the same rate. */
export const sharesPerCpu = 1024;

/** Returns the default limits of a role in the stack's tier. */
export function limitsOf({ tier }: Pick<StackContext, "tier">, role: string): Limits {
  const { memoryMiB, cpus, heapMiB } = limitsFor(tier, role);
  return {
    memoryMiB,
    cpus,
    cpuWeight: Math.round(cpus * sharesPerCpu),
    openFiles: openFilesFor(tier),
    ...(heapMiB === undefined ? {} : { heapMiB }),
  };
}

/** Returns a service's data volume with its immutable settings. */
export function dataVolume(
  { stack }: Pick<StackContext, "stack">,
  service: string,
  purpose: string,
  path: string,
  frozen: Readonly<Record<string, string>> = {},
): PlannedVolume {
  return { name: volumeName(stack, service, purpose), path, frozen };
}

/**
 * Places a volume in a subdirectory of `parent`, e.g. on a dedicated disk. Docker cannot change a volume's directory, so
 * each parent gives a different volume name, and the old and the new volume can exist together.
 */
export function inDirectory(volume: PlannedVolume, parent: string | undefined): PlannedVolume {
  if (parent === undefined) return volume;
  const path = parent.replace(/\/$/, "");
  const name = `${volume.name}-${sha256(path).slice(0, 8)}`;
  return { ...volume, name, resource: volume.name, directory: `${path}/${name}` };
}

/** Returns the physical container name of a service in this stack. Changing it replaces every container. */
export function containerOf({ stack }: Pick<StackContext, "stack">, service: string): string {
  return `${stack}-${service}`;
}

/** Whether a package is read with or without its image archives. */
export type PackageDepth = "package" | "package and images";
