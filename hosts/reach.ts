import type { Duplex } from "node:stream";
import type { ContainerState, Guest } from "./docker/container-state.js";
import type { HostOrPod } from "./pod.js";
import type { ExecOptions, ExecResult } from "./ssh/index.js";

/** A container and its server. */
export interface Located {
  readonly container: string;
  readonly server: HostOrPod;
}

/** A running service that programs can reach. All methods throw when the server or its engine cannot be reached. */
export interface ReachedService {
  /** State of its container, from its container engine. */
  state(): Promise<ContainerState>;
  /** Runs its container's own health check now. Also false when it has none. */
  checkPasses(): Promise<boolean>;
  /** Output of that check when it last failed; undefined when it passes. */
  failedCheck(): Promise<string | undefined>;
  /** Opens a connection from its server, e.g. to the server's loopback address. */
  dial(host: string, port: number): Promise<Duplex>;
  /** Whether its own program accepts connections at its port. */
  listens(port: number): Promise<boolean>;
  /** Dials from its container's own network. A status other than 0: the container does not reach the address. */
  dialInside(host: string, port: number): Promise<ExecResult>;
  /** Runs a program in its container. A status other than 0 is a result, not an error. */
  run(words: readonly string[], options?: Pick<ExecOptions, "stdin" | "timeoutSeconds">): Promise<ExecResult>;
  /** The containers of this role that exist for it, running or not. */
  guests(role: string): Promise<Guest[]>;
  /** The last lines it has logged. */
  lastLines(): Promise<string>;
  /** Lines that contain `words`, from its log since the last start of its container. */
  logged(words: string): Promise<string>;
}

/**
 * Access to running services. Callers do not need to know what the services run on. Servers themselves, and files kept
 * beside services, are reached through links.
 */
export interface Reach {
  /** @throws SshError when its server cannot be asked */
  to(service: Located): Promise<ReachedService>;
}
