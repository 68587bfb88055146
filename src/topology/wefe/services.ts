/**
 * The catalogue of WeFe 3.8 services, based on WeFe's manuals, their screenshots and the 2.5 source code. Details that
 * only the closed-source package has (images, most ports, checks, environment) are read from its compose files.
 */

/** The source of a fact. `assumed`: plausible but unverified, so nothing may depend on it alone. */
export type WefeSource =
  /** A section of the WeFe deployment manual, or of another, named WeFe manual. */
  | { readonly kind: "manual"; readonly section: string }
  /** A screenshot in a WeFe manual, by name. */
  | { readonly kind: "picture"; readonly name: string }
  /** github.com/tianmiantech/WeFe at 2.5.0, by path; 3.8 is closed and may differ. */
  | { readonly kind: "source"; readonly path: string }
  | { readonly kind: "assumed"; readonly why: string };

export const optionalParts = ["serving", "fusion", "flsql", "visualfl"] as const;
/** An optional part of a member. */
export type OptionalPart = (typeof optionalParts)[number];

/** Services start in this order. Services of one stage start together. */
export const wefeStages = ["data", "services", "followers", "websites"] as const;
export type WefeStage = (typeof wefeStages)[number];

/** An external health check. Default port: the first one that the compose file publishes. */
export type WefeHealth =
  | {
      readonly kind: "http";
      readonly path: string;
      /** The response must have status 200 and match this expression. */
      readonly matches?: string;
      readonly port?: number;
      readonly source: WefeSource;
    }
  | { readonly kind: "tcp"; readonly port?: number; readonly source: WefeSource };

/** A dependency without which a service exits at startup. */
export interface WefeNeed {
  /** A service in the catalogue, or `chain`: FISCO BCOS with consensus, and with the contracts in its name service. */
  readonly service: string;
  readonly why: string;
  readonly source: WefeSource;
}

export interface WefeService {
  /** Name of its package directory and its container. The vendor's `rundis-cli` uses the same name. */
  readonly name: string;
  readonly side: "union" | "member";
  /** `always`, or the optional part that includes it. */
  readonly part: "always" | OptionalPart;
  readonly architectures: readonly ("amd64" | "arm64")[];
  readonly stage: WefeStage;
  readonly needs: readonly WefeNeed[];
  readonly health: WefeHealth;
  /** The known ports on the server. The package's compose file has all of them. */
  readonly ports: readonly { readonly port: number; readonly source: WefeSource }[];
  /** Data that the vendor's tool initialises once. Running the tool again destroys the existing data. */
  readonly initialised?: { readonly by: string; readonly known: string; readonly source: WefeSource };
}

const manual = (section: string): WefeSource => ({ kind: "manual", section });
const picture = (name: string): WefeSource => ({ kind: "picture", name });
const source = (path: string): WefeSource => ({ kind: "source", path });
const assumed = (why: string): WefeSource => ({ kind: "assumed", why });

const both = ["amd64", "arm64"] as const;
const x86 = ["amd64"] as const;
const listens: WefeHealth = { kind: "tcp", source: assumed("no other external check is known") };

/** The union service and the manager service each look up 10 of the 15 contracts. */
const contracts: WefeNeed = {
  service: "chain",
  why: "looks up its 10 contracts at startup and exits if one is missing or a transaction gets no receipt",
  source: source("union-service BlockChainConfig.java, RegisterNodeInfoListener.java; manual 7.4"),
};

/** Optional facts about a service. Omitted ones use the defaults. */
type Known = Partial<Pick<WefeService, "architectures" | "needs" | "health" | "ports" | "initialised">>;

function entry(place: Pick<WefeService, "name" | "side" | "part" | "stage">, known: Known = {}): WefeService {
  return { ...place, architectures: both, needs: [], health: listens, ports: [], ...known };
}

const union = (stage: WefeStage, name: string, known?: Known) =>
  entry({ name, side: "union", part: "always", stage }, known);
const member = (stage: WefeStage, name: string, known?: Known) =>
  entry({ name, side: "member", part: "always", stage }, known);
const optional = (part: OptionalPart, stage: WefeStage, name: string, known?: Known) =>
  entry({ name, side: "member", part, stage }, known);

/** Describes data that `rundis-cli install` creates. Rerunning it destroys the data (WeFe deployment manual, 6.1). */
const installed = (name: string, section: string, known: string) => ({
  initialised: { by: `rundis-cli install ${name}`, known, source: manual(section) },
});

