import type { Duplex } from "node:stream";
import type { ConnectionPool } from "../connection-pool.js";
import type { Host } from "../host.js";
import { limits } from "../limits.js";
import { asHost } from "../pod.js";
import type { Action, ActionTarget, Platform, Runtime, ServiceHandle } from "../runtime.js";
import { dockerOf, outputOf, rootShell } from "../shell.js";
import {
  type Connection,
  commandLine,
  describeTarget,
  type ExecOptions,
  type ExecResult,
} from "../ssh/index.js";
import { quote } from "../ssh/quote.js";
import {
  containerState,
  failedHealthCheck,
  lastLogLines,
  listAuxiliaryContainers,
  runHealthCheck,
} from "./container.js";
import type { AuxiliaryContainer, ContainerState } from "./container-state.js";
import { dockerLogs, type LogLine, type LogRange } from "./logs.js";

/** Returns the runtime for Docker containers, accessed over SSH. */
export function dockerRuntime(connections: Pick<ConnectionPool, "to">): Runtime {
  return {
    async to({ container, server }) {
      const host = asHost(server);
      return new DockerService(await connections.to(host), container, host);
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
      const login = [...jump, "-p", String(ssh.port), `${ssh.user}@${ssh.host}`];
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
const dockerSeconds = 60;

/** Returns the Docker command for an action, with the service's stop timeout where it applies. */
export function actionCommand(
  action: Action,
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

class DockerService implements ServiceHandle {
  readonly #connection: Connection;
  readonly #container: string;
  readonly #user: string;
  readonly #server: string;

  constructor(connection: Connection, container: string, server: Host) {
    this.#connection = connection;
    this.#container = container;
    this.#user = server.ssh.user;
    this.#server = server.name;
  }

  state(): Promise<ContainerState> {
    return containerState(this.#connection, this.#container);
  }

  checkPasses(): Promise<boolean> {
    return runHealthCheck(this.#connection, this.#container);
  }

  failedCheck(): Promise<string | undefined> {
    return failedHealthCheck(this.#connection, this.#container);
  }

  dial(host: string, port: number): Promise<Duplex> {
    return this.#connection.connectTcp(host, port);
  }

  async listens(port: number): Promise<boolean> {
    return (await this.dialInside("127.0.0.1", port)).code === 0;
  }

  dialInside(host: string, port: number): Promise<ExecResult> {
    // Use the server's tools, because the container may have none.
    const script = [
      "set -eu",
      `pid=$(docker inspect --format '{{.State.Pid}}' ${quote(this.#container)})`,
      `timeout ${limits.answerSeconds} nsenter --target "$pid" --net bash -c 'exec 3<>"/dev/tcp/$1/$2"' dial ${quote(host)} ${port}`,
      "",
    ].join("\n");
    return this.#connection.exec(rootShell(this.#user), {
      stdin: script,
      timeoutSeconds: limits.programSeconds,
    });
  }

  run(
    words: readonly string[],
    { stdin, timeoutSeconds = limits.programSeconds }: Pick<ExecOptions, "stdin" | "timeoutSeconds"> = {},
  ): Promise<ExecResult> {
    const open = stdin === undefined ? [] : ["-i"];
    return this.#connection.exec(commandLine(["docker", "exec", ...open, this.#container, ...words]), {
      timeoutSeconds,
      ...(stdin === undefined ? {} : { stdin }),
    });
  }

  exec(words: readonly string[], streams: Omit<ExecOptions, "env">): Promise<ExecResult> {
    return this.#connection.exec(execCommand(this.#user, this.#container, words), streams);
  }

  async perform(action: Action, { name, stopSeconds }: Omit<ActionTarget, "container">): Promise<void> {
    const command = actionCommand(action, { name, container: this.#container, stopSeconds }, this.#user);
    const result = await this.#connection.exec(command, { timeoutSeconds: stopSeconds + dockerSeconds });
    outputOf(this.#server, `${action} of ${name}`, result);
  }

  async remove(name: string): Promise<void> {
    const result = await this.#connection.exec(`${dockerOf(this.#user)} rm -f -v ${quote(this.#container)}`);
    if (!result.stderr.includes("No such container")) outputOf(this.#server, `removing ${name}`, result);
  }

  logs(range: LogRange, mode: "read" | "follow", signal?: AbortSignal): AsyncIterable<LogLine> {
    return dockerLogs(this.#connection, this.#container, range, mode, signal);
  }

  auxiliaryContainers(role: string): Promise<AuxiliaryContainer[]> {
    return listAuxiliaryContainers(this.#connection, this.#container, role);
  }

  lastLines(): Promise<string> {
    return lastLogLines(this.#connection, this.#container);
  }

  async searchLog(words: string): Promise<string> {
    const name = quote(this.#container);
    const since = `"$(docker inspect --format '{{.State.StartedAt}}' ${name})"`;
    const { stdout } = await this.#connection.exec(
      `docker logs --since ${since} ${name} 2>&1 | grep -F ${quote(words)} || true`,
      { timeoutSeconds: limits.logSeconds },
    );
    return stdout;
  }
}
