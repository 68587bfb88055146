/** The state of a container. */
export interface ContainerState {
  /**
   * Docker's status (`running`, `exited`, `restarting`, …), `absent`, or `unknown` if the server is unreachable.
   * A container in a pod can also be `waiting`.
   */
  readonly status: string;
  /** How often Docker has restarted it since it was created. */
  readonly restarts: number;
  readonly exitCode?: number;
  /** Whether its process was OOM-killed. Docker may have restarted it since. */
  readonly outOfMemory?: true;
  /** Result of its Docker health check, if it has one: `healthy`, `starting`, `unhealthy`. */
  readonly health?: string;
  /** The reason why a container in a pod is not running. */
  readonly obstacle?: WaitingReason;
  /** Its label `consortium.spec`. */
  readonly spec?: string;
}

/** The reason why a pod's container cannot run. */
export interface WaitingReason {
  readonly kind: "scheduling" | "image-pull" | "create-failed" | "volume-emptied" | "node-down";
  /** The cluster's original message. */
  readonly says: string;
}

/** A separate container that serves one service, such as a peer's chaincode. */
export interface AuxiliaryContainer {
  /** Whether it runs and passes its readiness probe, if it has one. */
  readonly ready: boolean;
  /** `NAME=value`. May hold secrets. */
  readonly env: readonly string[];
}
