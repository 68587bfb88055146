/** Docker's description of a container: its type, the script that prints it, and its parser. */
import { quote } from "../ssh/quote.js";
import { labelKey } from "../stored-names.js";
import type { ContainerState, ObservedContainer } from "./container-state.js";

/** The fields that are read from `docker container inspect`. The Docker API returns the same object. */
export interface InspectedContainer {
  readonly Id: string;
  /** The name with a leading slash. */
  readonly Name: string;
  /** Image ID. */
  readonly Image: string;
  readonly RestartCount: number;
  readonly State: {
    readonly Status: string;
    /** Also true while the container is paused or restarting. */
    readonly Running: boolean;
    readonly ExitCode: number;
    readonly OOMKilled?: boolean;
    readonly Error?: string;
    readonly StartedAt?: string;
    readonly Health?: {
      readonly Status: string;
      readonly Log?: readonly { readonly ExitCode: number; readonly Output: string }[] | null;
    } | null;
  };
  readonly Config: {
    readonly Labels: Readonly<Record<string, string>> | null;
    /** `NAME=value`. The values may be secrets. */
    readonly Env?: Strings;
    readonly Cmd?: Strings;
    readonly Entrypoint?: Strings;
    readonly Shell?: Strings;
    readonly User?: string;
    readonly Healthcheck?: { readonly Test?: Strings } | null;
  };
  readonly HostConfig: {
    /** Bytes. */
    readonly Memory: number;
    /** Billionths of a CPU. */
    readonly NanoCpus: number;
    readonly NetworkMode: string;
    readonly PortBindings?: Readonly<Record<string, readonly PortBinding[] | null>> | null;
    readonly RestartPolicy: { readonly Name: string };
    /** `name:address`. */
    readonly ExtraHosts: Strings;
    readonly Privileged?: boolean;
    readonly CapAdd?: Strings;
    readonly CapDrop?: Strings;
    readonly Devices?: readonly Device[] | null;
    readonly SecurityOpt?: Strings;
    readonly PidMode?: string;
  };
  readonly Mounts: readonly {
    readonly Type: string;
    readonly Name?: string;
    readonly Source?: string;
    readonly Destination: string;
    readonly RW?: boolean;
  }[];
  readonly NetworkSettings?: { readonly Networks: Readonly<Record<string, unknown>> | null };
}

/** Go prints `null` for an empty list. */
type Strings = readonly string[] | null;
type PortBinding = Readonly<Record<"HostIp" | "HostPort", string>>;
type Device = Readonly<Record<"PathOnHost" | "PathInContainer" | "CgroupPermissions", string>>;

/**
 * Returns a shell command that prints a line `container JSON` for each container of the stack, including stopped ones.
 * The command fails if Docker cannot list or inspect the containers. A container that does not exist is omitted.
 * @param names containers to inspect even if they lack the stack's label
 * @param docker the Docker command, e.g. with a timeout
 */
export function inspectContainersCommand(
  stack: string,
  { names = [], docker = "docker" }: { readonly names?: readonly string[]; readonly docker?: string } = {},
): string {
  const list = `${docker} ps -a --filter ${quote(`label=${labelKey.stack}=${stack}`)} --format '{{.Names}}'`;
  const inspect = `xargs -r ${docker} container inspect --format 'container {{json .}}'`;
  const all = `printf '%s\\n' $names ${names.map(quote).join(" ")} | sort -u`;
  const onlyMissing = `{ [ -n "$errors" ] && ! printf '%s\\n' "$errors" | grep -Eiv 'no such (container|object)|^WARNING' >&2; }`;
  return `{ names=$(${list}) && { errors=$(${all} | ${inspect} 2>&1 >&3) || ${onlyMissing}; } 3>&1; }`;
}

/** Returns the state of an inspected container. */
export function toContainerState({
  State,
  RestartCount,
  Config,
}: Pick<InspectedContainer, "State" | "RestartCount" | "Config">): ContainerState {
  const spec = Config.Labels?.[labelKey.spec];
  return {
    status: State.Status,
    restarts: RestartCount,
    ...(State.Status === "running" && State.StartedAt ? { startedAt: State.StartedAt } : {}),
    ...(State.Running && State.Status !== "restarting" ? {} : { exitCode: State.ExitCode }),
    ...(State.OOMKilled ? { outOfMemory: true } : {}),
    ...(State.Health ? { health: State.Health.Status } : {}),
    ...(spec === undefined ? {} : { spec }),
  };
}

/**
 * Returns the identity and state of an inspected container. The result contains no secrets.
 * @param now the server's time in ms since 1970, for the uptime. Default: this machine's time
 */
export function toObservedContainer(inspected: InspectedContainer, now = Date.now()): ObservedContainer {
  const { Running, StartedAt = "", Error: startProblem } = inspected.State;
  const { [labelKey.service]: service, [labelKey.role]: role } = inspected.Config.Labels ?? {};
  return {
    ...toContainerState(inspected),
    name: inspected.Name.replace(/^\//, ""),
    image: inspected.Image,
    ...(service === undefined ? {} : { service }),
    ...(role === undefined ? {} : { role }),
    ...(startProblem ? { startProblem } : {}),
    ...(Running ? { upSeconds: Math.max(0, Math.round((now - Date.parse(StartedAt)) / 1000)) } : {}),
  };
}
