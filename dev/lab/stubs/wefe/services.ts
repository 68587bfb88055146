import { managerContracts, unionContracts } from "./contracts.js";

/** A startup dependency of a service. */
export type Dependency =
  | { readonly kind: "mysql"; readonly tables: readonly string[] }
  | { readonly kind: "mongo"; readonly keys: readonly string[] }
  | { readonly kind: "redis" }
  | { readonly kind: "nacos" }
  /** ClickHouse. WeFe 2.5 connects only once, and stays alive without it. */
  | { readonly kind: "storage" }
  | { readonly kind: "chain"; readonly contracts: readonly string[] }
  /** Waits for the member id without a timeout, as WeFe's flow service does. */
  | { readonly kind: "member id" }
  /** Waits without a timeout for the key that the board creates when a user initialises the member, and for the union. */
  | { readonly kind: "membership" };

/** The stub definition of a closed-source service. */
export interface Service {
  readonly keys: readonly string[];
  readonly needs: readonly Dependency[];
  /** Action to run once all dependencies are ready. */
  readonly afterwards: "register node" | "sync blocks" | "create member id" | "nothing";
  /** Listeners: HTTP with a liveness path, plain TCP, or a proxy. */
  readonly listens: readonly Listener[];
}

/** A port of a service, within its container. */
export type Listener =
  | { readonly kind: "http"; readonly port: number; readonly alive: string }
  | { readonly kind: "tcp"; readonly port: number }
  | { readonly kind: "proxy"; readonly port: number };

const mysqlKeys = ["host", "port", "database", "username", "password"].map((name) => `db.mysql.${name}`);
const chainKeys = ["fisco-bcos.ip", "channelPort", "group_id", "certPath"].map(
  (name) => `block.chain.${name}`,
);
/** The key of the URI of the union's database. */
export const unionMongo = "spring.datasource.mongodb.union.uri";
const managerMongo = "spring.datasource.mongodb.manager.uri";
const http = (alive: string): Listener => ({ kind: "http", port: 8080, alive });

/**
 * The closed-source services of the vendor's package, with container ports. The keys come from WeFe's deployment manual
 * and the WeFe 2.x sources; a real package has more.
 */
export const services: Readonly<Record<string, Service>> = {
  "wefe-union-service": {
    keys: [unionMongo, "spring.datasource.mongodb.union.databaseName", ...chainKeys, "organization.name"],
    needs: [
      { kind: "mongo", keys: [unionMongo] },
      { kind: "chain", contracts: unionContracts },
    ],
    afterwards: "register node",
    listens: [http("/union-service/service/alive")],
  },
  "wefe-blockchain-data-sync": {
    keys: [unionMongo, ...chainKeys, "contract.data-sync-group-id", "contract.solidity-path"],
    needs: [
      { kind: "mongo", keys: [unionMongo] },
      { kind: "chain", contracts: [] },
    ],
    afterwards: "sync blocks",
    listens: [http("/blockchain-data-sync/service/alive")],
  },
  "wefe-manager-service": {
    keys: [unionMongo, managerMongo, ...chainKeys],
    needs: [
      { kind: "mongo", keys: [unionMongo, managerMongo] },
      { kind: "chain", contracts: managerContracts },
    ],
    afterwards: "nothing",
    listens: [http("/manager-service/service/alive")],
  },
  "wefe-board-service": {
    keys: [...mysqlKeys, "wefe.union.base-url"],
    needs: [{ kind: "mysql", tables: ["global_config"] }, { kind: "storage" }],
    afterwards: "create member id",
    listens: [http("/board-service/service/alive")],
  },
  "wefe-gateway": {
    keys: [...mysqlKeys, "wefe.union.base-url", "grpc.server.internal.port", "grpc.server.external.port"],
    needs: [{ kind: "mysql", tables: ["global_config"] }, { kind: "storage" }, { kind: "membership" }],
    afterwards: "nothing",
    listens: [
      { kind: "tcp", port: 50051 },
      { kind: "tcp", port: 50052 },
    ],
  },
  "wefe-flow": {
    keys: mysqlKeys,
    needs: [{ kind: "mysql", tables: ["global_config"] }, { kind: "member id" }],
    afterwards: "nothing",
    listens: [{ kind: "http", port: 5000, alive: "/service/alive" }],
  },
  "wefe-serving-service": {
    keys: [...mysqlKeys, "wefe.union.base-url"],
    needs: [{ kind: "mysql", tables: [] }],
    afterwards: "nothing",
    listens: [http("/serving-service/service/alive")],
  },
  "wefe-fusion-service": {
    keys: mysqlKeys,
    needs: [{ kind: "mysql", tables: [] }],
    afterwards: "nothing",
    listens: [http("/fusion-service/service/alive")],
  },
  "welab-iam": {
    keys: [...mysqlKeys, "spring.redis.host", "spring.redis.port", "nacos.server-addr"],
    needs: [{ kind: "mysql", tables: ["org_info"] }, { kind: "redis" }, { kind: "nacos" }],
    afterwards: "nothing",
    listens: [http("/iam/service/alive")],
  },
  "welab-gateway": {
    keys: ["nacos.server-addr", "gateway.routes"],
    needs: [{ kind: "nacos" }],
    afterwards: "nothing",
    listens: [{ kind: "proxy", port: 8080 }],
  },
};
