/** The state of a container. */
export interface ContainerState {
  /**
   * Docker's status (`running`, `exited`, `restarting`, …), `absent`, or `unknown` when the server was not reached.
   * In a pod also `waiting`.
   */
  readonly status: string;
  /** How often Docker has restarted it since it was created. */
  readonly restarts: number;
  readonly exitCode?: number;
  /** Its memory limit was reached, and the kernel ended its program. Docker may have started it again since. */
  readonly outOfMemory?: true;
  /** Result of its Docker health check, if it has one: `healthy`, `starting`, `unhealthy`. */
  readonly health?: string;
  /** Why a container in a pod does not run. */
  readonly obstacle?: Obstacle;
  /** Its label `consortium.spec`. */
  readonly spec?: string;
}

/** What keeps a pod's container from running. */
export interface Obstacle {
  readonly kind: "scheduling" | "image-pull" | "create-failed" | "volume-emptied" | "node-down";
  /** In the cluster's own words. */
  readonly says: string;
}

/** A container of its own that works for one service, such as a peer's chaincode. */
export interface Guest {
  /** Whether it runs and passes its readiness probe, if it has one. */
  readonly ready: boolean;
  /** `NAME=value`. May hold secrets. */
  readonly env: readonly string[];
}
