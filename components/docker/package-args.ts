import type * as docker from "@pulumi/docker";
import type * as pulumi from "@pulumi/pulumi";
import { capabilityNames } from "../../src/protocols/formats/docker-format.js";
import { goDuration } from "../../src/protocols/formats/go-duration.js";
import type {
  ContainerOptions,
  Healthcheck,
  PlannedPort,
  PlannedService,
} from "../../src/topology/plan/model/service.js";
import { byName, sortedEntries } from "../../src/topology/plan/names.js";

/** Returns the additional container arguments of a service from a vendor's package. */
export function packageArgs(
  { bridge, ports, healthcheck, options = {} }: PlannedService,
  network: pulumi.Input<string> | undefined,
): Partial<docker.ContainerArgs> {
  return {
    ...(bridge && network !== undefined
      ? {
          // The provider creates the container in Docker's default network and moves it before starting it.
          networkMode: "bridge",
          networksAdvanced: [{ name: network, aliases: [...bridge.aliases].sort(byName) }],
          ports: published(ports),
        }
      : {}),
    ...(healthcheck ? { healthcheck: healthcheckArgs(healthcheck) } : {}),
    ...optionArgs(options),
  };
}

/** Returns the ports in the order that the Docker provider reports: by container port, compared as strings. */
function published(ports: readonly PlannedPort[]): docker.types.input.ContainerPort[] {
  return ports
    .map(({ address, listenAddress: ip = address, port, target = port }) => ({
      internal: target,
      external: port,
      ip,
    }))
    .sort((a, b) => byName(String(a.internal), String(b.internal)) || a.external - b.external);
}

/** Returns a health check in the format that the Docker provider reports, to avoid a spurious diff. */
export function healthcheckArgs({
  test,
  intervalSeconds,
  timeoutSeconds,
  retries,
  startSeconds,
}: Healthcheck): docker.types.input.ContainerHealthcheck {
  return {
    tests: [...test],
    interval: goDuration(intervalSeconds * 1000),
    timeout: goDuration(timeoutSeconds * 1000),
    retries,
    startPeriod: goDuration(startSeconds * 1000),
  };
}

function optionArgs(options: ContainerOptions): Partial<docker.ContainerArgs> {
  const { entrypoint, capabilities, devices, securityOptions, shmMiB, dns, groups } = options;
  const { workingDir, user, hostname, privileged, init, stopSignal, sysctls, tmpfs } = options;
  const { tty, stdin, readOnly } = options;
  return omitUndefined({
    tty,
    stdinOpen: stdin,
    readOnly,
    entrypoints: entrypoint && [...entrypoint],
    workingDir,
    user,
    hostname,
    privileged,
    init,
    capabilities: capabilities && {
      adds: capabilityNames(capabilities.add),
      drops: capabilityNames(capabilities.drop),
    },
    devices: devices?.map(({ from, path, permissions }) => ({
      hostPath: from,
      containerPath: path,
      permissions,
    })),
    securityOpts: securityOptions && [...securityOptions],
    shmSize: shmMiB,
    stopSignal,
    sysctls: sysctls && { ...sysctls },
    tmpfs: tmpfs && { ...tmpfs },
    dns: dns && [...dns],
    groupAdds: groups && [...groups],
  });
}

/** Returns the package's ulimits, except the one for open files. */
export function extraUlimits({ options }: PlannedService): docker.types.input.ContainerUlimit[] {
  return sortedEntries(options?.ulimits ?? {}).map(([name, { soft, hard }]) => ({ name, soft, hard }));
}

/** Returns the bind mounts. The Docker provider lists them in `volumes`, where they come after the data volumes. */
export function bindArgs({ binds = [] }: PlannedService): docker.types.input.ContainerVolume[] {
  return binds.map(({ from, path, access }) => ({
    hostPath: from,
    containerPath: path,
    readOnly: access === "read",
  }));
}

type Present<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

/** Omits undefined fields, because the engine distinguishes them from absent ones. */
function omitUndefined<T extends object>(values: T): Present<T> {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Present<T>;
}
