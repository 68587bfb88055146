import type { EventEmitter } from "node:events";
import { Duplex, PassThrough, Readable, Writable } from "node:stream";
import type { V1Secret, V1Status } from "@kubernetes/client-node";
import { limits } from "../limits.js";
import { asOperationsClient } from "../operations-client.js";
import type { Pod } from "../pod.js";
import { currentScope } from "../scope.js";
import { onAbort } from "../ssh/on-abort.js";
import type { ExecOptions, ExecResult } from "../ssh/types.js";
import { type Api, connectApi } from "./api.js";
import { ClusterError } from "./errors.js";
import { operationsClient, usesOperationsTls } from "./operations-port.js";
import { pathOf } from "./paths.js";
import { liveName, requireLivePod } from "./pods.js";

type WebSocket = EventEmitter & { terminate(): void };

/**
 * Connects to a port on a pod's loopback address, through the API server. A refused connection is reported later, as a
 * stream error. On an operations port with TLS, the stream presents the operations client.
 */
export async function forwardPort(to: Pick<Pod, "name" | "cluster">, port: number): Promise<Duplex> {
  const [api, pod] = await Promise.all([connectApi(to.cluster), requireLivePod(to)]);
  const open = () => openPort(api, to.cluster.namespace, pod.metadata?.name ?? "", port);
  if (!usesOperationsTls(pod, port)) return open();
  const { secret } = operationsClient;
  const { data } = (await api.get<V1Secret>(pathOf(to.cluster.namespace, "Secret", secret))) ?? {};
  const { "tls.crt": certificate, "tls.key": key } = data ?? {};
  if (!certificate || !key) throw new ClusterError(`Secret ${secret} is missing. Run pulumi up --refresh`);
  return asOperationsClient(await open(), atob(certificate), atob(key));
}

async function openPort(api: Api, namespace: string, name: string, port: number): Promise<Duplex> {
  const { PortForward } = await import("./client.js");
  const sent = new PassThrough();
  const stream = new Duplex({ read() {}, write: (chunk, _encoding, done) => sent.write(chunk, done) });
  // The stream may fail before the caller adds an error listener.
  stream.on("error", () => {});
  const received = sink((chunk) => stream.push(chunk));
  const failed = sink((output) =>
    stream.destroy(new Error(/connection (refused|reset)/.exec(String(output))?.[0] ?? String(output))),
  );
  const socket = await openWithTimeout(
    name,
    // The library returns a function instead of a socket only if it is asked to retry.
    api.upgrade(
      () =>
        new PortForward(api.config).portForward(
          namespace,
          name,
          [port],
          received,
          failed,
          sent,
        ) as Promise<WebSocket>,
    ),
  );
  socket.once("close", () => stream.push(null));
  stream.once(
    "close",
    onAbort(currentScope()?.signal, () => stream.destroy()),
  );
  stream.once("end", () => stream.destroy()).once("close", () => socket.terminate());
  return stream;
}

/** Runs a command in a pod's container. A non-zero status is returned, not thrown. @throws ClusterError */
export async function runInPod(
  pod: Pod,
  container: string,
  words: readonly string[],
  {
    stdin,
    signal = currentScope()?.signal,
    onStdout,
    onStderr,
    timeoutSeconds = limits.programSeconds,
  }: Omit<ExecOptions, "env"> = {},
): Promise<ExecResult> {
  const [{ Exec }, api, name] = await Promise.all([
    import("./client.js"),
    connectApi(pod.cluster),
    liveName(pod),
  ]);
  const stop = new AbortController();
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [];
  let bytes = 0;
  const into = (chunks: Buffer[]) => (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > limits.outputBytes) stop.abort("the command's output exceeded the limit");
    else chunks.push(chunk);
  };
  const input =
    stdin === undefined ? null : stdin instanceof Readable ? stdin : Readable.from(Buffer.from(stdin));
  const out = sink(onStdout ?? into(stdout));
  const err = sink(onStderr ?? into(stderr));
  let status: V1Status | undefined;
  const socket = await openWithTimeout(
    name,
    api.upgrade(() =>
      new Exec(api.config).exec(
        pod.cluster.namespace,
        name,
        container,
        [...words],
        out,
        err,
        input,
        false,
        (reported) => {
          status = reported;
          stop.abort(reported.message);
        },
      ),
    ),
  );
  socket.once("close", () => stop.abort("the connection was closed"));
  const unwatch = onAbort(signal, () => stop.abort("the command was interrupted"));
  const timer = Number.isFinite(timeoutSeconds)
    ? setTimeout(
        () => stop.abort(`the command did not finish within ${timeoutSeconds} s`),
        timeoutSeconds * 1000,
      )
    : undefined;
  await new Promise<void>((resolve) => onAbort(stop.signal, resolve));
  clearTimeout(timer);
  unwatch();
  socket.terminate();
  const code =
    status?.status === "Success"
      ? 0
      : status?.details?.causes?.find(({ reason }) => reason === "ExitCode")?.message;
  if (code === undefined) throw new ClusterError(`${words[0]} in ${name}: ${stop.signal.reason}`);
  return {
    code: Number(code),
    stdout: Buffer.concat(stdout).toString(),
    stderr: Buffer.concat(stderr).toString(),
  };
}

function sink(take: (chunk: Buffer) => unknown): Writable {
  return new Writable({
    write(chunk: Buffer, _encoding, done) {
      if (chunk.length > 0) take(chunk);
      done();
    },
  });
}

/** Adds a timeout to opening a WebSocket, because the API server waits a long time for a node that is down. */
function openWithTimeout(pod: string, opening: Promise<WebSocket>): Promise<WebSocket> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      reject(new ClusterError(`the node of ${pod} does not respond`));
      opening.then((late) => late.terminate()).catch(() => {});
    }, limits.openSeconds * 1000);
    opening
      .then(resolve, ({ message }: Error) => reject(new ClusterError(`no connection to ${pod}: ${message}`)))
      .finally(() => clearTimeout(timer));
  });
}