/** Accounts are in MySQL (WeFe deployment manual, 7.5). The use of redis and nacos is assumed. */
const accounts = (["mysql", "redis", "nacos"] as const).map(
  (service): WefeNeed => ({
    service,
    why: "accounts, sessions and settings",
    source: assumed("the WeFe deployment manual, 4 and 7.5, lists them without naming their clients"),
  }),
);

/** All services, grouped as `upstart --center` and `--member` list them (WeFe deployment manual, 6.1). */
export const wefeServices: readonly WefeService[] = [
  union(
    "data",
    "mongo",
    installed("mongo", "3.2", "indices; the open-source version requires a replica set for its transactions"),
  ),
  union("services", "wefe-union-service", {
    needs: [
      { service: "mongo", why: "its database", source: source("union-service application.properties") },
      contracts,
    ],
    health: {
      kind: "http",
      path: "/union-service/service/alive",
      // A healthy service returns {"code":0,"data":null,"message":null,"spend":1}.
      matches: '"code"\\s*:\\s*0\\b',
      port: 8086,
      source: manual("3.3"),
    },
    ports: [{ port: 8086, source: manual("3.3") }],
  }),
  union("services", "wefe-blockchain-data-sync", {
    needs: [
      {
        service: "mongo",
        why: "its database",
        source: source("blockchain-data-sync application.properties"),
      },
      {
        service: "chain",
        why: "synchronises its blocks, and stops permanently at the first that it cannot process",
        source: source("blockchain-data-sync InitListener.java, DataSyncTask.java"),
      },
    ],
    ports: [{ port: 8087, source: picture("rundis-cli ps") }],
  }),
  union("services", "wefe-manager-service", {
    needs: [
      { service: "mongo", why: "its two databases", source: source("manager application.properties") },
      { ...contracts, source: source("manager-service BlockChainConfig.java") },
    ],
    ports: [{ port: 8085, source: manual("7.13") }],
  }),
  union("websites", "wefe-manager-website", {
    ports: [{ port: 85, source: picture("iam-portal-nginx-manager-config-update") }],
  }),

  member(
    "data",
    "mysql",
    installed("mysql", "4", "tables of wefe_board, welab_iam and others; the scripts of 2.5 drop them first"),
  ),
  member("data", "clickhouse", installed("clickhouse", "4", "databases wefe_data and wefe_process")),
  member("data", "redis", installed("redis", "4", "nothing")),
  member(
    "data",
    "nacos",
    installed("nacos", "4", "nothing: its content and location are defined only in the package"),
  ),
  member("services", "welab-iam", { needs: accounts }),
  member("services", "welab-gateway", {
    needs: accounts,
    ports: [{ port: 8088, source: assumed("webapp.conf sends its requests to host.service:8088 (picture)") }],
  }),
  member("services", "wefe-board-service", {
    needs: [
      { service: "mysql", why: "its database", source: source("docs/system_framework/board-service.md") },
    ],
    health: { kind: "http", path: "/board-service/service/alive", source: source("AliveApi.java") },
  }),
  member("services", "wefe-gateway", {
    needs: [
      {
        service: "mysql",
        why: "exits if it cannot load its settings",
        source: source("gateway InitListener.java"),
      },
    ],
    health: { kind: "tcp", port: 50_052, source: picture("board-gateway-uri-edit") },
    ports: [
      { port: 50_051, source: picture("rundis-cli ps") },
      { port: 50_052, source: picture("rundis-cli ps") },
    ],
  }),
  member("followers", "wefe-flow", {
    needs: [
      {
        service: "wefe-board-service",
        why: "waits until the board has generated the member ID",
        source: source("flow/assembly/scripts/service.sh, fill_config_shell_service.py"),
      },
    ],
    health: { kind: "http", path: "/service/alive", port: 5000, source: source("flow/web/api/service") },
    ports: [{ port: 5000, source: picture("iam-sdk-add-board-04") }],
  }),
  member("websites", "iam-web"),
  member("websites", "iam-portal-web", { ports: [{ port: 80, source: manual("5") }] }),
  member("websites", "wefe-board-website", { ports: [{ port: 82, source: picture("rundis-cli ps") }] }),

  optional("serving", "services", "wefe-serving-service", {
    ports: [{ port: 8083, source: picture("iam-sdk-add-board-04") }],
  }),
  optional("serving", "websites", "wefe-serving-website"),
  optional("fusion", "services", "wefe-fusion-service"),
  optional("fusion", "websites", "wefe-fusion-website"),
  optional("flsql", "services", "wefe-tee-attestation", {
    architectures: x86,
    ports: [{ port: 51_051, source: manual("of federated SQL") }],
  }),
  optional("flsql", "services", "wefe-tee-server", {
    architectures: x86,
    ports: [{ port: 51_052, source: manual("of federated SQL") }],
  }),
  optional("flsql", "followers", "wefe-flsql-service", {
    architectures: x86,
    ports: [{ port: 51_053, source: manual("of federated SQL") }],
  }),
  optional("visualfl", "services", "wefe-visualfl-service", {
    architectures: x86,
    ports: [{ port: 10_002, source: manual("of visual learning") }],
  }),
];

