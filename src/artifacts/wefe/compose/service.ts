import type {
  PackageFiles,
  VendorDependency,
  VendorPort,
  VendorService,
} from "../../../topology/wefe/plan/package/types.js";
import type { Cursor } from "./cursor.js";
import { readEnvironment } from "./environment.js";
import type { Lookup } from "./interpolate.js";
import { type MountContext, readMounts } from "./mounts.js";
import { readAttachment } from "./network.js";
import { definedFields, readOptions, readUlimits } from "./options.js";
import { readArguments, readHealthcheck } from "./process.js";

/** Context for reading a service. */
export interface ServiceContext extends MountContext {
  readonly files: Pick<PackageFiles, "entries" | "text">;
  /** Directory of its compose file. */
  readonly folder: string;
  /** Values of variables. */
  readonly lookup: Lookup;
}

/** Docker's default time between SIGTERM and SIGKILL. */
const dockerStopSeconds = 10;

/** Reads a service after `extends` was resolved. Findings go to the cursor. Returns undefined if it has no image. */
export function readService(
  name: string,
  cursor: Cursor,
  context: ServiceContext,
): VendorService | undefined {
  const keys = cursor.mappedKeys("service");
  const { mounts, tmpfs } = keys.volumes ? readMounts(keys.volumes, context) : { mounts: [], tmpfs: {} };
  const deploy = keys.deploy ? readDeploy(keys.deploy) : {};
  const legacyLimits = limitsOf(keys.mem_limit, keys.cpus);
  const { ulimits, openFiles } = readUlimits(keys.ulimits);
  if (keys.scale) requireSingleReplica(keys.scale);
  if (keys.restart) validateRestart(keys.restart);
  const image = keys.image === undefined ? noImage(cursor) : keys.image.text();
  const attachment = readAttachment(keys.network_mode, keys.networks);
  const ports = keys.ports ? readPorts(keys.ports) : [];
  if (attachment?.kind === "host" && ports.length > 0)
    keys.ports?.refuse("publishes ports of a service on the host network", "remove the ports");
  const options = readOptions(keys, { tmpfs, ulimits });
  const service = definedFields<Omit<VendorService, "image" | "attachment">>({
    name,
    folder: context.folder,
    place: cursor.at,
    platform: keys.platform && readPlatform(keys.platform),
    command: (keys.command && readArguments(keys.command)) ?? [],
    env: readEnvironment(keys.environment, keys.env_file, context.files, context.lookup),
    hosts: readHosts(keys.extra_hosts),
    ports,
    mounts,
    limits: { ...legacyLimits, ...deploy, ...(openFiles === undefined ? {} : { openFiles }) },
    dependsOn: readDependencies(keys.depends_on),
    containerName: keys.container_name?.text(),
    stopSeconds: Math.ceil(keys.stop_grace_period?.seconds() ?? dockerStopSeconds),
    healthcheck: keys.healthcheck && readHealthcheck(keys.healthcheck),
    options,
  });
  if (image === undefined || attachment === undefined) return undefined;
  return { ...service, image, attachment };
}

function noImage(cursor: Cursor): undefined {
  // `build` has already been reported.
  if (cursor.value.kind === "map" && cursor.value.entries.has("build")) return undefined;
  return cursor.report("compose-value", {
    message: "the service has no image",
    remedy: "set `image` to the name of an image in the package's archives",
  });
}

function readHosts(cursor: Cursor | undefined): Record<string, string> {
  const hosts: Record<string, string> = {};
  for (const [name, item, address] of cursor?.keyed(["=", ":"]) ?? []) {
    const bare = (address ?? "").replace(/^\[(.*)\]$/, "$1");
    if (bare === "" || bare.includes(",")) item.refuse("must have exactly one address", "write NAME:ADDRESS");
    else if (hosts[name] !== undefined && hosts[name] !== bare)
      item.refuse(`gives ${name} a second address`, "keep one of them");
    else hosts[name] = bare;
  }
  return hosts;
}

function readDependencies(cursor: Cursor | undefined): VendorDependency[] {
  if (cursor === undefined) return [];
  if (cursor.value.kind !== "map")
    return cursor.texts().map((service) => ({ service, condition: "started", missing: "refused" }));
  return cursor.entries().map(([service, entry]) => {
    const { condition, required } = entry.mappedKeys("services.NAME.depends_on.NAME");
    const word = condition?.oneOf(
      ["service_started", "service_healthy"],
      "run the task from the dependent service itself, because one-off services are not supported",
    );
    return {
      service,
      condition: word === "service_healthy" ? "healthy" : "started",
      missing: required?.flag() === false ? "allowed" : "refused",
    };
  });
}

function readPlatform(cursor: Cursor): "amd64" | "arm64" | undefined {
  const architectures = {
    "linux/amd64": "amd64",
    "linux/x86_64": "amd64",
    "linux/arm64": "arm64",
    "linux/arm64/v8": "arm64",
    "linux/aarch64": "arm64",
  } as const;
  const platforms = Object.keys(architectures) as (keyof typeof architectures)[];
  const word = cursor.oneOf(platforms, "use one of the allowed values");
  return word === undefined ? undefined : architectures[word];
}

