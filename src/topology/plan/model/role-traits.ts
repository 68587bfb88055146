import type { PlannedService } from "./service.js";

/** A remote caller of a port: a role, `clients` (applications) or `everyone`. */
export type Caller = string;

/** Environment variables that the user must not set. */
export interface ReservedEnv {
  /** Matches `NAME=value`. */
  readonly pattern: RegExp;
  /** Matches the names whose value decides. These cannot be secret, because a secret value cannot be validated. */
  readonly validated?: RegExp;
  /** Why not, as a clause that follows "because". */
  readonly reason: string;
  /** The setting that has the intended effect, if there is one. */
  readonly alternative?: string;
}

/**
 * How a backup saves the volumes of a role:
 * - `each member`: each service is stopped in turn, and is restored from its own data.
 * - `one member`: one member is stopped, and all members of its quorum are restored from its data. Members that were
 *   saved at different times could elect a leader that lacks committed blocks.
 * - `together`: all such services are stopped at once, because their data refers to each other.
 * - `with owner`: like `together`, but separately for each owner. Services without a volume are stopped too.
 * - `rebuilt`: the content is derived from other data. Only a sidecar's is saved, while its member is stopped.
 */
export type BackupMethod = "each member" | "one member" | "together" | "with owner" | "rebuilt";

/** Properties shared by all services of a role. Each network type defines them for its roles. */
export interface RoleTraits {
  /** Group title in the diagram, e.g. `Orderers`. */
  readonly title: string;
  /** Callers by port. Default: no remote callers. */
  readonly callers?: Readonly<Record<string, readonly Caller[]>>;
  /** Ports of other roles that a service connects to if it has a host entry for `host`. */
  readonly dialsAs?: readonly { readonly role: string; readonly port: string; readonly host: string }[];
  /** Roles that a service connects to by name. The service needs host entries for them. */
  readonly dials?: readonly string[];
  /** Set if its software accepts only IP addresses as endpoints, so its server's address cannot be a DNS name. */
  readonly needsIpAddress?: true;
  /** The files of a sidecar, which is saved while it runs. */
  readonly liveFiles?: {
    /** A pattern for `grep` of its data files. It only appends to them, or replaces them when it compacts. */
    readonly data: string;
    /** restic patterns of the files that are not saved. */
    readonly temporary: readonly string[];
  };
  /** Set if a node can start from the backup of another node of its owner. Both paths are relative to its first volume. */
  readonly seed?: {
    /** The directory that holds nothing specific to one node. */
    readonly data: string;
    /** The directory that has a subdirectory for each ledger. */
    readonly ledgers: string;
  };
  /** Ports restricted to the local server, because they expose administration or data. */
  readonly hostOnly?: readonly string[];
  /**
   * Set if a vendor package defines the ports. With `on its server`, they bind to loopback or the server's address.
   * With `anywhere`, they may also bind to all addresses. If unset, ports bind to the server's address, or to loopback
   * if they are listed in {@link hostOnly}.
   */
  readonly published?: "on its server" | "anywhere";
  /** Returns the paths of persistent data, which may depend on the service's settings. Default: none. */
  dataPaths?(service: Pick<PlannedService, "env" | "properties">): readonly string[];
  /** How a backup saves the role's volumes. Default: a stack with such volumes cannot be backed up. */
  readonly backup?: BackupMethod;
  /** The names of files that a backup omits, so that a service can tell that its volume was restored. */
  readonly unsaved?: readonly string[];
  /** What the operator must repeat after the restore of such a service. */
  readonly afterRestore?: string;
  /** Set if the role's images come from a vendor package by default. The user's registry may provide them instead. */
  readonly packaged?: true;
  /** Files that the service rewrites at startup. Changes to them are not drift. */
  readonly rewrites?: readonly string[];

  /**
   * Required Linux capabilities, without `CAP_`, e.g. `CHOWN`. Default: none. Vendor services keep those from their
   * package.
   */
  readonly capabilities?: readonly string[];
  /** Set if `pulumi up` probes the service even though its plan has no readiness check. */
  readonly asked?: true;
  /** Image directories that the service writes to, besides its volumes and /tmp. In a pod, the rest is read-only. */
  readonly writes?: readonly string[];
  /**
   * Set if members do reverse DNS lookups. They then get a headless Service, because that is the only portable way to
   * give a pod a PTR record.
   */
  readonly reverseLookup?: true;
  /** Environment variables needed only in a pod. */
  readonly podEnv?: Readonly<Record<string, string>>;
  /**
   * Returns the variables with which the port `operations` uses TLS in a pod, and requires a client certificate for
   * everything but health checks. @param trusted the path of the only certificate that it may accept
   */
  operationsTls?(env: PlannedService["env"], trusted: string): PlannedService["env"];
  /** Variables that the user must not set. The first match applies. Variables that the plan sets are reserved too. */
  readonly reservedEnv?: readonly ReservedEnv[];
  /** Matches the names of variables that the plan sets only as defaults. */
  readonly tunableEnv?: RegExp;
  /** The Prometheus endpoint that monitoring scrapes, by port name and path. */
  readonly metrics?: { readonly port: string; readonly path: string };
  /** Set if the service reads the signals that commands write for monitoring. A pod then mounts the records. */
  readonly readsSignals?: true;
  /** Set if the role's volumes hold no data of the network, so `data: keep` does not protect them. */
  readonly disposable?: true;
  /** HTTP health endpoint, by port name and path. Default: a TCP check on its first port. */
  readonly health?: { readonly port: string; readonly path: string };
}
