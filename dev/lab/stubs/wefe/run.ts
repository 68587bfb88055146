import { randomBytes } from "node:crypto";
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { createServer, request, type Server } from "node:http";
import { createServer as createTcpServer } from "node:net";
import { MongoClient } from "mongodb";
import { createConnection, type RowDataPacket } from "mysql2/promise";
import { openChain, pingRedis, requirePage } from "./probes.js";
import { missing, type Properties, parseProperties } from "./properties.js";
import { registerNode, syncNextBlock, type UnionClients } from "./registration.js";
import { type Dependency, type Listener, type Service, services, unionMongo } from "./services.js";

/** Paths and timeouts of a stub service. */
export interface ServiceOptions {
  readonly config: string;
  /** Directory of the log file `<name>.log`. */
  readonly logs: string;
  /** Total timeout for all dependencies. When it expires, the process exits and Docker restarts the container. */
  readonly waitSeconds: number;
  /** Timeout for a transaction receipt. */
  readonly receiptSeconds: number;
  /** Time that data-sync spends on a block without a registration. */
  readonly emptyBlockMs: number;
}

/** SQL condition for the row in which the board service stores the member id. */
const memberId = "`group` = 'member_info' AND `name` = 'member_id'";

/** Runs one stub service: validates its properties, waits for its dependencies, then listens. @throws Error */
export async function runService(name: string, options: ServiceOptions): Promise<() => void> {
  const service = services[name];
  if (!service) throw new Error(`${name}: unknown WeFe service. Known: ${Object.keys(services).join(", ")}`);
  const log = logTo(name, options.logs);
  const file = `${options.config}/application.properties`;
  const properties = parseProperties(read(file));
  const problems = missing(properties, service.keys);
  if (problems.length > 0) throw new Error(problems.map((line) => `${file}: ${line}`).join("\n"));
  log("INFO", `starting ${name} (stub)`);
  const deadline = Date.now() + options.waitSeconds * 1000;
  for (const need of service.needs) await waitForDependency(need, properties, deadline, log);
  await runStartupAction(service, properties, options, log);
  const servers = await Promise.all(service.listens.map((listener) => listen(listener, properties)));
  log("INFO", `Started ${name} (stub): ${service.listens.map(({ port }) => port).join(", ")}`);
  return () => {
    for (const server of servers) {
      if ("closeAllConnections" in server) server.closeAllConnections();
      server.close();
    }
    log("INFO", `stopping ${name}`);
  };
}

type Logger = UnionClients["log"];

/** Returns a logger that writes WeFe's format to standard output and the log file. */
function logTo(name: string, folder: string): Logger {
  mkdirSync(folder, { recursive: true });
  return (level, text) => {
    const at = new Date().toISOString().replace("T", " ").replace("Z", "");
    const line = `-${at} -${level.padStart(5)} [] [           main] ${name} : ${text}\n`;
    process.stdout.write(line);
    appendFileSync(`${folder}/${name}.log`, line);
  };
}

function read(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    throw new Error(`${path}: missing`);
  }
}

/** Polls a dependency until it is ready or the deadline passes. */
async function waitForDependency(
  need: Dependency,
  properties: Properties,
  deadline: number,
  log: Logger,
): Promise<void> {
  const isEndless = need.kind === "member id" || need.kind === "membership";
  const until = isEndless ? Number.POSITIVE_INFINITY : deadline;
  for (let tries = 0; ; tries++) {
    try {
      await check(need, properties);
      log("INFO", `${need.kind}: ready`);
      return;
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      if (need.kind === "storage") return log("ERROR", `storage clickhouse init failed: ${why}`);
      if (Date.now() > until) throw new Error(`${need.kind}: ${why}`);
      if (tries === 0 || isEndless) log("INFO", `${need.kind}: waiting, ${why}`);
      await new Promise((resolve) => setTimeout(resolve, isEndless ? 3000 : 1000));
    }
  }
}