/** Reads the limits in `deploy`. Rejects multiple replicas and disabled restarts. */
function readDeploy(cursor: Cursor): VendorService["limits"] {
  const { resources, restart_policy, replicas, mode } = cursor.mappedKeys("services.NAME.deploy");
  if (replicas !== undefined) requireSingleReplica(replicas);
  mode?.oneOf(["replicated"], "remove it");
  const { limits, reservations } = resources?.mappedKeys("services.NAME.deploy.resources") ?? {};
  reservations?.mappedKeys("services.NAME.deploy.resources.reservations");
  const { cpus, memory } = limits?.mappedKeys("services.NAME.deploy.resources.limits") ?? {};
  const { condition } = restart_policy?.mappedKeys("services.NAME.deploy.restart_policy") ?? {};
  if (condition?.oneOf(["none", "on-failure", "any"], "use one of the allowed values") === "none")
    rejectNoRestart(condition);
  return limitsOf(memory, cpus);
}

/** Reads memory and CPU limits. As in Docker, 0 means unlimited. */
function limitsOf(memory: Cursor | undefined, cpus: Cursor | undefined): VendorService["limits"] {
  const memoryMiB = memory?.mebibytes();
  const cpuLimit = cpus?.number();
  return { ...(memoryMiB ? { memoryMiB } : {}), ...(cpuLimit ? { cpus: cpuLimit } : {}) };
}

/** Rejects any replica count other than 1. */
function requireSingleReplica(cursor: Cursor): void {
  const count = cursor.integer();
  if (count !== undefined && count !== 1)
    cursor.refuse(
      "requests a replica count other than 1",
      "set it to 1, and use the stack file to choose where services run",
      "1",
    );
}

/** Rejects a `restart` policy that could leave the container stopped. The stack always restarts containers. */
function validateRestart(cursor: Cursor): void {
  const text = cursor.text();
  if (text === undefined) return;
  if (/^on-failure:\d+$/.test(text)) cursor.refuse("limits the number of restarts", "use on-failure");
  else if (
    cursor.oneOf(["no", "on-failure", "always", "unless-stopped"], "use one of the allowed values") === "no"
  )
    rejectNoRestart(cursor);
}

function rejectNoRestart(cursor: Cursor): void {
  cursor.refuse(
    "disables restarts, but the stack always restarts containers, so a one-off job would run in a loop",
    "use `always` for a long-running service; remove a one-off job from the file and run the job manually",
  );
}

/** Reads the ports that a service publishes, expanding ranges. */
function readPorts(cursor: Cursor): VendorPort[] {
  const ports = new Map<string, VendorPort>();
  for (const item of cursor.items())
    for (const port of item.value.kind === "map" ? longForm(item) : shortForm(item)) {
      const key = `${port.address ?? ""}:${port.published}`;
      const before = ports.get(key);
      if (before !== undefined && before.target !== port.target)
        item.refuse(`publishes ${port.published} twice`, "keep one of them");
      ports.set(key, port);
    }
  return [...ports.values()];
}

/** Parses `[[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL]`. An IPv6 address may be written with or without brackets. */
function shortForm(item: Cursor): VendorPort[] {
  const [ports = "", protocol] = (item.text() ?? "").split("/");
  const [host, target] = lastColon(ports);
  const [address, published] = host === undefined ? [undefined, ""] : lastColon(host);
  const outside = published === "" ? [] : range(published);
  const inside = range(target);
  if (outside === undefined || inside === undefined) return item.refuse(...unreadable) ?? [];
  return pairPorts(item, outside, inside, protocol, address?.replace(/^\[(.*)\]$/, "$1"));
}

/** Splits at the last colon. The first part is undefined if there is no colon. */
function lastColon(text: string): [string | undefined, string] {
  const at = text.lastIndexOf(":");
  return at < 0 ? [undefined, text] : [text.slice(0, at), text.slice(at + 1)];
}

const unreadable = ["is not a valid port", "write it as PUBLISHED:TARGET"] as const;

function longForm(item: Cursor): VendorPort[] {
  const { target, published, host_ip, protocol, name } = item.mappedKeys("services.NAME.ports[]");
  const inside =
    target === undefined ? item.refuse("has no target", "set the port in the container") : target.integer();
  if (inside === undefined) return [];
  const outside = published === undefined || published.empty ? [] : range(published.text() ?? "");
  if (outside === undefined) return published?.refuse(...unreadable) ?? [];
  const called = name?.text();
  return pairPorts(item, outside, [inside], protocol?.text(), host_ip?.text()).map((port) =>
    called === undefined ? port : { ...port, name: called },
  );
}

function pairPorts(
  item: Cursor,
  published: readonly number[],
  targets: readonly number[],
  protocol: string | undefined,
  address: string | undefined,
): VendorPort[] {
  if (protocol !== undefined && protocol.toLowerCase() !== "tcp")
    return (
      item.refuse(`publishes ${protocol}`, "remove the port, because only TCP is supported", "tcp") ?? []
    );
  if (published.length === 0)
    return item.refuse("lets Docker choose a random host port", "write PUBLISHED:TARGET") ?? [];
  if (published.length !== targets.length)
    return (
      item.refuse("has ranges of different length", "use host and container ranges of the same length") ?? []
    );
  if ([...published, ...targets].some((port) => port < 1 || port > 65_535))
    return item.refuse("is not a valid port", "write a number from 1 to 65535") ?? [];
  const everywhere = address === undefined || ["", "0.0.0.0", "::"].includes(address);
  return published.map((port, at) => ({
    ...(everywhere ? {} : { address }),
    published: port,
    target: targets[at] ?? port,
  }));
}

/** Expands `80` or `80-90`. Returns undefined for any other text. */
function range(text: string): number[] | undefined {
  const [, first, last] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(text) ?? [];
  if (first === undefined) return undefined;
  const count = Number(last ?? first) - Number(first) + 1;
  return count < 1 ? undefined : Array.from({ length: count }, (_, at) => Number(first) + at);
}
