import { cpusText } from "../formats/docker-format.js";
import { sha256 } from "../formats/sha256.js";
import type { Plan } from "../model/plan.js";
import type { PlannedService } from "../model/service.js";
import { traitsOf } from "../networks.js";
import { bindText } from "./bind-text.js";
import type { Desired, DesiredContainer } from "./types.js";

/**
 * Returns the desired state from the plan alone. Image IDs, keys and the network ID exist only in the state, so they
 * are not compared.
 */
export function desiredByPlan(plan: Plan): Desired {
  return {
    stack: plan.stack,
    containers: plan.services.map(containerByPlan),
    images: [],
    volumes: plan.services.flatMap(({ server, volumes }) => volumes.map(({ name }) => ({ server, name }))),
    bridges: (plan.bridges ?? []).map(({ server, name, subnet }) => ({ server, name, subnet })),
    hosts: plan.servers.map(({ name }) => ({ server: name, bootstrapped: [] })),
  };
}

/** Returns a service's network settings: host networking, or a bridge with published ports. */
function connectionOf({ bridge, ports, binds = [] }: PlannedService) {
  return {
    network: bridge ? "bridge" : "host",
    ...(bridge
      ? {
          bridges: [bridge.network],
          ports: Object.fromEntries(
            ports.map(({ address, listenAddress = address, port, target = port }) => [
              `${listenAddress}:${port}`,
              String(target),
            ]),
          ),
        }
      : {}),
    ...(binds.length > 0
      ? { binds: Object.fromEntries(binds.map(({ path, from, access }) => [path, bindText(from, access)])) }
      : {}),
  };
}

function containerByPlan(service: PlannedService): DesiredContainer {
  const { server, container, command, env, hosts, volumes, limits, files, secrets } = service;
  const { stateDependent = [] } = traitsOf(service.role);
  return {
    server,
    name: container,
    settings: {
      // A command with a password is masked in the plan. Comparing it would report drift and print the command.
      ...(command.length > 0 && secrets?.command === undefined ? { command } : {}),
      env,
      hosts,
      volumes: Object.fromEntries(volumes.map(({ name, path }) => [path, name])),
      ...connectionOf(service),
      memoryMiB: limits.memoryMiB,
      // Without a CPU limit, Docker reports 0.
      cpus: limits.cpuLimit === undefined ? 0 : Number(cpusText(limits.cpuLimit)),
      restart: "unless-stopped",
    },
    files: Object.fromEntries(
      files.flatMap(({ path, source }) =>
        source.kind === "text" && !stateDependent.includes(path) ? [[path, sha256(source.text)]] : [],
      ),
    ),
  };
}
