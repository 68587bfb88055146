import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { Readable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { useLimits } from "../../../test/support/runtime/limits.js";
import type { Runtime, ServiceHandle } from "../../runtime/runtime.js";
import type { ExecOptions } from "../../runtime/ssh/index.js";
import type { GateMember } from "../specs.js";
import { observePaths } from "./observe-paths.js";
import { channelsCutOff, reachesFromInside } from "./path-probe.js";

useLimits({ pathSeconds: 3 });

const pem = execFileSync(
  "openssl",
  "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=orderer".split(" "),
  { stdio: "pipe" },
);

async function listen(server: Server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Starts a server that answers like gRPC, whose error repeats the name of an unknown service. */
const orderer = (options = {}) =>
  listen(
    createSecureServer({ key: pem, cert: pem, ...options }, ({ url }, response) => {
      response.writeHead(200, { "grpc-message": `unknown service ${url}` }).end();
    }),
  );

/** Starts a proxy that stalls at the first packet over the MTU in that direction. */
function link(port: number, mtu: { out?: number; back?: number }) {
  const forward = (from: Socket, to: Socket, limit = Number.POSITIVE_INFINITY) =>
    from
      .on("data", (chunk) => (chunk.length > limit ? from.pause() : to.write(chunk)))
      .on("error", () => {})
      .on("close", () => to.destroy());
  return listen(
    createServer((client) => {
      const server = connect(port, "127.0.0.1");
      forward(client, server, mtu.out);
      forward(server, client, mtu.back);
    }),
  );
}

/** Returns a container whose programs run on this machine. */
const container = (env = process.env) =>
  ({
    async exec([, ...args]: string[], { stdin, onStdout = () => {}, onStderr = () => {} }: ExecOptions) {
      const child = spawn("/bin/sh", args, { env });
      (stdin as Readable).pipe(child.stdin).on("error", () => {});
      child.stdout.on("data", onStdout);
      child.stderr.on("data", onStderr);
      await once(child, "close");
    },
  }) as unknown as ServiceHandle;

test.each([
  { path: "works", port: () => orderer(), isReached: true },
  {
    path: "needs a client certificate",
    port: () => orderer({ requestCert: true, rejectUnauthorized: true }),
    isReached: true,
  },
  { path: "drops large requests", port: async () => link(await orderer(), { out: 4000 }), isReached: false },
  { path: "drops large answers", port: async () => link(await orderer(), { back: 4000 }), isReached: false },
  { path: "ends at a silent port", port: () => listen(createServer()), isReached: false },
  {
    path: "ends at a port that hangs up",
    port: () => listen(createServer((one) => one.destroy())),
    isReached: false,
  },
])("if the path $path, the orderer is reached: $isReached", async ({ port, isReached }) => {
  expect(await reachesFromInside(container(), `127.0.0.1:${await port()}`)).toBe(isReached);
});

test("a container without a shell's tools is not reported as cut off", async () => {
  await expect(reachesFromInside(container({ PATH: "/none" }), "127.0.0.1:1")).rejects.toThrow(
    "neither bash nor nc",
  );
});

test.each([
  { own: "reaches", expected: ["b"] },
  { own: "does not reach", expected: [] },
])(
  "if a peer $own its own endpoint, another that does not is apart from $expected",
  async ({ own, expected }) => {
    const open = await orderer();
    const closed = await listen(createServer((one) => one.destroy()));
    const ports: Record<string, Record<string, number>> = {
      a: { b: closed, c: open },
      b: { b: own === "reaches" ? open : closed, c: open },
      c: { a: open },
    };
    const nodes = Object.keys(ports).map((name) => {
      const endpoints = { internal: "unused:1", external: `${name}:1` };
      return { name, principals: [name], sidecars: [], endpoints };
    });
    const channel = { name: "ch", title: "", nodes, external: [], quorums: [], requirements: [] };
    const runtime = {
      to: async ({ name }: GateMember) => ({
        exec: (command: string[], options: ExecOptions) =>
          container().exec(
            [...command.slice(0, 4), "127.0.0.1", `${ports[name]?.[command[4] ?? ""]}`],
            options,
          ),
      }),
    } as unknown as Runtime;
    const members = nodes as unknown as GateMember[];
    const { unreached } = await observePaths([{ ...channel, usesDiscovery: true }], members, runtime);
    expect(Object.fromEntries(unreached ?? [])).toEqual({ a: expected, b: [], c: [] });
  },
);

test("a channel is cut off only if none of its orderers is reached, and equal lists share their probes", async () => {
  const probed: string[] = [];
  const upstream = { a: ["up", "down"], b: ["down", "up"], c: ["down", "gone"], d: ["down", "gone"] };
  const cutOff = await channelsCutOff(upstream, async (one) => probed.push(one) > 0 && one === "up");
  expect([cutOff, probed.sort()]).toEqual([
    ["c", "d"],
    ["down", "down", "gone", "up", "up"],
  ]);
});
