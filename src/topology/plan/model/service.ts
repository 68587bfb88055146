/** The binding of a port: the server's private address, loopback, the gateway of its Docker network, or all addresses. */
export type Exposure = "private" | "loopback" | "bridge" | "public";

export interface PlannedPort {
  /** The port's purpose, e.g. `client`, `quorum`, `operations`. */
  readonly name: string;
  readonly port: number;
  readonly exposure: Exposure;
  /** Address to connect to: that of its server, pod or gateway, a loopback address, or `0.0.0.0` if public. */
  readonly address: string;
  /** Address that the port binds to. Absent if that is `address`. */
  readonly listenAddress?: string;
  /** Port in the container, when it is on a bridge network. Absent: the service itself listens on `port`. */
  readonly target?: number;
  /** Roles that connect to this port in this network, in addition to the default callers of the service's role. */
  readonly callers?: readonly string[];
  /** Servers that connect to this port, regardless of their services' roles. */
  readonly callingServers?: readonly string[];
  /** The service cluster whose CA must have signed the client certificate. Absent if the port requires none. */
  readonly authority?: string;
}

/**
 * The source of a file's content. `text` is public and stored in the plan. `material` references a certificate, key or
 * password, e.g. `orderer0.example.com/tls/key` or `couchdb/peer0.org1.example.com`. `block` references an immutable
 * binary such as the genesis block (uploaded as base64).
 */
export type FileSource =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "material"; readonly name: string }
  | { readonly kind: "block"; readonly name: string };

export interface PlannedFile {
  /** Absolute path in the container. */
  readonly path: string;
  /** Octal mode, `0600` for everything secret. */
  readonly mode: "0600" | "0644" | "0755";
  readonly source: FileSource;
}

/** A mount point of a volume. */
export interface VolumeMount {
  /** Absolute path in the container. */
  readonly path: string;
  /** `read` for a read-only mount. Default: read-write. */
  readonly access?: "read";
}

/** Data of a service that outlives its container. */
export interface PlannedVolume extends VolumeMount {
  /** Physical name, unique on its server. It changes only with `directory`. */
  readonly name: string;
  /** The directory on the server that holds the data. Default: a directory in Docker's data-root. */
  readonly directory?: string;
  /** The name of its Pulumi resource, if it differs from `name`. */
  readonly resource?: string;
  /** Additional mount points of the same volume. */
  readonly alsoAt?: readonly VolumeMount[];
  /** Settings that are immutable once the volume has data, e.g. `{ "broker.id": "1" }`. */
  readonly frozen: Readonly<Record<string, string>>;
}

/** A bind mount of a host file or directory, either uploaded by the stack or part of the system. */
export interface PlannedBind {
  /** Absolute path on the server. */
  readonly from: string;
  /** Absolute path in the container. */
  readonly path: string;
  readonly access: "read" | "write";
}

/** A Docker health check, as defined in the vendor package. */
export interface Healthcheck {
  /** `["CMD", …]` or `["CMD-SHELL", text]`. */
  readonly test: readonly string[];
  readonly intervalSeconds: number;
  readonly timeoutSeconds: number;
  readonly retries: number;
  /** Start period, during which failures are not counted. */
  readonly startSeconds: number;
}

/** A readiness check for a service outside any quorum. It runs on the service's server. */
export type ReadyCheck =
  /** The port accepts connections. For a published port, this only shows that Docker is listening. */
  | { readonly kind: "tcp"; readonly host: string; readonly port: number }
  /** The endpoint returns 200 and, if `matches` is set, a matching body. */
  | {
      readonly kind: "http";
      readonly host: string;
      readonly port: number;
      readonly path: string;
      readonly matches?: string;
    }
  /** Like `tcp`, but connects from the container's network namespace, using the server's tools. */
  | { readonly kind: "inside"; readonly host: string; readonly port: number }
  /** The process listens inside its container, regardless of the published port. */
  | { readonly kind: "listens"; readonly port: number }
  /** A command in its container prints a line that matches this expression. Its exit status is ignored. */
  | { readonly kind: "command"; readonly command: readonly string[]; readonly matches: string }
  | CaughtUpCheck
  | ManualStepCheck;

/** The process listens only after a manual step. Until then, it counts as started, and its other checks are skipped. */
export interface ManualStepCheck {
  readonly kind: "manual-step";
  /** In the container. */
  readonly port: number;
  /** Text that it logs repeatedly while it waits. */
  readonly words: string;
  /** After this uptime it counts as waiting without that text, because a release may log differently. */
  readonly silentSeconds: number;
  /** What it waits for, for `status`. */
  readonly message: string;
}

/** A process that follows a ledger has logged, since its container started, that it reached the newest block. */
export interface CaughtUpCheck {
  readonly kind: "caught-up";
  /** Text that every progress line contains. */
  readonly words: string;
  /** Expression for a line that is logged repeatedly while no block is left. */
  readonly idle: string;
  /** Expression for a line that is logged for each block. Its two groups are that block's number and the newest one. */
  readonly syncing: string;
  /** The check passes if the log has neither line after this uptime, because a release may log differently. */
  readonly silentSeconds: number;
}

