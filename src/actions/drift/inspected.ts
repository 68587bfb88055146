import { type InspectedContainer, toObservedContainer } from "../../runtime/docker/inspect.js";
import { labelKey } from "../../runtime/stored-names.js";
import { bindText } from "../../topology/health/drift/bind-text.js";
import { formatPrivileges } from "../../topology/health/drift/privileges.js";
import type { ActualContainer, ContainerSettings } from "../../topology/health/drift/types.js";

/** Converts Docker's description of a container to the form used for comparison. */
export function toActualContainer(inspected: InspectedContainer): ActualContainer {
  return { ...toObservedContainer(inspected), id: inspected.Id, settings: settingsOf(inspected) };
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
          ports: portsOf(HostConfig),
        }),
    ...bindsOf(Mounts),
    memoryMiB: HostConfig.Memory / 1024 ** 2,
    cpus: HostConfig.NanoCpus / 1e9,
    restart: HostConfig.RestartPolicy.Name,
  };
}

/** Maps each published host address to its container port. */
function portsOf({ PortBindings }: InspectedContainer["HostConfig"]): Record<string, string> {
  return Object.fromEntries(
    Object.entries(PortBindings ?? {}).flatMap(([inside, bound]) =>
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
