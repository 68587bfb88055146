import { everyContainer } from "./container.js";
import type { PlannedService } from "./model/service.js";

/** A planned service with the fields that only some kinds have and that the first specifications contained. */
export interface SpecifiedService extends PlannedService {
  readonly clientPort?: number;
  readonly organization?: string;
  readonly grpcPort?: number;
  readonly operationsPort?: number;
  readonly chaincodeHost?: string;
  readonly httpPort?: number;
}

/**
 * Everything that is planned for a service, in the form that preflight hashes since version 1. Unlike
 * {@link containerSpecV1}, it includes the sources of the files and the ready checks. It is frozen in the same way.
 */
export function plannedV1(service: SpecifiedService): object {
  const files = service.files.map(({ path, mode, source }) => ({ path, mode, source }));
  return listV1(service, files, service.ready);
}

/**
 * Version 1 of the text that is hashed into a container's label `consortium.spec`: what makes the container what it is.
 *
 * Frozen: the fields, their order and the order within `env`, `hosts` and other maps all count. A different text
 * replaces every running container. The plan may change around it. If a container gets something that is not in this
 * list, add it in a version 2, used only for the services that have it.
 */
export function containerSpecV1(service: SpecifiedService): string {
  // A change of the ready checks must not replace the container, and the content of files is hashed separately.
  const files = service.files.map(({ path, mode }) => ({ path, mode }));
  return JSON.stringify(listV1(service, files, undefined));
}

/** The log options that version 1 implies. Others must change the text, because the provider does not compare them. */
const logOptsV1 = '{"max-file":"5","max-size":"50m"}';

/** The frozen list. JSON leaves out what is undefined. */
function listV1(service: SpecifiedService, files: readonly object[], ready: PlannedService["ready"]): object {
  const { name, container, role, phase, server, image, command, env, hosts, stopSeconds } = service;
  const { volumes, ports, limits, bridge, healthcheck, options, binds, secrets } = service;
  // A sealer's number is in its files.
  const id = role === "fisco-node" ? undefined : service.memberId;
  const { clientPort, organization, grpcPort, operationsPort, chaincodeHost, httpPort } = service;
  const { placed, placedMaterial } = service;
  return {
    ...{ name, container, role, phase, server, image, command, env, hosts },
    volumes: volumes.map(({ name, path, access, frozen, alsoAt }) => ({
      ...{ name, path, access, frozen },
      alsoAt: alsoAt?.map(({ path, access }) => ({ path, access })),
    })),
    files,
    ports: ports.map(({ name, port, exposure, address, authority, target }) => ({
      ...{ name, port, exposure, address, authority, target },
    })),
    limits: {
      memoryMiB: limits.memoryMiB,
      cpus: limits.cpus,
      cpuWeight: limits.cpuWeight,
      openFiles: limits.openFiles,
      heapMiB: limits.heapMiB,
    },
    ...{ stopSeconds, id, clientPort, organization, grpcPort, operationsPort, chaincodeHost, httpPort },
    bridge: bridge && { network: bridge.network, aliases: bridge.aliases },
    healthcheck: healthcheck && {
      test: healthcheck.test,
      intervalSeconds: healthcheck.intervalSeconds,
      timeoutSeconds: healthcheck.timeoutSeconds,
      retries: healthcheck.retries,
      startSeconds: healthcheck.startSeconds,
    },
    // The position of `ready` is frozen too: version 1 had it before the options for the console, after them for the
    // others.
    ...(role === "fisco-console" ? { ready } : {}),
    options: options && {
      entrypoint: options.entrypoint,
      workingDir: options.workingDir,
      user: options.user,
      hostname: options.hostname,
      privileged: options.privileged,
      init: options.init,
      tty: options.tty,
      stdin: options.stdin,
      readOnly: options.readOnly,
      capabilities: options.capabilities && {
        add: options.capabilities.add,
        drop: options.capabilities.drop,
      },
      devices: options.devices?.map(({ from, path, permissions }) => ({ from, path, permissions })),
      securityOptions: options.securityOptions,
      shmMiB: options.shmMiB,
      stopSignal: options.stopSignal,
      sysctls: options.sysctls,
      tmpfs: options.tmpfs,
      ulimits: options.ulimits,
      dns: options.dns,
      groups: options.groups,
    },
    ready,
    binds: binds?.map(({ from, path, access }) => ({ from, path, access })),
    ...{ placed, placedMaterial },
    secrets: secrets && {
      env: secrets.env,
      command: secrets.command,
      entrypoint: secrets.entrypoint,
      healthcheck: secrets.healthcheck,
    },
    logOpts: JSON.stringify(everyContainer.logOpts) === logOptsV1 ? undefined : everyContainer.logOpts,
  };
}
