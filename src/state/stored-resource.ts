/** A resource in the Pulumi state. */
export interface StoredResource {
  readonly urn: string;
  /** E.g. `tls:index/privateKey:PrivateKey`. */
  readonly type: string;
  /** Logical name: the last part of the URN. */
  readonly name: string;
  readonly outputs: Readonly<Record<string, unknown>>;
}
