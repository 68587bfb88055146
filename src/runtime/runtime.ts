import type { Duplex } from "node:stream";
import type { AuxiliaryContainer, ContainerState } from "./docker/container-state.js";
import type { LogLine, LogRange } from "./docker/logs.js";
import type { HostOrPod } from "./pod.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";

/** A container and its server. */
export interface ServiceLocation {
  readonly container: string;
  readonly server: HostOrPod;
}

/** A container lifecycle action. */
export type Action = "start" | "stop" | "restart";

/** The service that an action applies to. */
export interface ActionTarget {
  /** The service's name, for messages. */
  readonly name: string;
  readonly container: string;
  /** Time between SIGTERM and SIGKILL. A pod uses its own grace period. */
  readonly stopSeconds: number;
}

/** A handle for a deployed service. All methods throw if the server or its container engine is unreachable. */
export interface ServiceHandle {
  /** Returns the state of the service's container. */
  state(): Promise<ContainerState>;
  /** Runs its container's health check immediately. Returns false if it has none. */
  checkPasses(): Promise<boolean>;
  /** Returns the output of the last health check if it failed, otherwise undefined. */
  failedCheck(): Promise<string | undefined>;
  /** Opens a connection from its server, e.g. to the server's loopback address. */
  dial(host: string, port: number): Promise<Duplex>;
  /** Checks whether its process accepts connections on the port. */
  listens(port: number): Promise<boolean>;
  /** Connects from its container's network namespace. A non-zero status means that the address is unreachable. */
  dialInside(host: string, port: number): Promise<ExecResult>;
  /** Runs a command in its container. A non-zero status is returned, not thrown. */
  run(words: readonly string[], options?: Pick<ExecOptions, "stdin" | "timeoutSeconds">): Promise<ExecResult>;
  /** Runs a command in its container for an operator, with standard input open. A non-zero status is returned. */
  exec(words: readonly string[], streams: Omit<ExecOptions, "env">): Promise<ExecResult>;
  /** Starts, stops or restarts the service. The containers of a pod start and stop together. */
  perform(action: Action, service: Omit<ActionTarget, "container">): Promise<void>;
  /** Removes its container or workload, if it exists. Named volumes are retained. @param name for messages */
  remove(name: string): Promise<void>;
  /** Streams its log: to the end in `read` mode, until the container stops in `follow` mode. */
  logs(range: LogRange, mode: "read" | "follow", signal?: AbortSignal): AsyncIterable<LogLine>;
  /** Returns the service's auxiliary containers with this role, including stopped ones. */
  auxiliaryContainers(role: string): Promise<AuxiliaryContainer[]>;
  /** Returns its last log lines. */
  lastLines(): Promise<string>;
  /** Returns the log lines that contain `words`, since its container last started. */
  searchLog(words: string): Promise<string>;
}

/**
 * Access to deployed services, independent of Docker or Kubernetes. For the servers themselves and their files, use SSH
 * connections.
 */
export interface Runtime {
  /** @throws SshError if its server is unreachable */
  to(service: ServiceLocation): Promise<ServiceHandle>;
}

/** The part of a runtime that needs no connection to a service's server, and so also works while it is down. */
export interface Platform {
  /** The platform's name in messages. */
  readonly name: "Docker" | "Kubernetes";
  /** The noun for the place where a service runs. */
  readonly unit: "server" | "pod";
  /** Returns the command with which an operator reads more of a container's log. */
  logCommand(container: string): string;
  /** Returns a short hint on where to read the log of any service of the stack. */
  logHint(stack: string, service: { readonly name: string; readonly server: string }): string;
  /** Returns instructions for removing a container and one of its planned volumes. */
  removalCommand(container: string, volume: string): string;
  /** Returns the name of the Docker volume or PersistentVolumeClaim for a planned volume. */
  volumeName(volume: string): string;
  /** @throws ClusterError with the remedy if stopping the service would delete its data */
  requireDurableVolumes(): Promise<void>;
}
