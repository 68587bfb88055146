import { Duplex, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { readRecordScript } from "../../../src/actions/records/server-record.js";
import type { StackInput } from "../../../src/config/schema.js";
import type { CommandContext } from "../../../src/operations/command-context.js";
import { ConnectionPool } from "../../../src/runtime/connection-pool.js";
import { dockerRuntime } from "../../../src/runtime/docker/runtime.js";
import type { Connection, ExecOptions, ExecResult } from "../../../src/runtime/ssh/index.js";
import { planNetwork } from "../../../src/topology/plan/plan.js";
import { referenceStack, settingsOf } from "../topology/stack.js";

/** The state of a container and, for a ZooKeeper server, its mode. */
export interface Container {
  status: "running" | "exited";
  mode?: "leader" | "follower";
}

/** Fake servers of the reference network, with minimal Docker, ZooKeeper and HTTP responses. */
export class FakeServers {
  /** Containers by service. A service without an entry has no container. */
  readonly containers = new Map<string, Container>();
  /** The commands that Docker received, in order, e.g. `restart zookeeper2`. */
  readonly told: string[] = [];
  /** Services that start but never become ready. */
  readonly broken = new Set<string>();
  /** Services for which every Docker command fails. */
  readonly refused = new Set<string>();
  /** The journal's replica, identical on every server. */
  record: string | undefined;
  /** The output of other read-only scripts. Returns undefined for any other script. */
  read: (script: string) => string | undefined = () => undefined;
  /** All scripts that are not known to be read-only, including those for leases. */
  readonly writes: string[] = [];
  readonly context: CommandContext;

  constructor(stack: StackInput = referenceStack()) {
    const plan = planNetwork(settingsOf(stack), { stack: "dev" });
    const connections = new ConnectionPool();
    connections.to = async ({ name }) => this.#connection(name);
    this.context = { plan, connections, runtime: dockerRuntime(connections), clients: {} };
    for (const { name } of plan.services) this.containers.set(name, { status: "running" });
  }

  /** Sets the modes of the three ZooKeeper servers: `L` leader, `F` follower, `s` running but not serving. */
  elect(modes: string): void {
    [...modes].forEach((letter, i) => {
      const mode = letter === "L" ? "leader" : letter === "F" ? "follower" : undefined;
      this.containers.set(`zookeeper${i + 1}`, { status: "running", ...(mode ? { mode } : {}) });
    });
  }

  /** Returns a connection to a server that also runs the scripts on its stdin. */
  connectionTo(server: string): Connection {
    const connection = this.#connection(server);
    return {
      ...connection,
      exec: (command, { stdin = "" } = {}) =>
        connection.exec(command, { stdin: stdin instanceof Readable ? stdin : Readable.from([stdin]) }),
    };
  }

  #connection(server: string): Connection {
    return {
      exec: async (command, { stdin }: ExecOptions = {}) =>
        command === "sh -s" && stdin instanceof Readable
          ? this.#runScript(await text(stdin))
          : this.#docker(command),
      connectUnix: async () => respondingSocket((request) => this.#inspect(request)),
      connectTcp: async () => {
        const own = this.context.plan.services.find((service) => service.server === server);
        return respondingSocket((word) =>
          word.startsWith("GET ") ? "HTTP/1.0 200 OK\r\n\r\n" : this.#zookeeper(own?.name ?? "", word),
        );
      },
      close: async () => {},
    };
  }

  #docker(command: string): ExecResult {
    const [, action = "", name = ""] = /^docker (\w+) .*?'?dev-([^' ]+)'?$/.exec(command) ?? [];
    const container = this.containers.get(name);
    if (!container) return { code: 1, stdout: "", stderr: `No such container: ${name}` };
    this.told.push(`${action} ${name}`);
    if (this.refused.has(name)) return { code: 1, stdout: "", stderr: "engine is busy" };
    const led = container.mode === "leader";
    delete container.mode;
    container.status = action === "stop" ? "exited" : "running";
    if (led) this.#electNewLeader();
    if (action !== "stop" && name.startsWith("zookeeper") && !this.broken.has(name))
      container.mode = "follower";
    return { code: 0, stdout: "", stderr: "" };
  }

  /** Simulates a script that runs as root. */
  #runScript(script: string): ExecResult {
    const { stack } = this.context.plan;
    const ok = { code: 0, stdout: "", stderr: "" };
    if (script === readRecordScript("journal", stack)) {
      const record = this.record === undefined ? "" : `record ${this.record}\n`;
      return { ...ok, stdout: `network 3f9a\n${record}` };
    }
    const stdout = this.read(script);
    if (stdout !== undefined) return { ...ok, stdout };
    this.writes.push(script);
    if (script.includes("journal.json")) this.record = /^printf .* '(\{.*\})' >/m.exec(script)?.[1];
    return ok;
  }

  #electNewLeader(): void {
    for (const container of this.containers.values())
      if (container.mode === "follower") {
        container.mode = "leader";
        return;
      }
  }

  #inspect(request: string): string {
    const name = /\/containers\/dev-([^/]+)\/json/.exec(request)?.[1] ?? "";
    const container = this.containers.get(decodeURIComponent(name));
    if (!container) return "HTTP/1.0 404 Not Found\r\n\r\n{}";
    const running = container.status === "running";
    const state = { Status: container.status, ExitCode: running ? 0 : 143, Running: running };
    return `HTTP/1.0 200 OK\r\n\r\n${JSON.stringify({ State: state, RestartCount: 0, Config: { Labels: {} } })}`;
  }

  #zookeeper(name: string, word: string): string {
    const mode = this.containers.get(name)?.mode;
    if (mode === undefined) return "This ZooKeeper instance is not currently serving requests\n";
    return word === "srvr" ? `Mode: ${mode}\n` : "";
  }
}

/** Creates a socket that responds to a request and closes. */
function respondingSocket(response: (request: string) => string): Duplex {
  const socket: Duplex = new Duplex({
    read() {},
    write(chunk: Buffer, _encoding, done) {
      socket.push(response(chunk.toString()));
      socket.push(null);
      done();
    },
  });
  return socket;
}
