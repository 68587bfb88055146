/** The state of a container. */
export interface ContainerState {
  /**
   * Docker's status (`running`, `exited`, `restarting`, …), `absent`, or `unknown` if the server is unreachable.
   * A container in a pod can also be `waiting`.
   */
  readonly status: string;
  /** The number of times that Docker has restarted the container since its creation. */
  readonly restarts: number;
  /** When Docker started the running process, in RFC 3339. Absent for a pod, and unless the status is `running`. */
  readonly startedAt?: string;
  /** The exit status of the last process. Absent while a process exists. */
  readonly exitCode?: number;
  /** Whether the process was OOM-killed. Docker may have restarted the container since then. */
  readonly outOfMemory?: true;
  /** The status of the Docker health check, if there is one: `healthy`, `starting` or `unhealthy`. */
  readonly health?: string;
  /** The reason why a container in a pod is not running. */
  readonly obstacle?: WaitingReason;
  /** The value of the container's `consortium.spec` label. */
  readonly spec?: string;
}

/** A container with its state. */
export interface ObservedContainer extends ContainerState {
  readonly name: string;
  /** Image ID, `sha256:…`. */
  readonly image: string;
  /** The labels `consortium.service` and `consortium.role`. Absent for unmanaged containers. */
  readonly service?: string;
  readonly role?: string;
  /** The error from Docker's last failed start attempt, if any. */
  readonly startProblem?: string;
  /** Uptime in seconds. Absent if the container is not running. */
  readonly upSeconds?: number;
}

/** The reason why a pod's container cannot run. */
export interface WaitingReason {
  readonly kind: "scheduling" | "image-pull" | "create-failed" | "volume-emptied" | "node-down";
  /** The cluster's original message. */
  readonly message: string;
}

/** A separate container that serves one service, such as a peer's chaincode. */
export interface AuxiliaryContainer {
  /** Whether the container is running and passes its readiness probe, if it has one. */
  readonly ready: boolean;
  /** Environment variables as `NAME=value`. They may contain secrets. */
  readonly env: readonly string[];
}
