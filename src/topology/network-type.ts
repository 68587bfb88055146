import type { Finding, Path } from "../config/findings.js";
import type { LoadedSettings } from "../config/load.js";
import type { NetworkKey } from "../config/networks.js";
import type { StackSettings } from "../config/schema.js";
import type { Identity } from "../state/deployment.js";
import type { Status } from "../state/status.js";
import type { GenesisRules } from "./changes/genesis-settings.js";
import type { PlannedIdentity } from "./changes/identities.js";
import type { UpdateConditions } from "./changes/update-conditions.js";
import type { Exportable } from "./health/exports.js";
import type { QuorumRules } from "./health/quorum/rules.js";
import type { NetworkStatusRules } from "./health/status/network-status.js";
import type { Packages, Shared, SourceText, StackContext } from "./plan/context.js";
import type { EngineRange } from "./plan/engine-range.js";
import type { VendorArchive } from "./plan/images/archive-image.js";
import type { Channel } from "./plan/model/channel.js";
import type { Lifetime } from "./plan/model/lifetime.js";
import type { MaterialSources } from "./plan/model/material.js";
import type { Networks, Plan, PlannedPartner } from "./plan/model/plan.js";
import type { PlannedQuorum } from "./plan/model/quorum.js";
import type { RoleTraits } from "./plan/model/role-traits.js";
import type { PlannedBridge } from "./plan/model/server.js";
import type { Limits, PlannedFile, PlannedService } from "./plan/model/service.js";
import type { TlsFiles } from "./plan/monitoring/types.js";
import type { Override } from "./plan/overrides.js";
import type { PackageSecrets } from "./plan/package-secrets.js";
import type { Named, RequiredImage, RuleGroup, UpdateRule } from "./rules/rule.js";

/** A network's contribution to the plan: services, quorums, bridge networks and its type-specific part. */
export interface NetworkPart {
  /** Entries of the hosts files that services mount: on server `on`, `host` resolves to a server's `address`. */
  readonly hostsFiles?: readonly { readonly on: string; readonly host: string; readonly address: string }[];
  readonly services: readonly PlannedService[];
  readonly quorums: readonly PlannedQuorum[];
  readonly bridges: readonly PlannedBridge[];
  readonly own: Networks;
  /** The entries of the stack file that declare services, by service name. They may hold overrides. */
  readonly entries?: ReadonlyMap<string, Override>;
  /** Connections between servers that cannot be derived from the services' host entries. */
  readonly dials?: readonly (readonly [from: string, to: string])[];
  readonly partners?: readonly PlannedPartner[];
  /** Passwords from locally read files, by their names in the plan. */
  readonly secrets?: PackageSecrets;
  /** Findings for files other than the stack file, such as a vendor package. */
  readonly findings?: readonly Finding[];
}

/** The planner of one network. */
export interface NetworkPlanner {
  /** Claims the explicitly configured ports. */
  readonly claimPorts: () => void;
  /** @param before the type-specific parts of the networks planned earlier, in registry order */
  readonly plan: (before: Networks) => NetworkPart;
}

/** A server reference in the settings, with its path. */
export interface ServerReference {
  readonly server: string;
  readonly path: Path;
}

/** The validation rules of one network type. */
export interface NetworkRules {
  /** Rule groups for the reference page, including rules that run elsewhere, e.g. while a package is read. */
  readonly groups: readonly RuleGroup[];
  /** Validates the settings. */
  settings(settings: LoadedSettings): Finding[];
  /** Validates the plan. */
  plan?(plan: Plan): Finding[];
  /** The rules that block only `validate` and updates. Do not list them in `groups`. */
  readonly updates?: readonly UpdateRule[];
}

/**
 * The planning interface of a network type. Hooks that take settings or a plan return undefined or an empty list if the
 * stack has no such network.
 */
