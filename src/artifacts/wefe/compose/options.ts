import type { ContainerOptions } from "../../../topology/plan/model/service.js";
import type { Cursor } from "./cursor.js";
import type { MappedKey } from "./keys.js";
import { readCommand } from "./process.js";

/** The mapped keys of a service. */
export type ServiceKeys = Partial<Record<MappedKey<"service">, Cursor>>;

/** Options that are read separately. */
export interface SeparateOptions {
  /** tmpfs mounts from `volumes`. */
  readonly tmpfs: Readonly<Record<string, string>>;
  readonly ulimits: NonNullable<ContainerOptions["ulimits"]>;
}

/** Reads a service's additional container options. */
export function readOptions(keys: ServiceKeys, { tmpfs, ulimits }: SeparateOptions): ContainerOptions {
  const capabilities = { add: keys.cap_add?.texts() ?? [], drop: keys.cap_drop?.texts() ?? [] };
  const sysctls = (keys.sysctls?.keyed() ?? []).map(([name, , value]) => [name, value ?? ""]);
  return definedFields<ContainerOptions>({
    entrypoint: keys.entrypoint && readCommand(keys.entrypoint),
    workingDir: keys.working_dir?.text(),
    user: keys.user?.text(),
    hostname: keys.hostname?.text(),
    privileged: keys.privileged?.flag() || undefined,
    init: keys.init?.flag() || undefined,
    tty: keys.tty?.flag() || undefined,
    stdin: keys.stdin_open?.flag() || undefined,
    readOnly: keys.read_only?.flag() || undefined,
    capabilities: capabilities.add.length + capabilities.drop.length > 0 ? capabilities : undefined,
    devices: nonEmpty(keys.devices?.items().flatMap((item) => readDevice(item) ?? [])),
    securityOptions: nonEmpty(keys.security_opt?.texts()),
    shmMiB: keys.shm_size?.mebibytes(),
    stopSignal: keys.stop_signal?.text(),
    sysctls: nonEmpty(Object.fromEntries(sysctls)),
    tmpfs: nonEmpty({ ...readTmpfs(keys.tmpfs), ...tmpfs }),
    ulimits: nonEmpty(ulimits),
    dns: nonEmpty(keys.dns?.texts()),
    groups: nonEmpty(keys.group_add?.texts()),
  });
}

/** Drops undefined fields. */
export function definedFields<T extends object>(fields: { readonly [K in keyof T]: T[K] | undefined }): T {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as T;
}

/** Returns the list or map, or undefined if it is empty. */
function nonEmpty<T extends object>(collection: T | undefined): T | undefined {
  return collection && Object.keys(collection).length > 0 ? collection : undefined;
}

function readTmpfs(cursor: Cursor | undefined): Record<string, string> {
  return Object.fromEntries(
    (cursor?.texts() ?? []).map((text) => {
      const [path = "", ...options] = text.split(":");
      return [path, options.join(":")];
    }),
  );
}

type Device = NonNullable<ContainerOptions["devices"]>[number];

function readDevice(item: Cursor): Device | undefined {
  const device = (from: string, path: string, permissions: string) =>
    from.startsWith("/dev/") && /^[rwm]+$/.test(permissions)
      ? { from, path, permissions }
      : item.refuse("is not a host device", "write it as /dev/NAME:/dev/NAME:rwm");
  if (item.value.kind === "map") {
    const { source, target, permissions } = item.mappedKeys("services.NAME.devices[]");
    const from = source?.text() ?? "";
    return device(from, target?.text() ?? from, permissions?.text() ?? "rwm");
  }
  const [from = "", path = from, permissions = "rwm"] = (item.text() ?? "").split(":");
  return device(from, path, permissions);
}

/** Reads process limits by name. `nofile` is returned separately. */
export function readUlimits(cursor: Cursor | undefined): {
  readonly ulimits: SeparateOptions["ulimits"];
  readonly openFiles?: number;
} {
  const ulimits: Record<string, { soft: number; hard: number }> = {};
  for (const [name, limit] of cursor?.entries() ?? []) {
    const range = readUlimit(limit);
    if (range) ulimits[name] = range;
  }
  const { nofile, ...rest } = ulimits;
  // Use the hard limit: a process may raise its soft limit up to it.
  if (nofile !== undefined && nofile.hard > 0) return { ulimits: rest, openFiles: nofile.hard };
  return { ulimits: rest };
}

/** Reads a soft and a hard limit, or one value for both. */
function readUlimit(limit: Cursor): { soft: number; hard: number } | undefined {
  if (limit.value.kind !== "map") {
    const both = unlimitedOr(limit);
    return both === undefined ? undefined : { soft: both, hard: both };
  }
  const keys = limit.mappedKeys("services.NAME.ulimits.NAME");
  const [soft, hard] = [keys.soft, keys.hard].map((cursor) => cursor && unlimitedOr(cursor));
  if (!keys.soft || !keys.hard) return limit.refuse("lacks the soft or the hard limit", "set both");
  return soft === undefined || hard === undefined ? undefined : { soft, hard };
}

/** Reads a limit; -1 means unlimited. */
function unlimitedOr(cursor: Cursor): number | undefined {
  return cursor.value.kind === "scalar" && cursor.value.text === "-1" ? -1 : cursor.integer();
}
