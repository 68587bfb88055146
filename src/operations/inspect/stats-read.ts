import { quote } from "../../runtime/ssh/quote.js";
import { labelKey } from "../../runtime/stored-names.js";

/** The current resource usage of a service. */
export interface ServiceStats {
  readonly server: string;
  readonly container: string;
  /** Percent of one CPU: 150 means 1.5 CPUs. */
  readonly cpuPercent: number;
  /** Docker's `--cpus`; 0 means no limit. */
  readonly cpusLimit: number;
  readonly memoryBytes: number;
  /** 0 means no limit. */
  readonly memoryLimitBytes: number;
  /** Disk I/O since the container was started. */
  readonly blockReadBytes: number;
  readonly blockWrittenBytes: number;
  readonly processes: number;
}

/** The resource usage of a server. Network traffic is counted per server, because most services use host networking. */
export interface ServerStats {
  readonly server: string;
  readonly cpuCount: number;
  /** Load average of the last minute. */
  readonly load: number;
  readonly memoryBytes: number;
  readonly memoryFreeBytes: number;
  /** Network traffic since boot, on all interfaces except loopback and Docker's. */
  readonly networkInBytes: number;
  readonly networkOutBytes: number;
}

/** Returns a POSIX script that prints container and server resource usage. `docker stats` takes two seconds. */
export function statsScript(stack: string): string {
  return [
    "set -u",
    "export LC_ALL=C",
    `ids=$(docker ps -q --filter ${quote(`label=${labelKey.stack}=${stack}`)}) || exit 1`,
    'if [ -n "$ids" ]; then',
    `  docker inspect --format 'limit {{.Name}} {{.HostConfig.NanoCpus}} {{.HostConfig.Memory}}' $ids`,
    "  docker stats --no-stream --format 'stats {{json .}}' $ids",
    "fi",
    `echo "cpuCount $(nproc)"`,
    'read -r load rest </proc/loadavg; echo "load $load"',
    `awk '/^MemTotal:|^MemAvailable:/ { print "memory", $1, $2 }' /proc/meminfo`,
    // Without bridges and veth devices: their traffic is already counted on a real interface.
    `awk -F'[: ]+' 'NR > 2 { sub(/^ +/, ""); if ($1 !~ /^(lo|docker|br-|veth)/) { i += $2; o += $10 } } END { printf "network %.0f %.0f\\n", i, o }' /proc/net/dev`,
    "",
  ].join("\n");
}

interface PrintedStats {
  readonly Name: string;
  readonly CPUPerc: string;
  readonly MemUsage: string;
  readonly BlockIO: string;
  readonly PIDs: string;
}

/** Parses the output of {@link statsScript}. @throws Error on an unexpected line */
export function parseStats(
  server: string,
  printed: string,
): { readonly services: ServiceStats[]; readonly server: ServerStats } {
  const limits = new Map<string, { readonly cpus: number; readonly memory: number }>();
  const services: ServiceStats[] = [];
  const figures: Record<string, number> = {};
  for (const line of printed.split("\n").filter((one) => one !== "")) {
    const [word = "", ...rest] = line.split(" ");
    if (word === "limit") {
      const [name = "", nanoCpus, memory] = rest;
      limits.set(name.replace(/^\//, ""), { cpus: Number(nanoCpus) / 1e9, memory: Number(memory) });
    } else if (word === "stats")
      services.push(serviceOf(server, JSON.parse(rest.join(" ")) as PrintedStats, limits));
    else if (word === "memory") figures[rest[0] ?? ""] = Number(rest[1]) * 1024;
    else if (word === "network") [figures.in, figures.out] = [Number(rest[0]), Number(rest[1])];
    else if (word === "cpuCount" || word === "load") figures[word] = Number(rest[0]);
    else throw new Error(`unexpected line in the statistics: ${line.slice(0, 80)}`);
  }
  return {
    services,
    server: {
      server,
      cpuCount: figures.cpuCount ?? 0,
      load: figures.load ?? 0,
      memoryBytes: figures["MemTotal:"] ?? 0,
      memoryFreeBytes: figures["MemAvailable:"] ?? 0,
      networkInBytes: figures.in ?? 0,
      networkOutBytes: figures.out ?? 0,
    },
  };
}

function serviceOf(
  server: string,
  { Name, CPUPerc, MemUsage, BlockIO, PIDs }: PrintedStats,
  limits: ReadonlyMap<string, { readonly cpus: number; readonly memory: number }>,
): ServiceStats {
  const [read = "", written = ""] = BlockIO.split(" / ");
  return {
    server,
    container: Name,
    cpuPercent: Number.parseFloat(CPUPerc) || 0,
    cpusLimit: limits.get(Name)?.cpus ?? 0,
    memoryBytes: parseDockerSize(MemUsage.split(" / ")[0] ?? ""),
    memoryLimitBytes: limits.get(Name)?.memory ?? 0,
    blockReadBytes: parseDockerSize(read),
    blockWrittenBytes: parseDockerSize(written),
    processes: Number.parseInt(PIDs, 10) || 0,
  };
}

const dockerUnits: Readonly<Record<string, number>> = {
  B: 1,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  TB: 1e12,
  KiB: 1024,
  MiB: 1024 ** 2,
  GiB: 1024 ** 3,
  TiB: 1024 ** 4,
};

/** Converts a size in Docker's output, such as `55.3MiB` or `1.2kB`, to bytes. Returns 0 for `--`. */
export function parseDockerSize(text: string): number {
  const [, number = "", unit = ""] = /^([\d.]+)\s*([A-Za-z]+)$/.exec(text.trim()) ?? [];
  return Math.round(Number(number) * (dockerUnits[unit] ?? 0));
}