export interface NetworkType {
  /** Key of its settings, and of its part of the plan. */
  readonly key: NetworkKey;
  readonly rules: NetworkRules;
  /** Returns all server references in the settings. */
  servers(settings: LoadedSettings): readonly ServerReference[];
  /** Returns groups of names that must be unique, ignoring case. */
  names?(settings: LoadedSettings): readonly (readonly Named[])[];
  /** Returns the required images by catalogue name, excluding those from a vendor package. */
  images(settings: LoadedSettings): readonly RequiredImage[];
  /** Returns the network's settings without the services on unknown servers. Empty if the rest cannot be planned. */
  onKnownServers(settings: LoadedSettings): Partial<LoadedSettings>;
  /** Returns the network's planner, or undefined if a required package was not read. */
  planner(context: StackContext): NetworkPlanner | undefined;
  readonly roles: Readonly<Record<string, RoleTraits>>;
  /** The network's start phases, in order. Services of one phase may start together. */
  readonly phases: readonly string[];
  readonly quorums: readonly QuorumRules[];
  /** Known exit causes whose log messages are misleading. */
  readonly exitReasons?: readonly ExitReason[];
  readonly history?: HistoryRules;
  readonly certificates?: CertificateRules;
  readonly requirements?: ServerRequirements;
  readonly vendorPackage?: VendorPackageRules;
  readonly kubernetes?: RunsOnKubernetes;
  readonly availability?: AvailabilityRules;
  readonly status?: NetworkStatusRules;
}

/** A plan with what it inherits from the status. An error finding stops the update before any resource changes. */
export interface CheckedUpdate {
  readonly plan: Plan;
  readonly findings: readonly Finding[];
}

/** How a deployed network restricts its next update. The hooks that take a status throw `StatusError`. */
export interface HistoryRules {
  /** Set if the network's data depends on its genesis settings. */
  readonly genesis?: GenesisRules<unknown>;
  /** Returns the identities that cannot be renamed or moved after deployment. */
  identities(settings: LoadedSettings, plan: Plan): readonly PlannedIdentity[];
  /** Returns the identities whose keys are stored. */
  storedIdentities?(status: Status): readonly Identity[];
  /** Returns the planning inputs that depend on earlier deployments. Its planner finds them in `packages`. */
  planningInputs?(status: Status): Packages;
  /** Returns the short image IDs of the active builds, by image name. */
  servingBuilds?(status: Status): Readonly<Record<string, string>>;
  /** Returns the ledger that an unfinished operation deletes. No gate waits for it. */
  ignoredLedger?(status: Status): string | undefined;
  /** Returns what probes need to recognise a revoked certificate of a service. */
  revocationOf?(service: PlannedService, status: Status): Pick<PlannedService, "revocation">;
  /** Validates a plan whose identities are unchanged, and adds the network's history to it. */
  checkUpdate(plan: Plan, status: Status, now: Date): CheckedUpdate;
  /** Describes the data that the update derives again from a ledger, for the summary. */
  rebuiltData?(plan: Plan, status: Status): readonly string[];
  /** Returns its part of the summary of `consortium plan`. The status has no secrets. */
  predict(plan: Plan, status: Status, update: ComparedUpdate): Prediction | undefined;
}

/** Where an update's plan comes from. A renewal repeats the last update. */
export type PlanOrigin = "stack file" | "last update";

/** The revocations in a stack file and its state. */
export interface KnownRevocations {
  readonly serials: readonly string[];
  /** How to add a revocation to the stack file, by the certificate's serial number, or else by its holder. */
  readonly remedies: Readonly<Record<string, string>>;
}

/** An exportable identity, with what tells the summary that an update reissues it. One with neither is for no application. */
export interface PlannedExport extends Exportable {
  /** The resource of its certificate. */
  readonly resource?: string;
  /** The settings that its certificate is derived from, if it has no resource. */
  readonly from?: unknown;
}

/** For a network whose keys and certificates the stack issues. */
export interface CertificateRules {
  /** Describes them after an update, so that the summary needs no secret. */
  sources(plan: Plan, status: Status, conditions: UpdateConditions): MaterialSources | undefined;
  /** Returns the stack output name of the certificate in a material. Default: its common name. */
  outputName(material: string): string | undefined;
  /** Returns the instructions for renewing a certificate. Undefined if `pulumi up` does, or for another network's. */
  renewal(certificate: string): string | undefined;
  /** Returns the material of the client certificate with which monitoring probes a member, if it needs one. */
  probeClient(networks: Networks, member: PlannedService): TlsFiles | undefined;
  /** Returns the configured validity of the leaf certificates that `pulumi up` renews. */
  lifetime?(plan: Plan): Lifetime | undefined;
  /** Returns the identities that `sdk` can export. */
  exportables(plan: Plan): readonly PlannedExport[];
  /** Returns checksums of the files whose change no other line of the summary would show, by subject. */
  checksums?(plan: Plan): Readonly<Record<string, string>>;
  /** Names the holders of the keys whose revocation no update has completed. @param raw settings that may be invalid */
  unenforcedRevocations?(raw: Readonly<Record<string, unknown>>, status: Status): readonly string[];
  /** Returns undefined if the plan has no such network. */
  knownRevocations?(plan: Plan, status: Status, origin: PlanOrigin): KnownRevocations | undefined;
  /** Returns the material of the requests with which monitoring reads what a member's ledgers trust, if it needs any. */
  trustRequests?(member: PlannedService): string | undefined;
}

