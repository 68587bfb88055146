/** The plan of a WeFe federation as plain data. It is computed from the package without contacting any server. */

import type { CommonTier } from "../../../config/enums.js";
import type { WefeSettings } from "../../../config/wefe/schema.js";
import type { WefeHardware, WefeSide } from "../../../config/wefe/tiers.js";
import type { StackContext } from "../../plan/context.js";
import type { VendorArchive } from "../../plan/images/archive-image.js";
import type { FileSource } from "../../plan/model/service.js";
import type { PackageFiles, VendorNetwork, VendorService } from "./package/types.js";

/** The vendor's package and its image archives, read locally as input for the planner. */
export interface VendorPackage {
  readonly files: PackageFiles;
  /** The Compose services of the union and members that this stack deploys. */
  readonly services: readonly VendorService[];
  readonly networks: readonly VendorNetwork[];
  /** The image archives. Absent unless images must be delivered, because the archives are large and slow to read. */
  readonly archives?: readonly VendorArchive[];
}

/** Input of the WeFe planner. */
export interface WefeContext extends StackContext {
  readonly wefe: WefeSettings;
  readonly vendorPackage: VendorPackage;
}

/** A generated file that is added to the package's files or replaces one. */
export interface GeneratedConfig {
  /** Path relative to the placement's root. */
  readonly path: string;
  readonly mode: "0600" | "0644" | "0755";
  readonly source: FileSource;
}

/** The files uploaded to one server, for the union or member that it runs. */
export interface WefePlacement {
  readonly server: string;
  /** Absolute directory on the server. */
  readonly root: string;
  /** Files and directories of the package, copied recursively. No source is inside another source's directory. */
  readonly sources: readonly string[];
  /** Generated files, which override the sources at the same path. */
  readonly texts: readonly GeneratedConfig[];
  /** Digest of everything except the content of secrets and certificates, which must not be in a plan. */
  readonly digest: string;
}

/** The services of the union or of one member, all on one server. */
export interface WefeSidePlan {
  readonly side: WefeSide;
  /** `union`, or the member's name. */
  readonly name: string;
  readonly server: string;
  readonly tier: CommonTier;
  /** WeFe's hardware requirements for this side and tier. */
  readonly row: WefeHardware;
  /** Names of its services in the plan, in the order in which they start. */
  readonly services: readonly string[];
  /** Services of optional WeFe components. Their resource needs are not included in `row`. */
  readonly optional: readonly string[];
  readonly logins?: Logins;
}

/**
 * Whether other hosts reach a side's portal or manager, and its optional components. A side that was deployed with all
 * ports open has no value, until the stack file sets `defaultPasswords`.
 */
export type Logins = "closed" | "open";

/** The union. `placed`: this stack deploys it. `there`: it already exists, and only its URL is known. */
export type WefeUnionPlan =
  | (WefeSidePlan & { readonly kind: "placed"; readonly url: string })
  | { readonly kind: "there"; readonly url: string };

/** An overridden value in one of the vendor's files. */
export interface WefeChange {
  readonly server: string;
  /** Name of the service in the plan. */
  readonly service: string;
  /** Path in the package. */
  readonly file: string;
  readonly key: string;
  readonly from: string;
  readonly to: string;
}

/** A member's IAM root organisation. An action sets its name in the member's MySQL (WeFe deployment manual, 7.5). */
export interface WefeRootOrganization {
  readonly member: string;
  readonly name: string;
  /** Name of MySQL's service in the plan. */
  readonly mysql: string;
  /** Services that must be ready before the action. */
  readonly after: readonly string[];
}

/** A setup step that the user performs after `pulumi up`. */
export interface WefeManualStep {
  /** The union or member that the step applies to. */
  readonly of: string;
  /** The page of the web UI, the database or the file. */
  readonly where: string;
  /** The instruction, in full sentences. */
  readonly what: string;
  /** Value to enter, if known. */
  readonly value?: string;
}

export interface WefePlan {
  /** The package, with its pinned checksum. */
  readonly package: { readonly path: string; readonly sha256: string };
  readonly union: WefeUnionPlan;
  /** Sorted by name. */
  readonly members: readonly WefeSidePlan[];
  readonly placements: readonly WefePlacement[];
  readonly rootOrganizations: readonly WefeRootOrganization[];
  readonly changes: readonly WefeChange[];
  readonly byHand: readonly WefeManualStep[];
  /** The writable mounts of package directories, as `source:path`. Absent if there is none. */
  readonly unsaved?: readonly string[];
  /** Read only while the stack file is validated, never from a stored plan. */
  readonly memorySettings: readonly MemorySetting[];
}

/** A heap or cache size in a file of the package that a service mounts. */
export interface MemorySetting {
  readonly service: string;
  readonly file: string;
  /** As written, e.g. `-Xmx3072m`. */
  readonly setting: string;
  readonly memoryMiB: number;
}

declare module "../../plan/model/plan.js" {
  interface Networks {
    readonly wefe?: WefePlan;
  }
}

declare module "../../plan/context.js" {
  interface Packages {
    readonly wefe?: VendorPackage;
    /** The names of the deployed sides whose ports are all open. */
    readonly openWefeSides?: readonly string[];
  }
}
