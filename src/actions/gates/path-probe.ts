/** Tests the path to a gRPC server with TLS. A connection alone proves too little, because a wrong MTU drops only large packets. */

import { connect as connectHttp2 } from "node:http2";
import { Duplex, PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { limits } from "../../runtime/limits.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import type { Neighbour } from "../../topology/health/availability/paths.js";

/** gRPC's error repeats the name of an unknown service, so several full packets travel each way, without any identity. */
const unknownMethod = `/${"X".repeat(6000)}/Probe`;

/** Checks whether a large request on this connection gets its answer in time, and closes the connection. */
export async function carriesLargePackets(socket: Duplex): Promise<boolean> {
  // The request holds no secret, and its answer is not read.
  const secure = connectTls({ socket, rejectUnauthorized: false, ALPNProtocols: ["h2"] });
  const session = connectHttp2("https://probe", { createConnection: () => secure });
  let timer: NodeJS.Timeout | undefined;
  const isAnswered = await new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, limits.pathSeconds * 1000, false);
    // A server that requires a client certificate answers with an alert.
    const onError = ({ code }: NodeJS.ErrnoException) => resolve(/ALERT/.test(String(code)));
    for (const emitter of [socket, secure, session]) emitter.on("error", onError);
    session
      .request({ ":method": "POST", ":path": unknownMethod, "content-type": "application/grpc" })
      .on("response", () => resolve(true))
      .on("error", onError)
      .on("close", () => resolve(false))
      .end();
  });
  clearTimeout(timer);
  session.destroy();
  socket.destroy();
  return isAnswered;
}

/**
 * Connects standard input and output to a host and a port. Images that are based on Debian or Ubuntu have Bash, and those
 * based on Alpine have BusyBox.
 */
export const tunnelScript = `if command -v bash >/dev/null; then
  echo started >&2
  exec bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit; cat <&3 & cat <&0 >&3 & wait -n; kill $(jobs -p); wait' "$1" "$2"
elif busybox --list | grep -qx nc; then
  echo started >&2
  exec busybox nc -w ${limits.pathSeconds} "$1" "$2"
fi`;

/**
 * Tests the path from inside a service's container, whose name resolution and firewall rules may differ from its server's.
 * @param endpoint `host:port`
 * @throws Error if the container cannot run the probe
 */
export async function reachesFromInside(service: ServiceHandle, endpoint: string): Promise<boolean> {
  const stdin = new PassThrough();
  const stdout = new PassThrough();
  const failed = new AbortController();
  await new Promise<void>((resolve, reject) => {
    service
      .exec(["sh", "-c", tunnelScript, "sh", ...endpoint.split(":")], {
        stdin,
        signal: failed.signal,
        timeoutSeconds: limits.programSeconds,
        onStdout: (chunk) => void stdout.write(chunk),
        onStderr: (chunk) => chunk.includes("started") && resolve(),
      })
      .then(() => reject(new Error("the container has neither bash nor nc")), reject)
      .finally(() => stdout.end());
  });
  const socket = new Duplex({
    read() {},
    write: (chunk, _encoding, done) => void stdin.write(chunk, () => done()),
  });
  stdout.on("data", (chunk: Buffer) => socket.push(chunk)).on("end", () => socket.push(null));
  const isAnswered = await carriesLargePackets(socket);
  stdin.end();
  if (!isAnswered) failed.abort();
  return isAnswered;
}

/** How long the first endpoint is tried alone. It usually answers, which saves the probes of the others. */
const headStartMs = 2000;

/** Checks whether any of these endpoints is reached. @throws Error if none is, and a probe could not run */
export async function reachesAny(
  [first, ...others]: readonly string[],
  reaches: (endpoint: string) => Promise<boolean>,
): Promise<boolean> {
  if (first === undefined) return true;
  const begun = reaches(first);
  if (await Promise.race([begun, sleep(headStartMs, false, { ref: false })])) return true;
  const probes = [begun, ...others.map(reaches)];
  const never = new Promise<never>(() => {});
  return Promise.race([
    ...probes.map(async (probe) => (await probe.catch(() => false)) || never),
    Promise.allSettled(probes).then(async () => (await Promise.all(probes)).includes(true)),
  ]);
}

/** Returns the names of the neighbours that a node does not reach. It tests the others only if the first fails or is slow. */
export async function neighboursUnreached(
  [first, ...others]: readonly Neighbour[],
  reaches: (endpoint: string) => Promise<boolean>,
): Promise<string[]> {
  if (first === undefined) return [];
  const begun = reaches(first.endpoint);
  if (await Promise.race([begun, sleep(headStartMs, false, { ref: false })])) return [];
  const results = await Promise.all([begun, ...others.map(({ endpoint }) => reaches(endpoint))]);
  return [first, ...others].flatMap(({ name }, index) => (results[index] ? [] : name));
}

/**
 * Returns the channels whose ordering service a node does not reach.
 * @param upstream the endpoints of each channel's ordering service. Channels with the same endpoints share one probe
 */
export async function channelsCutOff(
  upstream: Readonly<Record<string, readonly string[]>>,
  reaches: (endpoint: string) => Promise<boolean>,
): Promise<string[]> {
  const probes = new Map<string, Promise<boolean>>();
  const results = Object.entries(upstream).map(async ([channel, endpoints]) => {
    const probe = probes.get(String(endpoints)) ?? reachesAny(endpoints, reaches);
    probes.set(String(endpoints), probe);
    return (await probe) ? [] : [channel];
  });
  return (await Promise.all(results)).flat();
}
