/** A consenter in a channel configuration. */
export interface Consenter {
  readonly host: string;
  readonly port: number;
  /** The consenter's TLS certificate, PEM. On Raft, consenters identify each other by this certificate's key. */
  readonly certificate: string;
}
