import type { ConnectionPool } from "../connection-pool.js";
import { probeDisks } from "../disk-probe.js";
import { dialFrom, type Host } from "../host.js";
import { limits, scaled } from "../limits.js";
import { asHost } from "../pod.js";
import type { ActionTarget, ContainerAction, Platform, Runtime, ServiceHandle } from "../runtime.js";
import { asRoot, dockerOf, outputOf, rootShell } from "../shell.js";
import { type Connection, commandLine, describeTarget } from "../ssh/index.js";
import { quote } from "../ssh/quote.js";
import { volumeDirectory } from "../volume-directory.js";
import {
  containerState,
  failedHealthCheck,
  lastLogLines,
  listAuxiliaryContainers,
  runHealthCheck,
} from "./container.js";
import { dockerLogs } from "./logs.js";

/** Returns the runtime for Docker containers, accessed over SSH. */
export function dockerRuntime(connections: Pick<ConnectionPool, "to">): Runtime {
  return {
    async to({ container, server }) {
      const host = asHost(server);
      return dockerServiceHandle(await connections.to(host), container, host);
    },
  };
}

/** Returns the platform of a server. */
export function dockerPlatform({ name, ssh }: Host): Platform {
  return {
    name: "Docker",
    unit: "server",
    logCommand(container) {
      const jump = ssh.jump ? ["-J", describeTarget(ssh.jump)] : [];
      const proxy = ssh.proxyCommand ? ["-o", `ProxyCommand=${ssh.proxyCommand}`] : [];
      const login = [
        ...jump,
        ...proxy,
        ...(ssh.keyFile ? ["-i", ssh.keyFile] : []),
        "-p",
        String(ssh.port),
        `${ssh.user}@${ssh.host}`,
      ];
      return commandLine(["ssh", ...login, "docker", "logs", "--tail", "200", container]);
    },
    logHint: (stack, service) =>
      `to see the log, run on server ${service.server}: docker logs --tail 50 ${stack}-${service.name}`,
    removalCommand: (container, volume) =>
      `run on ${name}: docker rm -f ${container} && docker volume rm ${volume}`,
    volumeName: (volume) => volume,
    // A named volume outlives its container.
    requireDurableVolumes: async () => {},
  };
}

/** Extra time in seconds that a Docker command may take beyond the service's stop timeout. */
const dockerSeconds = scaled(60);

/** Returns the Docker command for an action, with the service's stop timeout where it applies. */
export function actionCommand(
  action: ContainerAction,
  { container, stopSeconds }: ActionTarget,
  user: string,
): string {
  const time = action === "start" ? [] : ["-t", String(stopSeconds)];
  return `${dockerOf(user)} ${commandLine([action, ...time, container])}`;
}

/** Returns the `docker exec` command line for an operator's command. */
export function execCommand(user: string, container: string, words: readonly string[]): string {
  return `${dockerOf(user)} ${commandLine(["exec", "-i", container, ...words])}`;
}

function dockerServiceHandle(connection: Connection, container: string, server: Host): ServiceHandle {
  const { user } = server.ssh;
  const dialInside = (host: string, port: number) => {
    // Use the server's tools, because the container may have none.
    const script = [
      "set -eu",
      `pid=$(docker inspect --format '{{.State.Pid}}' ${quote(container)})`,
      `timeout ${limits.answerSeconds} nsenter --target "$pid" --net bash -c 'exec 3<>"/dev/tcp/$1/$2"' dial ${quote(host)} ${port}`,
      "",
    ].join("\n");
    return connection.exec(rootShell(user), { stdin: script, timeoutSeconds: limits.programSeconds });
  };
  return {
    state: () => containerState(connection, container),
    checkPasses: () => runHealthCheck(connection, container),
    failedCheck: () => failedHealthCheck(connection, container),
    dial: (host, port) => dialFrom(server, connection, host, port),
    dialExternal: (host, port) => dialFrom(server, connection, host, port),
    listens: async (port) => (await dialInside("127.0.0.1", port)).code === 0,
    dialInside,
    run(words, { stdin, timeoutSeconds = limits.programSeconds } = {}) {
      const open = stdin === undefined ? [] : ["-i"];
      return connection.exec(commandLine(["docker", "exec", ...open, container, ...words]), {
        timeoutSeconds,
        ...(stdin === undefined ? {} : { stdin }),
      });
    },
    exec: (words, streams) => connection.exec(execCommand(user, container, words), streams),
    async perform(action, { name, stopSeconds }) {
      const command = actionCommand(action, { name, container, stopSeconds }, user);
      const result = await connection.exec(command, { timeoutSeconds: stopSeconds + dockerSeconds });
      outputOf(server.name, `${action} of ${name}`, result);
    },
    async remove(name) {
      const result = await connection.exec(`${dockerOf(user)} rm -f -v ${quote(container)}`);
      if (!result.stderr.includes("No such container")) outputOf(server.name, `removing ${name}`, result);
    },
    logs: (range, mode, signal) => dockerLogs(connection, container, range, mode, signal),
    auxiliaryContainers: (role) => listAuxiliaryContainers(connection, container, role),
    lastLines: () => lastLogLines(connection, container),
    writeFailure: (volumes) =>
      probeDisks(
        (script, options) => connection.exec(asRoot(user, script), options),
        volumes.map((volume) => `"$(${volumeDirectory(volume)})"`),
      ),
    async unlabelledVolumes(names) {
      const command = commandLine([
        "docker",
        "volume",
        "inspect",
        "--format",
        "{{if not .Labels}}{{.Name}}{{end}}",
        ...names,
      ]);
      const printed = outputOf(container, "inspecting its volumes", await connection.exec(command));
      return names.filter((name) => printed.split("\n").includes(name));
    },
    async searchLog(words, { tail } = {}) {
      const since = `"$(docker inspect --format '{{.State.StartedAt}}' ${quote(container)})"`;
      const last = tail === undefined ? "" : ` --tail ${tail}`;
      const command = `docker logs --since ${since}${last} ${quote(container)} 2>&1 | grep -F ${quote(words)} || true`;
      return (await connection.exec(command, { timeoutSeconds: limits.logSeconds })).stdout;
    },
  };
}
