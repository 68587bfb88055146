/** The settings of the test stack. */
export interface Spec {
  readonly server: {
    readonly host: string;
    readonly port: number;
    readonly user: string;
    readonly hostKey: string;
  };
  readonly image: string;
  readonly colour: string;
  /** Memory limit in MiB. */
  readonly memory: number;
  /** The container is healthy when this file exists in it. */
  readonly healthyFile: string;
  /** Seconds to wait for the container to become healthy. */
  readonly waitTimeout: number;
  readonly second: boolean;
  /** A secret that must not appear anywhere. If empty, no secret is uploaded. */
  readonly marker: string;
  /** A directory on the server. */
  readonly scratch: string;
  /** A program that connects to the server through `dial`. */
  readonly dialProgram: string;
  readonly unsupported: boolean;
}
