import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { bridgedService, plainService } from "../../../test/support/topology/bridged.js";
import { dockerRuntime } from "../../runtime/docker/runtime.js";
import type { Connection } from "../../runtime/ssh/index.js";
import type { PlannedService, ReadyCheck } from "../../topology/plan/model/service.js";
import { probeService } from "./probe-service.js";
import { checksOf, describeReadiness } from "./standalone-service.js";

const server = {
  name: "p1",
  address: "10.0.0.21",
  ssh: { host: "10.0.0.21", port: 22, user: "root", hostKey: "" },
};
const chainChecks: readonly ReadyCheck[] = [
  { kind: "command", command: ["./console.sh", "getBlockNumber"], matches: "^\\d+$" },
];
const disabled = { test: ["NONE"], intervalSeconds: 0, timeoutSeconds: 0, retries: 0, startSeconds: 0 };
/** Returns the test plans' service with a role other than CouchDB. */
const service = (change: Partial<PlannedService>): PlannedService => ({
  ...plainService,
  role: "wefe-service",
  ...change,
});

/** Returns the unmet conditions on a server where every container runs without a health check and prints `prints`. */
async function missing(one: PlannedService, prints = ""): Promise<string[]> {
  const docker = () => {
    const state = { Status: "running", Running: true, ExitCode: 0 };
    const response = JSON.stringify({ State: state, RestartCount: 0, Config: { Labels: null } });
    const socket: Duplex = new Duplex({
      read() {},
      write(_chunk, _encoding, done) {
        socket.push(`HTTP/1.0 200 OK\r\n\r\n${response}`);
        socket.push(null);
        done();
      },
    });
    return socket;
  };
  const connection: Pick<Connection, "connectTcp" | "connectUnix" | "exec"> = {
    connectUnix: async () => docker(),
    connectTcp: async () => {
      throw new Error("connection refused");
    },
    exec: async () => ({ code: 0, stdout: prints, stderr: "" }),
  };
  const probe = await probeService(
    { name: one.name, container: one.container, server, checks: checksOf(one) },
    dockerRuntime({ to: async () => connection as Connection }),
  );
  return probe.unmet.map(({ condition }) => condition);
}

test("a service must pass the same checks as in pulumi up, even if its container is running", async () => {
  const console = service({ ports: [], ready: chainChecks });
  expect(await missing(console, "37\n")).toEqual([]);
  expect(await missing(console, "no connection\n")).toEqual(["./console.sh getBlockNumber: no connection"]);
});

test("a service is ready without its health check if the vendor package disables that check", async () => {
  expect(await missing(service({ ports: [], ready: [], healthcheck: disabled }))).toEqual([]);
});

test("a service without its own checks must listen on its ports", async () => {
  expect(await missing(service({}))).toEqual([expect.stringContaining("port 6379: ")]);
});

test.each<{ one: PlannedService; message: string }>([
  { one: plainService, message: "/_up responds on port 6379" },
  { one: service({}), message: "port 6379 accepts connections" },
  { one: service({ ports: [], ready: [], healthcheck: disabled }), message: "its container is running" },
  { one: service({ ready: chainChecks }), message: "./console.sh getBlockNumber responds" },
  {
    one: {
      ...bridgedService,
      role: "wefe-data",
      ready: [
        { kind: "http", host: "10.0.0.21", port: 8086, path: "/alive" },
        { kind: "inside", host: "10.0.0.21", port: 3306 },
      ],
    },
    message:
      "its health check passes, /alive responds on port 8086, its container reaches port 3306 of its server",
  },
])("the readiness conditions are described as: $message", ({ one, message }) => {
  expect(describeReadiness(one)).toBe(message);
});

test("CouchDB is probed on its server's loopback address", async () => {
  const couchdb = service({
    role: "couchdb",
    ports: [{ name: "http", port: 5984, address: "127.0.0.1", exposure: "loopback" }],
  });
  expect(await missing(couchdb)).toEqual(["port 5984: connection refused"]);
  expect(describeReadiness(couchdb)).toBe("/_up responds on port 5984");
});
