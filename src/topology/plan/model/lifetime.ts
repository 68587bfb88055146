/** Validity of leaf certificates. */
export interface Lifetime {
  readonly durationHours: number;
  /** `pulumi up` renews a certificate that expires within this time, with the same key. */
  readonly renewBeforeHours: number;
}

/** Certificates are valid for one year, as in Fabric CA, and are renewed in their last 60 days. */
export const defaultLifetime: Lifetime = { durationHours: 8760, renewBeforeHours: 1440 };