async function check(need: Dependency, properties: Properties): Promise<void> {
  const value = (key: string, fallback = "") => properties.get(key) ?? fallback;
  switch (need.kind) {
    case "mysql":
      return withMysql(properties, async (query) => {
        const rows = await query("SHOW TABLES");
        const absent = need.tables.filter((table) => !rows.some(([name]) => name === table));
        if (absent.length > 0)
          throw new Error(`database ${value("db.mysql.database")} has no table ${absent.join(", ")}`);
      });
    case "member id":
      return withMysql(properties, async (query) => {
        const rows = await query(`SELECT \`value\` FROM global_config WHERE ${memberId}`);
        if (!rows[0]?.[0]) throw new Error("the board service has not created the member id yet");
      });
    case "mongo":
      for (const key of need.keys) {
        const client = new MongoClient(value(key), { serverSelectionTimeoutMS: 5000 });
        try {
          // Unlike `ping`, this command requires a login.
          await client.db().listCollections().toArray();
        } finally {
          await client.close();
        }
      }
      return;
    case "redis":
      return pingRedis(
        value("spring.redis.host"),
        Number(value("spring.redis.port")),
        value("spring.redis.password"),
      );
    case "nacos":
      return requirePage(`http://${value("nacos.server-addr")}/nacos/v1/console/health/readiness`, "OK");
    case "storage":
      return requirePage(
        `http://${value("db.storage.clickhouse.host", "clickhouse.service")}:${value("db.storage.clickhouse.http.port", "8123")}/ping`,
        "Ok.",
      );
    case "membership":
      return withMysql(properties, async (query) => {
        const rows = await query(
          "SELECT 1 FROM global_config WHERE `group` = 'member_info' AND `name` = 'rsa_private_key' AND `value` IS NOT NULL",
        );
        if (rows.length === 0) throw new Error("no key");
        await requirePage(new URL("service/alive", withSlash(value("wefe.union.base-url"))).href, '"code":0');
      }).catch((cause: unknown) => {
        throw new Error("All member information has not been initialized", { cause });
      });
    case "chain": {
      const client = await openChain(
        chainPeer(properties),
        value("block.chain.certPath"),
        chainGroup(properties),
        need.contracts,
      );
      client.close();
    }
  }
}

function withSlash(url: string): string {
  return url.endsWith("/") ? url : `${url}/`;
}

function chainPeer(properties: Properties): string {
  return `${properties.get("block.chain.fisco-bcos.ip")}:${properties.get("block.chain.channelPort")}`;
}

function chainGroup(properties: Properties): number {
  return Number(properties.get("block.chain.group_id"));
}

/** Runs a statement with `?` placeholders, and returns its rows as arrays. */
type Query = (sql: string, ...values: string[]) => Promise<readonly (readonly unknown[])[]>;

async function withMysql<T>(properties: Properties, use: (query: Query) => Promise<T>): Promise<T> {
  const value = (name: string) => properties.get(`db.mysql.${name}`) ?? "";
  const mysql = await createConnection({
    host: value("host"),
    port: Number(value("port")),
    user: value("username"),
    password: value("password"),
    database: value("database"),
    connectTimeout: 5000,
    rowsAsArray: true,
  });
  try {
    return await use(
      async (sql, ...values) => (await mysql.query<RowDataPacket[][]>({ sql, timeout: 10_000 }, values))[0],
    );
  } finally {
    mysql.destroy();
  }
}

async function runStartupAction(
  service: Service,
  properties: Properties,
  options: ServiceOptions,
  log: Logger,
): Promise<void> {
  if (service.afterwards === "create member id") {
    await withMysql(properties, async (query) => {
      const rows = await query(`SELECT \`value\` FROM global_config WHERE ${memberId}`);
      if (rows.length > 0) return;
      const id = randomBytes(16).toString("hex");
      await query(
        "INSERT INTO global_config (id, `group`, `name`, `value`) VALUES (?, 'member_info', 'member_id', ?), (?, 'member_info', 'rsa_private_key', NULL)",
        randomBytes(16).toString("hex"),
        id,
        randomBytes(16).toString("hex"),
      );
      log("INFO", `member id ${id} created`);
    });
  }
  if (service.afterwards === "register node")
    await withUnionClients(properties, log, (clients) => registerNode(clients, options.receiptSeconds));
  if (service.afterwards === "sync blocks") void syncBlocks(properties, options, log);
}

