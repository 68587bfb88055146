import type { Finding, Path } from "../config/findings.js";
import type { LoadedSettings } from "../config/load.js";
import type { NetworkKey } from "../config/networks.js";
import type { StackSettings } from "../config/schema.js";
import type { Packages, Shared, SourceText, StackContext } from "./context.js";
import type { EngineRange } from "./engine-range.js";
import type { KindFounding } from "./founding.js";
import type { Identity, PlannedIdentity } from "./identities.js";
import type { VendorArchive } from "./images/vendor-archive.js";
import type { KnownReason } from "./model/known-reason.js";
import type { Lifetime } from "./model/lifetime.js";
import type { Networks, Plan } from "./model/plan.js";
import type { PlannedQuorum } from "./model/quorum.js";
import type { RoleTraits } from "./model/role-traits.js";
import type { PlannedBridge } from "./model/server.js";
import type { Limits, PlannedService } from "./model/service.js";
import type { StoredResource } from "./model/stored-resource.js";
import type { OwnNeeds } from "./need.js";
import type { PackageSecrets } from "./package-secrets.js";
import type { NetworkText } from "./plan-text/text.js";
import type { QuorumRules } from "./quorum/rules.js";
import type { Named, Needed, RuleGroup } from "./rules/rule.js";
import type { KindStatus } from "./status/kind.js";

/** What a network adds to the plan of its stack: services, quorums, bridge networks, and a part of its own. */
export interface NetworkPart {
  readonly services: readonly PlannedService[];
  readonly quorums: readonly PlannedQuorum[];
  readonly bridges: readonly PlannedBridge[];
  readonly own: Networks;
  /** Servers that dial each other although no host entry shows it. Each pair: who dials, who is dialled. */
  readonly dials?: readonly (readonly [from: string, to: string])[];
  /** Passwords in the files that were read from this machine, by their names in the plan. */
  readonly secrets?: PackageSecrets;
  /** What is wrong with the files that were read besides the settings, such as a vendor's package. */
  readonly findings?: readonly Finding[];
}

/** A network of a stack before it is planned. */
export interface NetworkPlanner {
  /** Claims the ports that the user wrote. */
  readonly claimPorts: () => void;
  /** @param before the own parts of the networks that were planned earlier; the registry gives the order */
  readonly plan: (before: Networks) => NetworkPart;
}

/** A place where the settings put one service on a server, with the server's name. */
export interface ServerNamed {
  readonly server: string;
  readonly path: Path;
}

/** Rules of one kind of network. */
export interface KindRules {
  /** By title, for the reference page. Includes the rules that run elsewhere, e.g. while a package is read. */
  readonly groups: readonly RuleGroup[];
  /** Runs the rules about the settings. */
  settings(settings: LoadedSettings): Finding[];
  /** Runs the rules about the plan. */
  plan?(plan: Plan): Finding[];
}

/**
 * A kind of network, as the plan needs to know it. Everything else about the kind is in its own folder. Hooks that take
 * settings or a plan return undefined or an empty list when the stack has no such network.
 */
export interface NetworkKind {
  /** Key of its settings, and of its part of the plan. */
  readonly key: NetworkKey;
  readonly rules: KindRules;
  /** Every place where the settings name a server for one service. */
  servers(settings: LoadedSettings): readonly ServerNamed[];
  /** Groups of names. The names of one group must differ in more than upper and lower case. */
  names?(settings: LoadedSettings): readonly (readonly Named[])[];
  /** The images it needs, by name in the catalogue, without those that come with a vendor's package. */
  images(settings: LoadedSettings): readonly Needed[];
  /** Whether a vendor's package brings image archives for its own services. */
  hasOwnArchives?(settings: LoadedSettings): boolean;
  /** Those archives, as they were read. */
  archives?(packages: Packages): readonly VendorArchive[];
  /** Its settings without the services on unknown servers. Empty when too little is left to be planned. */
  placed(settings: LoadedSettings): Partial<LoadedSettings>;
  /**
   * Its settings with each service on another server. Absent: it runs only where the user has put it, so on no cluster.
   * @param serverOf gives the server by the service's name
   */
  moved?(settings: StackSettings, serverOf: (service: string) => string): Partial<StackSettings>;
  /** Its planner. Undefined also when a package that it needs was not read. */
  planner(context: StackContext): NetworkPlanner | undefined;
  /** Sources of the contracts that it deploys on another network of the stack. */
  contracts?(context: Pick<StackContext, "settings" | "packages">): readonly SourceText[];
  /** The limits that remain for another network's service on a server that this kind divides as a whole. */
  share?(limits: Limits, settings: StackSettings, place: Shared): Limits;
  readonly roles: Readonly<Record<string, RoleTraits>>;
  /** Its phases, in order. Services of one phase may start together. */
  readonly phases: readonly string[];
  readonly quorums: readonly QuorumRules[];
  /** For a kind whose data depends on the values that the network was founded with. */
  readonly founding?: KindFounding<unknown>;
  /** What cannot be renamed or moved once it is deployed. */
  identities?(settings: LoadedSettings, plan: Plan): readonly PlannedIdentity[];
  /** The identities whose keys a state holds. */
  storedIdentities?(state: readonly StoredResource[]): readonly Identity[];
  /** Short image IDs of the builds that were put into service, by image name. */
  servingBuilds?(state: readonly Partial<StoredResource>[]): Readonly<Record<string, string>>;
  /** Errors and warnings for other changes that the deployed network cannot follow safely. */
  unsafeChanges?(plan: Plan, state: readonly StoredResource[]): readonly Finding[];
  /** The needs that it states for one server as a whole, when its services have no rows of their own. */
  needs?(plan: Pick<Plan, "networks" | "services">, server: string): OwnNeeds | undefined;
  /** What preflight gets to know about a server, besides what is the same for all networks. */
  preflight?(plan: Plan, server: string): Readonly<Record<string, unknown>>;
  /** Docker engines that it runs on. Default: every engine that our networks were run on. */
  engines?(plan: Plan): EngineRange | undefined;
  readonly status?: KindStatus;
  /** Why its programs end, where their own words mislead. */
  readonly reasons?: readonly KnownReason[];
  /** Name, in the stack's outputs, of the certificate in this material. Undefined for other networks' material. */
  certificate?(material: string): string | undefined;
  /** Validity of the leaf certificates that `pulumi up` renews, if its settings choose one. */
  lifetime?(plan: Plan): Lifetime | undefined;
  /** How a new end date is given to one of its certificates. Undefined for other networks' certificates. */
  renewal?(certificate: string): string | undefined;
  /** What the page about the stack says about this network. */
  text(plan: Plan): NetworkText | undefined;
}
