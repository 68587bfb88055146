/** A resource in the Pulumi state. */
export interface StoredResource {
  readonly urn: string;
  /** E.g. `tls:index/privateKey:PrivateKey`. */
  readonly type: string;
  /** Logical name: the last part of the URN. */
  readonly name: string;
  readonly outputs: Readonly<Record<string, unknown>>;
  /** Only an export has the following fields; see `StateResource`. */
  readonly created?: string;
  readonly modified?: string;
  readonly protect?: boolean;
  readonly taint?: boolean;
  readonly pendingReplacement?: boolean;
}
