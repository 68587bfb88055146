import type { Duplex } from "node:stream";
import type { AuxiliaryContainer, ContainerState } from "./docker/container-state.js";
import type { HostOrPod } from "./pod.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";

/** A container and its server. */
export interface ServiceLocation {
  readonly container: string;
  readonly server: HostOrPod;
}

/** A handle for a deployed service. All methods throw if the server or its container engine is unreachable. */
export interface ServiceHandle {
  /** Returns its container's state. */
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
  /** Returns the containers of this role that serve it, running or not. */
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
