/** Validity of leaf certificates. */
export interface Lifetime {
  readonly durationHours: number;
  /** `pulumi up` renews a certificate that expires within this time, with the same key. */
  readonly renewBeforeHours: number;
}

/** One year, as in Fabric CA; renewed in the last 60 days. */
export const defaultLifetime: Lifetime = { durationHours: 8760, renewBeforeHours: 1440 };
