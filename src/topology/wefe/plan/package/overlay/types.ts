import type { Finding } from "../../../../../config/findings.js";

/** A change that an overlay makes to a package file, for the plan's diff. */
export interface OverlayChange {
  /** Path in the package. */
  readonly file: string;
  /** The key in the file format's notation: a property, `location /a/ proxy_pass`, `machines[0].ip`. */
  readonly key: string;
  /** The previous value; absent if the key was missing. */
  readonly from?: string;
  readonly to: string;
}

/** A package file with its overlay applied. */
export interface Overlaid {
  readonly text: string;
  /** The values that actually changed. */
  readonly changes: readonly OverlayChange[];
  readonly findings: readonly Finding[];
}