/** Returns the services of a union or a member, in stage order. */
export function servicesOf(side: WefeService["side"], parts: readonly OptionalPart[] = []): WefeService[] {
  return wefeStages.flatMap((stage) =>
    wefeServices.filter(
      (one) =>
        one.side === side && one.stage === stage && (one.part === "always" || parts.includes(one.part)),
    ),
  );
}

/** A name in `extra_hosts` and the service that it resolves to (WeFe deployment manual, 3.3). */
export interface WefeHostName {
  readonly name: string;
  /** The target service. `own`: the server itself. */
  readonly answers: "mysql" | "redis" | "clickhouse" | "mongo" | "chain" | "own";
  /** Known ports that services connect to under this name, in addition to those in the package. */
  readonly dialled: readonly { readonly by: string; readonly port: number; readonly source: WefeSource }[];
}

/** The names by which services find each other. They resolve to servers' published ports, not to containers. */
export const wefeHostNames: readonly WefeHostName[] = [
  { name: "mysql.service", answers: "mysql", dialled: [] },
  { name: "redis.service", answers: "redis", dialled: [] },
  { name: "clickhouse.service", answers: "clickhouse", dialled: [] },
  { name: "mongodb.service", answers: "mongo", dialled: [] },
  { name: "fisco.service", answers: "chain", dialled: [] },
  {
    name: "host.service",
    answers: "own",
    dialled: [
      { by: "iam-portal-web", port: 8088, source: picture("iam-portal-nginx-manager-config-update") },
      { by: "iam-portal-web", port: 85, source: picture("iam-portal-nginx-manager-config-update") },
      { by: "wefe-board-service", port: 5000, source: picture("iam-sdk-add-board-04") },
      { by: "wefe-board-service", port: 8083, source: picture("iam-sdk-add-board-04") },
    ],
  },
];

/** An image to use on servers where the package's own does not run. */
export interface OldArmImage {
  readonly service: string;
  /** The vendor's name for the image. Its archive is a separate download. */
  readonly image: string;
  readonly when: string;
  readonly source: WefeSource;
}

/** The vendor's replacements for images that old ARM CPUs or systems cannot run. */
export const oldArmImages: readonly OldArmImage[] = [
  { service: "mongo", image: "wefe/mongo:4.2.20", when: "ARM before v8.2", source: manual("7.9") },
  {
    service: "clickhouse",
    image: "wefe/bitnami/clickhouse:22.3.20",
    when: "ARM before v8.2",
    source: manual("7.10"),
  },
  {
    service: "wefe-flow",
    image: "wefe-python37-debain-buster:1.0-arm64",
    when: "ARM with a system as old as Ubuntu 18.04",
    source: manual("7.11"),
  },
];

/** A default login of every WeFe installation. */
export interface DefaultCredential {
  readonly of: string;
  readonly username: string;
  readonly password: string;
  readonly change: string;
  readonly source: WefeSource;
}

/** Published in WeFe's manuals, and therefore not secret. */
export const defaultCredentials: readonly DefaultCredential[] = [
  {
    of: "iam-portal-web",
    username: "superAdmin",
    password: "Ab$123456",
    change: "change the password in the portal after the first login",
    source: manual("5"),
  },
  {
    of: "mysql",
    username: "wefe",
    password: "wefepass",
    change: "change the password in MySQL and in the package configuration of every service that uses it",
    source: manual("of federated SQL, 6"),
  },
];