/** Copies blocks until the process exits. Like WeFe, it retries after an error. */
async function syncBlocks(properties: Properties, options: ServiceOptions, log: Logger): Promise<never> {
  const group = Number(properties.get("contract.data-sync-group-id"));
  for (;;)
    await withUnionClients(properties, log, async (clients) => {
      for (;;) await syncNextBlock(clients, group, options.emptyBlockMs);
    }).catch(async (error: unknown) => {
      log("ERROR", `Failed to sync data with group id:${group} exception info: ${error}`);
      await new Promise((resolve) => setTimeout(resolve, 5000));
    });
}

async function withUnionClients(
  properties: Properties,
  log: Logger,
  use: (clients: UnionClients) => Promise<void>,
): Promise<void> {
  const mongo = new MongoClient(properties.get(unionMongo) ?? "", { serverSelectionTimeoutMS: 5000 });
  const certificates = properties.get("block.chain.certPath") ?? "";
  const chain = await openChain(chainPeer(properties), certificates, chainGroup(properties), []);
  try {
    await use({ chain, database: mongo.db(), log });
  } finally {
    chain.close();
    await mongo.close();
  }
}

/** The `alive` response, with the same fields as WeFe's (WeFe deployment manual, 3.3). */
const alive = JSON.stringify({ code: 0, data: null, message: null, spend: 1 });

async function listen(
  listener: Listener,
  properties: Properties,
): Promise<Server | ReturnType<typeof createTcpServer>> {
  const server =
    listener.kind === "tcp"
      ? createTcpServer((socket) => socket.on("error", () => undefined).resume())
      : createServer((incoming, outgoing) => {
          if (listener.kind === "proxy")
            return proxyRequest(incoming, outgoing, routes(properties.get("gateway.routes") ?? ""));
          const path = incoming.url?.split("?")[0];
          outgoing.writeHead(path === listener.alive ? 200 : 404, { "content-type": "application/json" });
          outgoing.end(
            path === listener.alive ? alive : JSON.stringify({ code: 404, message: `no such path: ${path}` }),
          );
        });
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error) => reject(new Error(`port ${listener.port}: ${error.message}`)));
    server.listen(listener.port, "0.0.0.0", resolve);
  });
  return server;
}

/** Parses `gateway.routes`: `/iam/=host:port,/board-service/=host:port`. @throws Error for any other format */
export function routes(
  text: string,
): readonly { readonly prefix: string; readonly host: string; readonly port: number }[] {
  return text.split(",").map((route) => {
    const [, prefix, host, port] = /^(\/[a-z-]+\/)=([A-Za-z0-9.-]+):(\d+)$/.exec(route.trim()) ?? [];
    if (prefix === undefined || host === undefined)
      throw new Error(`gateway.routes: ${route} is not /path/=host:port`);
    return { prefix, host, port: Number(port) };
  });
}

type Handler = Parameters<typeof createServer>[1] & {};

function proxyRequest(
  incoming: Parameters<Handler>[0],
  outgoing: Parameters<Handler>[1],
  table: ReturnType<typeof routes>,
): void {
  const path = incoming.url ?? "/";
  const route = table.find(({ prefix }) => path.startsWith(prefix));
  if (!route) {
    outgoing.writeHead(404).end();
    return;
  }
  const onward = request(
    {
      host: route.host,
      port: route.port,
      path,
      method: incoming.method,
      headers: incoming.headers,
      timeout: 10_000,
    },
    (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers);
      response.pipe(outgoing);
    },
  );
  onward.on("timeout", () => onward.destroy());
  onward.on("error", () => {
    if (!outgoing.headersSent) outgoing.writeHead(502);
    outgoing.end();
  });
  incoming.pipe(onward);
}