/** What a network needs from its servers, beyond the tier tables. */
export interface ServerRequirements {
  /** Returns the network's total requirements for a server, if the tier tables do not size each service. */
  needs?(plan: Pick<Plan, "networks" | "services">, server: string): OwnNeeds | undefined;
  /** Returns reduced limits for another network's service if this network reserves the whole server. */
  share?(limits: Limits, settings: StackSettings, place: Shared): Limits;
  /** Returns type-specific preflight input for a server. */
  preflight?(plan: Plan, server: string): Readonly<Record<string, unknown>>;
  /** Returns the supported Docker Engine versions. Default: all tested versions. */
  engines?(plan: Plan): EngineRange | undefined;
}

/** For a network that is deployed from a vendor's package. */
export interface VendorPackageRules {
  /** Checks whether the package includes image archives for its services. */
  hasOwnArchives(settings: LoadedSettings): boolean;
  /** Returns the archives that were read. */
  archives(packages: Packages): readonly VendorArchive[];
  /** Returns the sources of the contracts that this network deploys on another network of the stack. */
  contracts(context: Pick<StackContext, "settings" | "packages">): readonly SourceText[];
  /** Returns the generated files that a service mounts from its server, and the values changed in the vendor's files there. */
  uploads(plan: Plan, service: PlannedService): Uploads | undefined;
}

interface Uploads {
  readonly files: readonly (Omit<PlannedFile, "mode"> & { readonly mode: string })[];
  readonly changedValues: readonly object[];
}

export interface RunsOnKubernetes {
  /**
   * Returns the network's settings with each service reassigned to another server.
   * @param serverOf maps a service name to its server
   */
  reassignServers(settings: StackSettings, serverOf: (service: string) => string): Partial<StackSettings>;
}

/** The changes that transactions make to a subject such as `channel mychannel`, and the identities that sign them. */
export interface Transaction {
  readonly subject: string;
  readonly lines: readonly string[];
  readonly signers: readonly string[];
}

/** What an update does to certificates and services. */
export interface ComparedUpdate {
  /** The PEM of each certificate that stays as it is, by resource name. */
  readonly kept: ReadonlyMap<string, string>;
  /** Names of the new services. */
  readonly created: ReadonlySet<string>;
  readonly conditions: UpdateConditions;
}

/** What an update will do to a network. */
export interface Prediction {
  readonly transactions?: readonly Transaction[];
  /** Names of the resources that it deletes and that may be protected, apart from keys and volumes. */
  readonly deleted?: readonly string[];
  /** One line for each change that depends on a secret or on the live network. */
  readonly unknown?: readonly string[];
}

/** What the applications of one network type depend on. An empty status selects the planned policies. */
export interface AvailabilityRules {
  channels(plan: Pick<Plan, "networks" | "services">, status: Status): readonly Channel[];
  /** Describes the outages that a plan causes other than by restarts, e.g. by removing what applications use. */
  otherOutages?(plan: Plan, status: Status): readonly string[];
}

/** A known reason why a process exits, with an explanation that is clearer than the process's own log message. */
export interface ExitReason {
  /** The log pattern. */
  readonly pattern: RegExp;
  /** The explanation, as a sentence without a full stop. */
  readonly explanation: string;
}

/** A resource requirement on a server. */
export interface NeedRow {
  /** Display name, e.g. `production/kafka`. */
  readonly name: string;
  /** Number of instances. The values below are per instance. */
  readonly count: number;
  readonly cpus: number;
  readonly memoryMiB: number;
  readonly diskMiB: number;
}

/** A network's total requirements for one server. Used if the tier tables do not size its services individually. */
export interface OwnNeeds {
  readonly rows: readonly NeedRow[];
  /** Roles of other networks whose requirements the rows already include. */
  readonly covers: readonly string[];
  /** Default Docker data-root. */
  readonly dataRoot: string;
}
