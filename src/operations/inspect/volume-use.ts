import type { Observation } from "../../topology/health/status/observed.js";
import type { StatusReport } from "../../topology/health/status/report.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { Labelled } from "./labelled.js";

/** A Docker volume or PersistentVolumeClaim with the stack's label. */
export interface StackVolume extends Labelled {
  /** Whether the Pulumi state or the stack file assigns it to a service. */
  readonly assigned: boolean;
  /** Whether any container or pod mounts it, including a stopped container and one that the stack does not manage. */
  readonly mounted: boolean;
}

/** Only an `unused` volume may be deleted. */
export type VolumeUse = "in use" | "mounted" | "other network" | "unused";

/** Classifies a volume. @param network the network ID in the state */
export function volumeUse(volume: StackVolume, network: string | undefined): VolumeUse {
  if (network === undefined || volume.network !== network) return "other network";
  return volume.assigned ? "in use" : volume.mounted ? "mounted" : "unused";
}

const obstacles: Readonly<Record<Exclude<VolumeUse, "unused">, string>> = {
  "in use": "belongs to a service. Remove the service from the stack file and run pulumi up first",
  mounted: "is mounted by a container or pod. Remove that first",
  "other network": "was not created from this Pulumi state. Check the backend with pulumi whoami -v",
};

/**
 * Selects the volumes to delete.
 * @param names each `NAME` or `SERVER/NAME`
 * @returns the selected volumes, and a reason with a remedy for each name that does not select one unused volume
 */
export function selectUnused(
  names: readonly string[],
  volumes: readonly StackVolume[],
  network: string | undefined,
): { readonly selected: StackVolume[]; readonly refused: string[] } {
  const selected = new Set<StackVolume>();
  const refused = names.flatMap((name) => {
    const matches = volumes.filter((one) => [one.name, qualifiedName(one)].includes(name));
    const [volume] = matches;
    if (!volume) return `${name} was not found. Run npx consortium volumes list to see the names`;
    if (matches.length > 1)
      return `${name} is ambiguous. Name one of ${matches.map(qualifiedName).join(", ")}`;
    const use = volumeUse(volume, network);
    if (use !== "unused") return `${name} ${obstacles[use]}`;
    selected.add(volume);
    return [];
  });
  return { selected: [...selected], refused };
}

/** Returns `SERVER/NAME`. On Kubernetes, the context takes the place of the server. */
export function qualifiedName({ server, name }: Labelled): string {
  return `${server}/${name}`;
}

/** Alarms that do not prevent a deletion. Deleting unused volumes is a remedy for a full disk. */
const unrelatedAlarms = ["disk-full", "node-memory", "notification-failed"];

/**
 * Returns the reasons why an unused volume may hold data that the network still needs.
 * @param services the services with data, which `status` covers
 */
export function reasonsToKeepVolumes(
  services: readonly Pick<PlannedService, "name" | "server" | "container">[],
  { servers }: Pick<Observation, "servers">,
  status: Pick<StatusReport, "findings">,
): string[] {
  const down = services.filter(
    ({ server, container }) =>
      servers[server]?.containers.find(({ name }) => name === container)?.status !== "running",
  );
  if (down.length > 0)
    return [
      `not running: ${down.map(({ name }) => name).join(", ")}. An unused volume may hold the last copy of their data, so recover them first. To delete the data of a destroyed stack, use npx consortium network purge`,
    ];
  const problems = status.findings
    .filter(({ alarm = "" }) => !unrelatedAlarms.includes(alarm))
    // A node that is catching up, or has no vote yet, may have only a warning.
    .filter(({ level, subject }) => level !== "warn" || services.some(({ name }) => name === subject))
    .map(({ subject, message }) => `${subject}: ${message}`);
  if (problems.length === 0) return [];
  return [
    `the network is unhealthy (${problems.join("; ")}). An unused volume may hold data that a node lacks, so repeat the command when npx consortium status no longer reports this`,
  ];
}
