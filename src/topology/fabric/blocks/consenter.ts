/** A consenter in a channel configuration. */
export interface Consenter {
  readonly host: string;
  readonly port: number;
  /** Its TLS certificate, PEM. On Raft, the other consenters identify it by this certificate's key. */
  readonly certificate: string;
}
