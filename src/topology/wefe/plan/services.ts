/**
 * The catalogue of WeFe 3.8 services, based on WeFe's manuals, their screenshots and the 2.5 source code
 * (github.com/tianmiantech/WeFe; 3.8 is closed source and may differ). Details that only the package has (images,
 * ports, checks, environment) are read from its compose files.
 */
import type { WefeSettings } from "../../../config/wefe/schema.js";
import type { WefeSide } from "../../../config/wefe/tiers.js";
import type { Caller } from "../../plan/model/role-traits.js";
import type { ReadyCheck } from "../../plan/model/service.js";
import { dataSyncCaughtUp } from "./registration.js";

/** An optional part of a member. */
export type OptionalPart = WefeSettings["members"][string]["optional"][number];

/** Services start in this order. Services of one stage start together, unless one needs another. */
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
    }
  | { readonly kind: "tcp"; readonly port?: number }
  /** The port opens only after the member has joined the union. Until then, the service logs `words`. */
  | { readonly kind: "joined"; readonly port: number; readonly words: string };

export interface WefeService {
  /** Name of its package directory and its container. The vendor's `rundis-cli` uses the same name. */
  readonly name: string;
  readonly side: WefeSide;
  /** `always`, or the optional part that includes it. */
  readonly part: "always" | OptionalPart;
  readonly architectures: readonly ("amd64" | "arm64")[];
  readonly stage: WefeStage;
  /**
   * Dependencies without which it cannot start: services in the catalogue, or `chain` for FISCO BCOS with consensus and
   * with the contracts in its name service.
   */
  readonly needs: readonly string[];
  readonly health: WefeHealth;
  /** Further readiness checks, which do not depend on a port. */
  readonly checks: readonly ReadyCheck[];
  /** Names of published ports, by port number. */
  readonly portNames: Readonly<Record<number, string>>;
  /** The callers on other hosts, by port number. Only the side's own server reaches any other port. */
  readonly remotePorts: Readonly<Record<number, readonly Caller[]>>;
  /** Set if it has no password, and the federation needs it. Other remote ports wait for `defaultPasswords: changed`. */
  readonly opensAtOnce?: true;
  /** Its data directory in the official image, then in Bitnami's. One of them must be on a volume. */
  readonly dataPaths: readonly string[];
  /** The property that names a directory of user data. */
  readonly dataProperty?: string;
}

/** The properties that have a default. */
type Details = Omit<WefeService, "name" | "side" | "part" | "stage">;

const defaults: Details = {
  architectures: ["amd64", "arm64"],
  needs: [],
  health: { kind: "tcp" },
  checks: [],
  portNames: {},
  remotePorts: {},
  dataPaths: [],
};

/** Returns a function that creates the catalogue entries of one part of a side. */
function entryFactory(side: WefeSide, part: WefeService["part"], shared: Partial<Details> = {}) {
  return (stage: WefeStage, name: string, details?: Partial<Details>): WefeService => ({
    name,
    side,
    part,
    stage,
    ...defaults,
    ...shared,
    ...details,
  });
}

const union = entryFactory("union", "always");
const member = entryFactory("member", "always");
const serving = entryFactory("member", "serving");
const fusion = entryFactory("member", "fusion");
const flsql = entryFactory("member", "flsql", { architectures: ["amd64"] });
const visualfl = entryFactory("member", "visualfl", { architectures: ["amd64"] });

/** Accounts are in MySQL (WeFe deployment manual, 7.5). The use of redis and nacos is assumed. */
const accountStores = ["mysql", "redis", "nacos"];

const users = ["clients"];
const members = ["wefe-service"];
const portals = ["wefe-website"];

/** The cluster manager and the workers, which share one address. Other members' trainers connect to the workers. */
const visualflPorts = [10_001, ...Array.from({ length: 100 }, (_, at) => 12_000 + at)];

const uploads = "wefe.file.upload.dir";

