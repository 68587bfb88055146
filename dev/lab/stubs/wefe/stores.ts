import { appendFileSync, mkdirSync } from "node:fs";
import { createServer } from "node:http";
import { createServer as createTcpServer, type Server } from "node:net";

/** A stub for a data store that is not available in the lab. It responds to probes and stores nothing. */
export interface Store {
  /** Data directory. Each start appends a line to a file in it. */
  readonly data: string;
  readonly ports: readonly { readonly port: number; readonly server: () => Server }[];
}

function page(path: string, text: string): () => Server {
  return () =>
    createServer((incoming, outgoing) => {
      const found = incoming.url?.split("?")[0] === path;
      outgoing.writeHead(found ? 200 : 404).end(found ? text : "");
    });
}

const silent = () => createTcpServer((socket) => socket.on("error", () => undefined).resume());

/** The stub stores, keyed by the command argument that selects each one. */
export const stores: Readonly<Record<string, Store>> = {
  clickhouse: {
    data: "/bitnami/clickhouse",
    ports: [
      { port: 8123, server: page("/ping", "Ok.\n") },
      { port: 9000, server: silent },
    ],
  },
  nacos: {
    data: "/home/nacos/data",
    ports: [
      { port: 8848, server: page("/nacos/v1/console/health/readiness", "OK") },
      { port: 9848, server: silent },
    ],
  },
};

/** Opens the ports of a store. @throws Error if a port is in use */
export async function runStore(name: string, { data, ports }: Store): Promise<() => void> {
  mkdirSync(data, { recursive: true });
  appendFileSync(`${data}/stub`, `${new Date().toISOString()} started\n`);
  const servers = await Promise.all(
    ports.map(async ({ port, server }) => {
      const opened = server();
      await new Promise<void>((resolve, reject) => {
        opened.once("error", (error) => reject(new Error(`port ${port}: ${error.message}`)));
        opened.listen(port, "0.0.0.0", resolve);
      });
      return opened;
    }),
  );
  console.log(`${name} stub is listening on ${ports.map(({ port }) => port).join(", ")}`);
  return () => {
    for (const server of servers) server.close();
  };
}
