/** A peer's server and ports. All peers are placed before any is planned, because they refer to each other. */
export interface PeerOnServer {
  readonly name: string;
  /** Its name in the stack file. */
  readonly shortName: string;
  readonly organization: string;
  readonly server: string;
  readonly address: string;
  readonly logLevel: string;
  readonly grpc: number;
  readonly chaincode: number;
  readonly operations: number;
  readonly chaincodeHost: string;
  readonly anchor: boolean;
}
