import { formatSize, parseSize } from "../../src/config/units.js";

/** The simulated capacity that a host reports. If a field is undefined, the host reports the real value. */
export interface SimulatedCapacity {
  readonly cpus: number | undefined;
  /** With its unit, e.g. `32GiB`. */
  readonly memory: string | undefined;
  readonly disk: string | undefined;
}

/** No simulated capacity. */
const noSimulatedCapacity: SimulatedCapacity = { cpus: undefined, memory: undefined, disk: undefined };

/**
 * Parses `cpus=8,memory=32GiB,disk=300GiB`. Each field is optional.
 * @throws Error that names the invalid value
 */
export function parseCapacityOption(text: string): SimulatedCapacity {
  const given = new Map<string, string>();
  for (const part of text.split(",")) {
    const [, name, value] = /^(cpus|memory|disk)=(\S+)$/.exec(part.trim()) ?? [];
    if (name === undefined || value === undefined || given.has(name))
      throw new Error(
        `--promise ${text}: specify cpus, memory and disk at most once each, e.g. cpus=8,memory=32GiB,disk=300GiB`,
      );
    given.set(name, value);
  }
  const cpus = given.get("cpus");
  if (cpus !== undefined && !/^[1-9]\d{0,3}$/.test(cpus))
    throw new Error(`--promise cpus=${cpus}: must be an integer`);
  const size = (name: string) => {
    const value = given.get(name);
    const bytes = value === undefined ? undefined : parseSize(value);
    if (value !== undefined && (bytes === undefined || bytes < 1024 ** 2))
      throw new Error(`--promise ${name}=${value}: use MiB or GiB, e.g. 32GiB`);
    return bytes === undefined ? undefined : formatSize(bytes);
  };
  return { cpus: cpus === undefined ? undefined : Number(cpus), memory: size("memory"), disk: size("disk") };
}

/** Formats simulated capacity in canonical order. Returns an empty string if there is none. */
export function formatCapacity({ cpus, memory, disk }: SimulatedCapacity): string {
  return Object.entries({ cpus, memory, disk })
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]))
    .join(",");
}

/** Parses the output of {@link formatCapacity}. */
export function parseCapacityLabel(text: string): SimulatedCapacity {
  return text === "" ? noSimulatedCapacity : parseCapacityOption(text);
}

/** Returns the environment for host/init.sh, with sizes in KiB. */
export function capacityEnvironment({ cpus, memory, disk }: SimulatedCapacity): string[] {
  const kib = (size: string | undefined) => (size === undefined ? undefined : (parseSize(size) ?? 0) / 1024);
  return Object.entries({
    LAB_PROMISE_CPUS: cpus,
    LAB_PROMISE_MEMORY_KIB: kib(memory),
    LAB_PROMISE_DISK_KIB: kib(disk),
  }).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]));
}
