import type { Duplex } from "node:stream";
import type { ConnectionPool } from "../connection-pool.js";
import { limits } from "../limits.js";
import { asHost } from "../pod.js";
import type { Runtime, ServiceHandle } from "../runtime.js";
import { rootShell } from "../shell.js";
import { type Connection, commandLine, type ExecOptions, type ExecResult } from "../ssh/index.js";
import { quote } from "../ssh/quote.js";
import {
  containerState,
  failedHealthCheck,
  lastLogLines,
  listAuxiliaryContainers,
  runHealthCheck,
} from "./container.js";
import type { AuxiliaryContainer, ContainerState } from "./container-state.js";

/** Returns the runtime for Docker containers, accessed over SSH. */
export function dockerRuntime(connections: Pick<ConnectionPool, "to">): Runtime {
  return {
    async to({ container, server }) {
      const host = asHost(server);
      return new DockerService(await connections.to(host), container, host.ssh.user);
    },
  };
}

class DockerService implements ServiceHandle {
  readonly #link: Connection;
  readonly #container: string;
  readonly #user: string;

  constructor(connection: Connection, container: string, user: string) {
    this.#link = connection;
    this.#container = container;
    this.#user = user;
  }

  state(): Promise<ContainerState> {
    return containerState(this.#link, this.#container);
  }

  checkPasses(): Promise<boolean> {
    return runHealthCheck(this.#link, this.#container);
  }

  failedCheck(): Promise<string | undefined> {
    return failedHealthCheck(this.#link, this.#container);
  }

  dial(host: string, port: number): Promise<Duplex> {
    return this.#link.connectTcp(host, port);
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
    return this.#link.exec(rootShell(this.#user), { stdin: script, timeoutSeconds: limits.programSeconds });
  }

  run(
    words: readonly string[],
    { stdin, timeoutSeconds = limits.programSeconds }: Pick<ExecOptions, "stdin" | "timeoutSeconds"> = {},
  ): Promise<ExecResult> {
    const open = stdin === undefined ? [] : ["-i"];
    return this.#link.exec(commandLine(["docker", "exec", ...open, this.#container, ...words]), {
      timeoutSeconds,
      ...(stdin === undefined ? {} : { stdin }),
    });
  }

  auxiliaryContainers(role: string): Promise<AuxiliaryContainer[]> {
    return listAuxiliaryContainers(this.#link, this.#container, role);
  }

  lastLines(): Promise<string> {
    return lastLogLines(this.#link, this.#container);
  }

  async searchLog(words: string): Promise<string> {
    const name = quote(this.#container);
    const since = `"$(docker inspect --format '{{.State.StartedAt}}' ${name})"`;
    const { stdout } = await this.#link.exec(
      `docker logs --since ${since} ${name} 2>&1 | grep -F ${quote(words)} || true`,
      { timeoutSeconds: limits.logSeconds },
    );
    return stdout;
  }
}
