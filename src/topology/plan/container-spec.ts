import { containerDefaults } from "./container.js";
import type { PlannedService } from "./model/service.js";

/**
 * Returns the planned service in the form that preflight hashes (version 1). Unlike {@link containerSpecV1}, it
 * includes file sources and readiness checks. Its format must not change either.
 */
export function plannedV1(service: PlannedService): object {
  const files = service.files.map(({ path, mode, source }) => ({ path, mode, source }));
  return listV1(service, files, service.ready);
}

/**
 * Returns version 1 of the text that is hashed into the container label `consortium.spec`.
 *
 * Do not change the format: the fields, their order and the key order of `env`, `hosts` and other maps all affect the
 * hash, and a different hash replaces every running container. Add new container settings in a version 2, used only for
 * the services that have them.
 */
export function containerSpecV1(service: PlannedService): string {
  // Changing readiness checks must not replace the container. File contents are hashed separately.
  const files = service.files.map(({ path, mode }) => ({ path, mode }));
  return JSON.stringify(listV1(service, files, undefined));
}

/** Returns the fields of version 1 in their fixed order. Undefined values are omitted when they are serialised. */
function listV1(service: PlannedService, files: readonly object[], ready: PlannedService["ready"]): object {
  const { name, container, role, phase, server, image, command, env, hosts, stopSeconds } = service;
  const { volumes, ports, limits, bridge, healthcheck, options, binds, secrets } = service;
  const { placed, placedMaterial } = service;
  return {
    name,
    container,
    role,
    phase,
    server,
    image,
    command,
    env,
    hosts,
    volumes: volumes.map(({ name, path, access, frozen, alsoAt }) => ({
      name,
      path,
      access,
      frozen,
      alsoAt: alsoAt?.map(({ path, access }) => ({ path, access })),
    })),
    files,
    ports: ports.map(({ name, port, exposure, address, authority, target, listenAddress }) => ({
      name,
      port,
      exposure,
      address,
      authority,
      target,
      listenAddress,
    })),
    limits: {
      memoryMiB: limits.memoryMiB,
      cpus: limits.cpus,
      cpuWeight: limits.cpuWeight,
      openFiles: limits.openFiles,
      heapMiB: limits.heapMiB,
      cpuLimit: limits.cpuLimit,
    },
    stopSeconds,
    id: service.memberId,
    bridge: bridge && { network: bridge.network, aliases: bridge.aliases },
    healthcheck: healthcheck && {
      test: healthcheck.test,
      intervalSeconds: healthcheck.intervalSeconds,
      timeoutSeconds: healthcheck.timeoutSeconds,
      retries: healthcheck.retries,
      startSeconds: healthcheck.startSeconds,
    },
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
    placed,
    placedMaterial,
    secrets: secrets && {
      env: secrets.env,
      command: secrets.command,
      entrypoint: secrets.entrypoint,
      healthcheck: secrets.healthcheck,
    },
    // The Docker provider ignores changes to them.
    logOpts: containerDefaults.logOpts,
  };
}