/** Additional Docker options that a package may request. Absent options use Docker's default. */
export interface ContainerOptions {
  readonly entrypoint?: readonly string[];
  readonly workingDir?: string;
  readonly user?: string;
  readonly hostname?: string;
  readonly privileged?: true;
  readonly init?: true;
  readonly tty?: true;
  /** Keeps standard input open. */
  readonly stdin?: true;
  /** Read-only root file system. Volumes and tmpfs mounts stay writable. */
  readonly readOnly?: true;
  readonly capabilities?: { readonly add: readonly string[]; readonly drop: readonly string[] };
  readonly devices?: readonly {
    readonly from: string;
    readonly path: string;
    readonly permissions: string;
  }[];
  readonly securityOptions?: readonly string[];
  readonly shmMiB?: number;
  readonly stopSignal?: string;
  readonly sysctls?: Readonly<Record<string, string>>;
  /** tmpfs mounts with their options, e.g. `size=64m`. */
  readonly tmpfs?: Readonly<Record<string, string>>;
  /** Ulimits by name. For `nofile`, see `openFiles` in the limits. */
  readonly ulimits?: Readonly<Record<string, { readonly soft: number; readonly hard: number }>>;
  readonly dns?: readonly string[];
  readonly groups?: readonly string[];
}

export interface Limits {
  readonly memoryMiB: number;
  /** The memory that the server must have for the service, if its default limit is higher. */
  readonly reservedMiB?: number;
  /** Reserved CPUs. The reservations on a server must not exceed its CPUs. */
  readonly cpus: number;
  /** Maximum CPUs, as in Docker's `--cpus`. Default: no limit. */
  readonly cpuLimit?: number;
  /** Share under CPU contention, as in Docker's `--cpu-shares`. */
  readonly cpuWeight?: number;
  /** JVM heap size, if applicable. */
  readonly heapMiB?: number;
  /** Maximum number of open files and connections (`nofile`). */
  readonly openFiles: number;
  /** Disk space for the service's data, if it differs from the tier's. */
  readonly diskMiB?: number;
  /** The sizes that the service would have without overrides. Absent if no size is overridden. */
  readonly defaults?: Pick<Limits, "cpus" | "memoryMiB">;
}

/**
 * The parts of a service that contain a secret. Each field names the material that stores the complete value.
 * Commands are stored as JSON arrays. The plan shows such commands masked and omits such environment variables.
 */
export interface ServiceSecrets {
  /** Variables in addition to `env`: name → material. */
  readonly env: Readonly<Record<string, string>>;
  readonly command?: string;
  readonly entrypoint?: string;
  /** The name of the material that stores the health check's `test`. */
  readonly healthcheck?: string;
}

/** One container on one server with its volumes and files. */
export interface PlannedService {
  /** Name in its network and in host entries, e.g. `zookeeper1`, `orderer0.example.com`. */
  readonly name: string;
  /** Physical container name: `<stack>-<name>` on a server, or the service's role in a pod. */
  readonly container: string;
  /** The owning organisation, agency or federation member. Absent for shared services such as the registry. */
  readonly owner?: string;
  /** The parent service. For a state database, this is its peer. */
  readonly belongsTo?: string;
  /** Its numeric ID in its quorum, such as Kafka's `broker.id`. */
  readonly memberId?: number;
  /** Set if one of the service's keys was revoked. Members with the new CRL may reject it until it is replaced. */
  readonly rekeyed?: true;
  /** Set with `rekeyed`: the path of its identity's certificate, and the serial numbers that were revoked. */
  readonly revocation?: { readonly certificate: string; readonly serials: readonly string[] };
  /** A ledger that its gates ignore. Set only while that is being deleted. */
  readonly ignoredLedger?: string;
  /** Quorums, services or network actions that must be ready before it starts, by name. */
  readonly after?: readonly string[];
  /** Its role, e.g. `kafka`. The network type defines the role's traits. */
  readonly role: string;
  /** Services of one phase may start together; the next phase starts when all of them are ready. */
  readonly phase: string;
  /** The name of the service's server, or of its pod on a cluster. */
  readonly server: string;
  /** Name in the image catalogue, or a reference by digest. */
  readonly image: string;
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Entries of the Java properties file among its `files`. */
  readonly properties?: Readonly<Record<string, string>>;
  /** Host entries for the names that it connects to: name → address. */
  readonly hosts: Readonly<Record<string, string>>;
  readonly volumes: readonly PlannedVolume[];
  readonly files: readonly PlannedFile[];
  readonly ports: readonly PlannedPort[];
  readonly limits: Limits;
  /** Time between SIGTERM and SIGKILL. */
  readonly stopSeconds: number;
  /** The name for `overrides` and commands, if `name` changes with each build. Builds that run side by side share it. */
  readonly stableName?: string;
  /** A name that selects it together with related services in commands. */
  readonly groupName?: string;
  /** Its bridge network and aliases. Absent with host networking. */
  readonly bridge?: { readonly network: string; readonly aliases: readonly string[] };
  readonly binds?: readonly PlannedBind[];
  /** Digest of the service's files on the server. A change replaces the container, because a restart is not enough. */
  readonly placed?: string;
  /**
   * Names of the keys and certificates among the uploaded files. If one of them changes, the container is
   * replaced.
   */
  readonly placedMaterial?: readonly string[];
  readonly healthcheck?: Healthcheck;
  readonly secrets?: ServiceSecrets;
  readonly options?: ContainerOptions;
  /** The service is ready when all of these checks pass. */
  readonly ready?: readonly ReadyCheck[];
}
