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
export type ContainerAction = "start" | "stop" | "restart";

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
  /** Runs the container's health check immediately. Returns false if the container has no health check. */
  checkPasses(): Promise<boolean>;
  /** Returns the output of the last health check if it failed, otherwise undefined. */
  failedCheck(): Promise<string | undefined>;
  /** Opens a TCP connection from the service's server, e.g. to that server's loopback address. */
  dial(host: string, port: number): Promise<Duplex>;
  /** Like `dial`, for an address outside the stack. A pod has none, because a port forward cannot leave its cluster. */
  dialExternal?(host: string, port: number): Promise<Duplex>;
  /** Checks whether the service accepts connections on the port. */
  listens(port: number): Promise<boolean>;
  /** Connects from the container's network namespace. A non-zero status means that the address is unreachable. */
  dialInside(host: string, port: number): Promise<ExecResult>;
  /** Runs a command in the container. A non-zero exit status is returned, not thrown. */
  run(words: readonly string[], options?: Pick<ExecOptions, "stdin" | "timeoutSeconds">): Promise<ExecResult>;
  /** Runs an operator's command in the container, with standard input open. A non-zero exit status is not an error. */
  exec(words: readonly string[], streams: Omit<ExecOptions, "env">): Promise<ExecResult>;
  /** Starts, stops or restarts the service. The containers of a pod start and stop together. */
  perform(action: ContainerAction, service: Omit<ActionTarget, "container">): Promise<void>;
  /** Removes the container or workload if it exists, and retains named volumes. @param name used in messages */
  remove(name: string): Promise<void>;
  /** Streams the log. `read` mode ends after the last existing line; `follow` mode ends when the container stops. */
  logs(range: LogRange, mode: "read" | "follow", signal?: AbortSignal): AsyncIterable<LogLine>;
  /** Returns the service's auxiliary containers with this role, including stopped ones. */
  auxiliaryContainers(role: string): Promise<AuxiliaryContainer[]>;
  /** Returns the container's last log lines. */
  lastLines(): Promise<string>;
  /** Returns the lines in the range that contain `words` and were logged since the container last started. */
  searchLog(words: string, range?: Pick<LogRange, "tail">): Promise<string>;
  /** Returns why the disk of one of the service's volumes accepts no write, or undefined if all do. */
  writeFailure(volumes: readonly string[]): Promise<string | undefined>;
  /** Returns those of these volumes that Docker created because they were missing. A pod's init container checks that itself. */
  unlabelledVolumes?(names: readonly string[]): Promise<string[]>;
}

/**
 * Access to deployed services, independent of Docker or Kubernetes. For the servers themselves and their files, use SSH
 * connections.
 */
export interface Runtime {
  /** @throws SshError if the service's server is unreachable */
  to(service: ServiceLocation): Promise<ServiceHandle>;
}

/** The platform-specific operations that need no connection to a service's server, so they work while it is down. */
export interface Platform {
  /** The platform's name in messages. */
  readonly name: "Docker" | "Kubernetes";
  /** The word that messages use for a service's location. */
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
  /** Waits for a service outside a quorum, on a platform that itself refuses to start it on emptied volumes. */
  startGuarded?(start: GuardedStart): Promise<void>;
}

/** The start of a service whose volumes must keep their data. */
export interface GuardedStart {
  readonly volumes: readonly string[];
  /** Set if the operator has accepted a start without the data. */
  readonly mayBeEmpty: boolean;
  /** Waits until the service is ready. */
  readonly wait: () => Promise<void>;
  /** The message of the error if the volumes have lost their data. */
  readonly lost: string;
}
