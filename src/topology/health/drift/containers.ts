import { byName } from "../../plan/names.js";
import { neverStarted } from "../never-started.js";
import type {
  ActualContainer,
  ActualServers,
  ContainerSettings,
  Desired,
  DesiredContainer,
  Drift,
} from "./types.js";

/** Reports containers that are missing, not running, modified or not in the state. */
export function containerDrift({ stack, containers }: Desired, observed: ActualServers): Drift[] {
  const managed = containers.flatMap((desired) => {
    const server = observed[desired.server];
    if (!server) return [];
    const found = server.containers[desired.name];
    if (!found)
      return notRunning(
        desired,
        "missing",
        "run pulumi up --refresh to recreate the container with its existing volume",
      );
    return [
      ...(server.isInOperation ? [] : stateOf(stack, desired, found)),
      ...changes(desired, found),
      ...files(desired, server.files[desired.name] ?? {}),
    ];
  });
  return [...managed, ...unknown(stack, containers, observed)];
}

/** Returns the drift of a container that is not running. */
function notRunning({ server, name }: DesiredContainer, found: string, remedy: string): Drift {
  return { server, kind: "container", name, expected: "running", found, remedy };
}

function stateOf(
  stack: string,
  desired: DesiredContainer,
  { status, exitCode, service }: ActualContainer,
): Drift[] {
  const { server, name } = desired;
  if (status === "running") return [];
  const remedies: Readonly<Record<string, string>> = {
    created: neverStarted(server, name),
    paused: `run on ${server}: docker unpause ${name}`,
    restarting: `the container is in a crash loop; run on ${server}: docker logs --tail 50 ${name}`,
  };
  // `start` waits until the service is ready, and is what `status` recommends. Docker cannot start a dead container.
  const start =
    status === "dead"
      ? "run pulumi up --refresh"
      : `run npx consortium service start ${service ?? name.slice(stack.length + 1)} --stack ${stack}`;
  const found = status === "exited" ? `exited, status ${exitCode}` : status;
  return [notRunning(desired, found, remedies[status] ?? start)];
}

function changes(
  { server, name, id, settings, secret = [] }: DesiredContainer,
  found: ActualContainer,
): Drift[] {
  if (id !== undefined && id !== found.id)
    return [
      {
        server,
        kind: "container",
        name,
        expected: `container ${id.slice(0, 12)}`,
        found: `a different container with this name, ${found.id.slice(0, 12)}`,
        remedy: `the container was created manually; run on ${server}: docker rm -f ${name}; then run pulumi up --refresh`,
      },
    ];
  const has = new Map(flat(found.settings).map(({ setting, value }) => [setting, value]));
  return flat(settings)
    .filter(({ setting, value }) => has.get(setting) !== value)
    .map(({ field, setting, value }) => {
      const hidden = secret.includes(field);
      return {
        server,
        kind: "container",
        name: `${name} ${setting}`,
        expected: hidden ? "[secret]" : value,
        found: hidden && has.has(setting) ? "[secret] differs" : (has.get(setting) ?? "none"),
        remedy: isInPlace(setting, settings)
          ? `run on ${server}: ${updateCommand(name, settings)}`
          : `pulumi up --replace '**::${name}'`,
      };
    });
}

/** Settings that Docker can change on a running container. */
const inPlace = new Set(["memory", "cpus", "restart"]);

/** Checks whether a setting can be restored in place. `docker update` cannot remove a CPU limit. */
function isInPlace(setting: string, { cpus }: ContainerSettings): boolean {
  return inPlace.has(setting) && !(setting === "cpus" && cpus === 0);
}

function updateCommand(name: string, { memoryMiB, cpus, restart }: ContainerSettings): string {
  const limits = `--memory ${memoryMiB}m --memory-swap ${memoryMiB}m${cpus === 0 ? "" : ` --cpus ${cpus}`}`;
  return `docker update ${limits} --restart ${restart} ${name}`;
}

/** One setting as text, with its source field. */
interface Flat {
  readonly field: keyof ContainerSettings;
  readonly setting: string;
  readonly value: string;
}

/** Flattens the settings to strings, so that each difference is one line. */
function flat(settings: ContainerSettings): Flat[] {
  const { image, spec, entrypoint, command, user, network, bridges, memoryMiB, cpus, restart } = settings;
  const one = (field: keyof ContainerSettings, value: string | undefined, setting: string = field): Flat[] =>
    value === undefined ? [] : [{ field, setting, value }];
  const each = (field: "rights" | "env" | "hosts" | "volumes" | "binds" | "ports", word: string) =>
    Object.entries(settings[field] ?? {}).flatMap(([key, value]) => one(field, value, `${word}${key}`));
  return [
    ...one("image", image),
    ...one("spec", spec),
    ...one("entrypoint", entrypoint?.join(" ")),
    ...one("command", command?.join(" ")),
    ...one("user", user),
    ...one("network", network),
    ...one("bridges", bridges && [...bridges].sort(byName).join(" "), "Docker networks"),
    ...one("memoryMiB", `${memoryMiB} MiB`, "memory"),
    ...one("cpus", String(cpus)),
    ...one("restart", restart),
    ...each("rights", ""),
    ...each("env", "env "),
    ...each("hosts", "host "),
    ...each("volumes", "volume at "),
    ...each("binds", "bind at "),
    ...each("ports", "port "),
  ];
}

function files(desired: DesiredContainer, found: Readonly<Record<string, string>>): Drift[] {
  return Object.entries(desired.files)
    .filter(([path, hash]) => found[path] !== hash)
    .map(([path]) => ({
      server: desired.server,
      kind: "file",
      name: `${desired.name}:${path}`,
      ...fileDrift(found[path]),
      remedy: `run pulumi up --replace '**::${desired.name}' to recreate the container with its files`,
    }));
}

/** Reports containers with the stack's label that are not in the state. Ignores temporary admin containers. */
function unknown(stack: string, containers: readonly DesiredContainer[], observed: ActualServers): Drift[] {
  const known = new Set(containers.map(({ server, name }) => `${server} ${name}`));
  return Object.entries(observed).flatMap(([server, found]) =>
    Object.entries(found.containers)
      .filter(([name, { role }]) => role !== "admin" && !known.has(`${server} ${name}`))
      .map(([name, { status, role }]) => ({
        ...leftover(stack, { server, kind: "container", name, found: status }),
        // `recover update` removes only what an update created, and all of that has a role.
        ...(role === undefined
          ? {
              remedy: `the container has the stack's label, but the stack did not create it; run on ${server}: docker rm -f ${name}`,
            }
          : {}),
      })),
  );
}

/**
 * Describes a file difference without hashes, because the hash of a file with a short password could be brute-forced.
 * @param now current hash of the file; undefined if it is missing
 */
export function fileDrift(now: string | undefined): Pick<Drift, "expected" | "found"> {
  return { expected: "the applied content", found: now === undefined ? "missing" : "different content" };
}

/** Returns the drift of a resource that has the stack's label but is not in the state. */
export function leftover(
  stack: string,
  { server, kind, name, found }: Omit<Drift, "expected" | "remedy">,
): Drift {
  const remedy = `run npx consortium recover update --stack ${stack} to remove leftovers from an interrupted run`;
  return { server, kind, name, expected: "none", found, remedy };
}
