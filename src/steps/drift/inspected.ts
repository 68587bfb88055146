import { labelKey } from "../../runtime/stored-names.js";
import { bindText } from "../../topology/drift/bind-text.js";
import { formatPrivileges } from "../../topology/drift/privileges.js";
import type { ActualContainer, ContainerSettings } from "../../topology/drift/types.js";

interface PortBinding {
  readonly HostIp: string;
  readonly HostPort: string;
}

/** The fields of `docker container inspect` that drift detection compares. */
export interface InspectedContainer {
  readonly Id: string;
  readonly Name: string;
  /** Image ID. */
  readonly Image: string;
  readonly State: { readonly Status: string; readonly ExitCode: number };
  readonly Config: {
    readonly Env: readonly string[] | null;
    readonly Cmd: readonly string[] | null;
    readonly Entrypoint?: readonly string[] | null;
    readonly User?: string;
    readonly Labels: Readonly<Record<string, string>> | null;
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
    readonly ExtraHosts: readonly string[] | null;
    readonly Privileged?: boolean;
    readonly CapAdd?: readonly string[] | null;
    readonly CapDrop?: readonly string[] | null;
    readonly Devices?:
      | readonly {
          readonly PathOnHost: string;
          readonly PathInContainer: string;
          readonly CgroupPermissions: string;
        }[]
      | null;
    readonly SecurityOpt?: readonly string[] | null;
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

/** Converts Docker's description of a container to the form used for comparison. */
export function toActualContainer(inspected: InspectedContainer): ActualContainer {
  const { State, Config } = inspected;
  const role = Config.Labels?.[labelKey.role];
  return {
    id: inspected.Id,
    status: State.Status,
    exitCode: State.ExitCode,
    ...(role === undefined ? {} : { role }),
    settings: settingsOf(inspected),
  };
}

function settingsOf({
  Image,
  Config,
  HostConfig,
  Mounts,
  NetworkSettings,
}: InspectedContainer): ContainerSettings {
  const spec = Config.Labels?.[labelKey.spec];
  return {
    image: Image,
    ...(spec === undefined ? {} : { spec }),
    entrypoint: Config.Entrypoint ?? [],
    command: Config.Cmd ?? [],
    user: Config.User ?? "",
    rights: formatPrivileges({
      privileged: HostConfig.Privileged,
      added: HostConfig.CapAdd,
      dropped: HostConfig.CapDrop,
      devices: HostConfig.Devices?.map(({ PathOnHost, PathInContainer, CgroupPermissions }) => ({
        from: PathOnHost,
        path: PathInContainer,
        permissions: CgroupPermissions,
      })),
      securityOptions: HostConfig.SecurityOpt,
      pidMode: HostConfig.PidMode,
    }),
    env: parseKeyValuePairs(Config.Env ?? [], "="),
    hosts: parseKeyValuePairs(HostConfig.ExtraHosts ?? [], ":"),
    volumes: Object.fromEntries(
      Mounts.filter(({ Type }) => Type === "volume").map(({ Name, Destination }) => [
        Destination,
        Name ?? "",
      ]),
    ),
    network: HostConfig.NetworkMode,
    ...(HostConfig.NetworkMode === "host"
      ? {}
      : {
          bridges: Object.keys(NetworkSettings?.Networks ?? {}),
          ports: portsOf(HostConfig.PortBindings ?? {}),
        }),
    ...bindsOf(Mounts),
    memoryMiB: HostConfig.Memory / 1024 ** 2,
    cpus: HostConfig.NanoCpus / 1e9,
    restart: HostConfig.RestartPolicy.Name,
  };
}

/** Maps each published host address to its container port. */
function portsOf(bindings: Readonly<Record<string, readonly PortBinding[] | null>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(bindings).flatMap(([inside, bound]) =>
      (bound ?? []).map(({ HostIp, HostPort }) => [`${HostIp}:${HostPort}`, inside.replace(/\/tcp$/, "")]),
    ),
  );
}

function bindsOf(mounts: InspectedContainer["Mounts"]): Pick<ContainerSettings, "binds"> {
  const binds = mounts.filter(({ Type }) => Type === "bind");
  if (binds.length === 0) return {};
  return {
    binds: Object.fromEntries(
      binds.map(({ Source = "", Destination, RW }) => [
        Destination,
        bindText(Source, RW === false ? "read" : "write"),
      ]),
    ),
  };
}

/** Parses `key<separator>value` pairs into a map. The value may contain the separator. */
export function parseKeyValuePairs(pairs: readonly string[], separator: string): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const at = pair.indexOf(separator);
      return at < 0 ? [pair, ""] : [pair.slice(0, at), pair.slice(at + separator.length)];
    }),
  );
}