/** All services, grouped as `upstart --center` and `--member` list them (WeFe deployment manual, 6.1). */
export const wefeServices: readonly WefeService[] = [
  union("data", "mongo", { dataPaths: ["/data/db", "/bitnami/mongodb"] }),
  // Exits if a contract is missing or a transaction gets no receipt (BlockChainConfig.java, RegisterNodeInfoListener.java).
  union("services", "wefe-union-service", {
    needs: ["mongo", "chain", "wefe-blockchain-data-sync"],
    // A healthy service returns {"code":0,"data":null,"message":null,"spend":1} (WeFe deployment manual, 3.3).
    health: {
      kind: "http",
      path: "/union-service/service/alive",
      matches: '"code"\\s*:\\s*0\\b',
      port: 8086,
    },
    portNames: { 8086: "union" },
    remotePorts: { 8086: [...members, ...users] },
    opensAtOnce: true,
  }),
  // Stops permanently at the first block that it cannot process (InitListener.java, DataSyncTask.java).
  union("services", "wefe-blockchain-data-sync", { needs: ["mongo", "chain"], checks: [dataSyncCaughtUp] }),
  // Exits if a contract is missing (BlockChainConfig.java).
  union("services", "wefe-manager-service", {
    needs: ["mongo", "chain"],
    portNames: { 8085: "manager" },
    remotePorts: { 8085: portals },
  }),
  union("websites", "wefe-manager-website", {
    portNames: { 85: "manager-pages" },
    remotePorts: { 85: portals },
  }),

  member("data", "mysql", { dataPaths: ["/var/lib/mysql", "/bitnami/mysql/data"] }),
  member("data", "clickhouse", { dataPaths: ["/var/lib/clickhouse", "/bitnami/clickhouse"] }),
  // Holds only sessions.
  member("data", "redis"),
  member("data", "nacos", { dataPaths: ["/home/nacos/data"] }),
  member("services", "welab-iam", { needs: accountStores }),
  member("services", "welab-gateway", { needs: accountStores }),
  // The board and the gateway connect to ClickHouse only at their start (PersistentStorage.java).
  member("services", "wefe-board-service", {
    needs: ["mysql", "clickhouse"],
    dataProperty: uploads,
    // AliveApi.java
    health: { kind: "http", path: "/board-service/service/alive" },
  }),
  // Exits if it cannot load its settings from MySQL (InitListener.java).
  member("services", "wefe-gateway", {
    needs: ["mysql", "clickhouse"],
    // MemberCache.java
    health: { kind: "joined", port: 50_052, words: "member information has not been initialized" },
    portNames: { 50051: "gateway-internal", 50052: "gateway" },
    remotePorts: { 50052: [...members, ...users] },
    opensAtOnce: true,
  }),
  // Waits until the board has generated the member ID (flow/assembly/scripts/service.sh).
  member("followers", "wefe-flow", {
    needs: ["wefe-board-service"],
    // flow/web/api/service
    health: { kind: "http", path: "/service/alive", port: 5000 },
  }),
  member("websites", "iam-web"),
  member("websites", "iam-portal-web", {
    portNames: { 80: "portal" },
    remotePorts: { 80: users, 443: users },
  }),
  member("websites", "wefe-board-website"),

  serving("services", "wefe-serving-service", {
    portNames: { 8083: "serving" },
    remotePorts: { 8083: users },
    dataProperty: uploads,
  }),
  serving("websites", "wefe-serving-website"),
  // In WeFe 2.x, members intersect their sets on this port.
  fusion("services", "wefe-fusion-service", { remotePorts: { 11021: members }, dataProperty: uploads }),
  fusion("websites", "wefe-fusion-website"),
  // Members share one member's TEE (WeFe federated SQL manual, 7).
  flsql("services", "wefe-tee-attestation", { remotePorts: { 51051: members } }),
  flsql("services", "wefe-tee-server", { remotePorts: { 51052: members } }),
  flsql("followers", "wefe-flsql-service", { portNames: { 51053: "query" }, remotePorts: { 51053: users } }),
  visualfl("services", "wefe-visualfl-service", {
    remotePorts: Object.fromEntries(visualflPorts.map((port) => [port, members])),
  }),
];

/** Returns the services of a union or a member, in stage order. */
export function servicesOf(side: WefeSide, parts: readonly OptionalPart[] = []): WefeService[] {
  return wefeStages.flatMap((stage) =>
    wefeServices.filter(
      (one) =>
        one.side === side && one.stage === stage && (one.part === "always" || parts.includes(one.part)),
    ),
  );
}

/** Middleware that may already exist, by catalogue name. */
export type Middleware = "mysql" | "redis" | "clickhouse" | "mongo" | "chain";

/**
 * The target of each name in `extra_hosts` (WeFe deployment manual, 3.3); `own` is the server itself. The names resolve
 * to servers' published ports, not to containers.
 */
export const wefeHostNames: ReadonlyMap<string, Middleware | "own"> = new Map([
  ["mysql.service", "mysql"],
  ["redis.service", "redis"],
  ["clickhouse.service", "clickhouse"],
  ["mongodb.service", "mongo"],
  ["fisco.service", "chain"],
  ["host.service", "own"],
]);

/** The vendor's images for ARM CPUs before v8.2, by service. Each is a separate download (WeFe deployment manual, 7.9, 7.10). */
export const oldArmImages: Readonly<Record<string, string>> = {
  mongo: "wefe/mongo:4.2.20",
  clickhouse: "wefe/bitnami/clickhouse:22.3.20",
};
