import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { createServer as createHttp } from "node:http";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { pingRedis, requirePage } from "./probes.js";
import { missing, parseProperties } from "./properties.js";
import { routes, runService } from "./run.js";

const open: Server[] = [];
afterEach(() => {
  for (const server of open.splice(0)) server.close();
});

/** Starts the server on a free loopback port and returns the port. */
async function listen(server: Server): Promise<number> {
  open.push(server);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  return typeof address === "object" && address ? address.port : 0;
}

test("properties are parsed as in Java", () => {
  const text = "# a\n! b\na=1\nb : 2\nc 3\n  d = x=y \ne=one \\\n   two\na=4\nf=\n";
  expect([...parseProperties(text)]).toEqual([
    ["a", "4"],
    ["b", "2"],
    ["c", "3"],
    ["d", "x=y"],
    ["e", "one two"],
    ["f", ""],
  ]);
});

test("missing, empty and unresolved values are reported", () => {
  expect(missing(parseProperties("a=1\nb=\nc=${IP}"), ["a", "b", "c", "d"])).toEqual([
    "b is empty",
    "c=${IP}: unresolved placeholder",
    "d is missing",
  ]);
});

test("the Redis probe requires PONG and reports errors", async () => {
  const valid = await listen(
    createServer((socket) => socket.on("data", () => socket.write("+OK\r\n+PONG\r\n"))),
  );
  await pingRedis("127.0.0.1", valid, "secret");
  const bad = await listen(
    createServer((socket) => socket.on("data", () => socket.write("-NOAUTH Authentication required.\r\n"))),
  );
  await expect(pingRedis("127.0.0.1", bad, "")).rejects.toThrow("NOAUTH");
});

test("the HTTP probe requires status 200 and the expected text", async () => {
  const port = await listen(createHttp((_, outgoing) => outgoing.end("Ok.\n")));
  await requirePage(`http://127.0.0.1:${port}/ping`, "Ok.");
  await expect(requirePage(`http://127.0.0.1:${port}/ping`, "Not")).rejects.toThrow("status 200, Ok.");
});

test("a malformed route is rejected with an error that names the property", () => {
  expect(routes("/iam/=host.service:8089, /board-service/=h:1")).toEqual([
    { prefix: "/iam/", host: "host.service", port: 8089 },
    { prefix: "/board-service/", host: "h", port: 1 },
  ]);
  expect(() => routes("/iam=host:1")).toThrow("gateway.routes: /iam=host:1 is not /path/=host:port");
});

function createServiceOptions(properties: string) {
  const folder = mkdtempSync(join(tmpdir(), "stub-wefe-"));
  mkdirSync(join(folder, "config"));
  writeFileSync(join(folder, "config", "application.properties"), properties);
  return {
    config: join(folder, "config"),
    logs: join(folder, "logs"),
    waitSeconds: 0,
    receiptSeconds: 1,
    emptyBlockMs: 0,
  };
}

test("a service with missing keys fails immediately and lists all of them", async () => {
  await expect(runService("welab-gateway", createServiceOptions("a=1\n"))).rejects.toThrow(
    /nacos\.server-addr is missing\n.*gateway\.routes is missing/,
  );
  await expect(runService("wefe-unknown", createServiceOptions(""))).rejects.toThrow("unknown WeFe service");
});

test("a service with an unreachable dependency fails and names it", async () => {
  const closed = await listen(createServer());
  for (const server of open.splice(0)) server.close();
  const properties = `nacos.server-addr=127.0.0.1:${closed}\ngateway.routes=/iam/=127.0.0.1:1\n`;
  await expect(runService("welab-gateway", createServiceOptions(properties))).rejects.toThrow(
    /^nacos: .*ECONNREFUSED/,
  );
});
