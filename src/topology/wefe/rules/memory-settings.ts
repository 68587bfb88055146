/** Compares the heap and cache sizes that a package configures with the containers' memory limits. */
import { formatSize } from "../../../config/units.js";
import type { Plan } from "../../plan/model/plan.js";
import type { Rule } from "../../rules/rule.js";
import { entriesBelow } from "../plan/package/entries.js";
import type { PackageFiles } from "../plan/package/types.js";
import type { MemorySetting } from "../plan/types.js";

const MiB = 1024 ** 2;

/** The settings of the JVM, MySQL, Redis, MongoDB, ClickHouse and Spark, with the bytes of a number without a unit. */
const settings: readonly (readonly [name: string, bytes: number])[] = [
  ["-Xmx", 1],
  ["innodb[_-]buffer[_-]pool[_-]size", 1],
  ["maxmemory", 1],
  ["(?:wiredTigerC|c)acheSizeGB", 1024 * MiB],
  ["max_server_memory_usage", 1],
  ["spark[._](?:submit\\.default\\.)?driver[._]memory", MiB],
];

/** Returns the sizes in a text, except those in comments. */
export function memorySettingsIn(text: string): Pick<MemorySetting, "setting" | "memoryMiB">[] {
  const active = text.replace(/<!--.*?-->/gs, "").replace(/(^|\s)#.*$/gm, "");
  return settings.flatMap(([name, bytes]) =>
    [...active.matchAll(new RegExp(`${name}[ =:>"']*(\\d+(?:\\.\\d+)?)([kmgt])?b?\\b`, "gi"))].map(
      ([setting, count, unit]) => ({
        setting,
        memoryMiB: (Number(count) * (unit ? 1024 ** ("kmgt".indexOf(unit.toLowerCase()) + 1) : bytes)) / MiB,
      }),
    ),
  );
}

/** Returns the sizes in the configuration files and scripts below the package's paths that a service mounts. */
export function mountedMemorySettings(
  files: PackageFiles,
  service: string,
  sources: readonly string[],
): MemorySetting[] {
  return sources
    .flatMap((source) => entriesBelow(files, source))
    .filter(({ kind, path }) => kind === "file" && /\.(sh|c[nf][fg]|conf|properties|ya?ml|xml)$/.test(path))
    .flatMap(({ path }) =>
      memorySettingsIn(files.text(path) ?? "").map((found) => ({ service, file: path, ...found })),
    );
}

export const memoryFits: Rule<Plan> = {
  id: "wefe-memory",
  severity: "warning",
  holds: "a heap or cache size that the package configures should be below its container's memory limit",
  source:
    "Docker: the kernel kills a process at its container's limit, which the vendor's programs do not know",
  check({ services, networks: { wefe } }, at) {
    const mounted = Map.groupBy(wefe?.memorySettings ?? [], ({ service }) => service);
    return services
      .filter(({ role }) => role.startsWith("wefe-"))
      .flatMap(({ name, env, command, options, limits }) => {
        const variables = Object.entries(env).map(([key, value]) => `${key}=${value}`);
        const words = [...(options?.entrypoint ?? []), ...command].join(" ");
        const [largest] = [
          ...memorySettingsIn([...variables, words].join("\n")).map((found) => ({
            ...found,
            file: "its environment or command",
          })),
          ...(mounted.get(name) ?? []),
        ].sort((a, b) => b.memoryMiB - a.memoryMiB);
        if (!largest || largest.memoryMiB < limits.memoryMiB) return [];
        // A quarter more, for what the program needs besides.
        const enough = formatSize(Math.ceil((1.25 * largest.memoryMiB) / 64) * 64 * MiB);
        return at(["overrides", name, "memory"], {
          message: `${name} would be killed before it reaches ${largest.setting}, which is set in ${largest.file}`,
          found: formatSize(limits.memoryMiB * MiB),
          allowed: "more than that setting",
          remedy: `set it to ${enough}, or lower the setting`,
        });
      });
  },
};
