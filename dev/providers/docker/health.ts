import { setTimeout as sleep } from "node:timers/promises";
import type { Operation } from "../rpc/kind.js";
import type { Engine } from "./engine.js";

/** The parts of `GET /containers/x/json` that are used. */
export interface Inspected {
  readonly Id: string;
  readonly Name: string;
  readonly Image: string;
  readonly Created: string;
  readonly Config: {
    readonly Image: string;
    readonly Hostname: string;
    readonly Cmd: readonly string[] | null;
    readonly Entrypoint: readonly string[] | null;
    readonly StopSignal?: string;
    readonly Tty?: boolean;
    readonly Env?: readonly string[] | null;
    readonly Labels?: Readonly<Record<string, string>> | null;
  };
  readonly HostConfig: {
    /** In bytes, like the next two fields. */
    readonly Memory?: number;
    readonly MemorySwap?: number;
    readonly MemoryReservation?: number;
    /** Billionths of a CPU. */
    readonly NanoCpus?: number;
    readonly RestartPolicy?: { readonly Name: string };
    readonly LogConfig: { readonly Type: string; readonly Config?: Readonly<Record<string, string>> | null };
    readonly Ulimits?:
      | readonly { readonly Name: string; readonly Soft: number; readonly Hard: number }[]
      | null;
    readonly IpcMode: string;
    readonly Runtime: string;
    readonly ShmSize: number;
    readonly NetworkMode: string;
  };
  readonly State: {
    readonly Status: string;
    readonly Running: boolean;
    readonly ExitCode: number;
    readonly Error: string;
    readonly Health?: {
      readonly Status: string;
      readonly Log: readonly { readonly ExitCode: number; readonly Output: string }[] | null;
    };
  };
  readonly RestartCount: number;
  readonly NetworkSettings: { readonly Networks: Readonly<Record<string, Endpoint>> | null };
}

/** A container's endpoint on one network. */
export interface Endpoint {
  readonly Gateway: string;
  readonly IPAddress: string;
  readonly IPPrefixLen: number;
  readonly IPv6Gateway: string;
  readonly GlobalIPv6Address: string;
  readonly GlobalIPv6PrefixLen: number;
  readonly MacAddress: string;
}

/** Health polling interval. */
const pollMs = 500;

/** Number of log lines included in errors. */
const shownLines = 20;

/** Inspects a container. Returns undefined if it does not exist. */
export async function inspect(
  engine: Engine,
  id: string,
  signal?: AbortSignal,
): Promise<Inspected | undefined> {
  const { status, body } = await engine.json<Inspected>({
    what: `inspect container ${id}`,
    method: "GET",
    path: `/containers/${encodeURIComponent(id)}/json`,
    allowed: [404],
    ...(signal === undefined ? {} : { signal }),
  });
  return status === 404 ? undefined : body;
}

/** Waits until the container is healthy. @throws Error with the reason, the check's output and the last log lines. */
export async function waitHealthy(
  engine: Engine,
  id: string,
  operation: Operation,
  timeoutSeconds: number,
): Promise<void> {
  const deadline = Date.now() + timeoutSeconds * 1000;
  for (;;) {
    if (operation.signal.aborted)
      throw new Error(`${engine.server}: cancelled while waiting for the container to be healthy`);
    const observed = await inspect(engine, id, operation.signal).catch((error: unknown) => {
      if (operation.signal.aborted) return undefined;
      throw error;
    });
    if (operation.signal.aborted) continue;
    if (observed === undefined)
      throw new Error(`${engine.server}: the container was removed while waiting for it to become healthy`);
    const name = observed.Name.replace(/^\//, "");
    const health = observed.State.Health;
    if (health?.Status === "healthy") return;
    if (health === undefined)
      throw new Error(`${engine.server}: container ${name} sets wait: true but has no healthcheck`);
    const exited = !observed.State.Running && observed.State.Status === "exited";
    if (exited || Date.now() > deadline)
      throw new Error(
        `${engine.server}: container ${name} is not healthy ${exited ? `and exited with status ${observed.State.ExitCode}` : `after ${timeoutSeconds} s`}` +
          ` (${health.Status}${observed.RestartCount > 0 ? `, restarted ${observed.RestartCount} times` : ""}).` +
          lastCheck(health.Log ?? []) +
          (await lastLines(engine, id)) +
          `\nThe next run waits again for the container to become healthy.`,
      );
    await sleep(pollMs, undefined, { signal: operation.signal }).catch(() => {});
  }
}

function lastCheck(log: readonly { readonly ExitCode: number; readonly Output: string }[]): string {
  const last = log.at(-1);
  return last === undefined
    ? ""
    : ` The last health check exited with ${last.ExitCode}: ${last.Output.trim().slice(-500)}`;
}

/** Formats a container's last log lines for an error message. Returns an empty string if there are none. */
async function lastLines(engine: Engine, id: string): Promise<string> {
  try {
    const text = await logs(engine, id, shownLines);
    return text.trim() === "" ? "" : `\nLast log lines:\n${text.trimEnd()}`;
  } catch {
    return "";
  }
}

/** Reads a container's logs, with both streams interleaved. `tail` limits the number of lines. */
export async function logs(engine: Engine, id: string, tail?: number): Promise<string> {
  const raw = await engine.bytes({
    what: `read the logs of container ${id}`,
    method: "GET",
    path: `/containers/${id}/logs?stdout=1&stderr=1${tail === undefined ? "" : `&tail=${tail}`}`,
  });
  return demultiplex(raw).toString();
}

/** Strips Docker's 8-byte stream headers. TTY logs have none. */
function demultiplex(raw: Buffer): Buffer {
  const pieces: Buffer[] = [];
  for (let at = 0; at + 8 <= raw.length;) {
    const stream = raw.readUInt8(at);
    if (stream > 2 || raw.readUIntBE(at + 1, 3) !== 0) return raw;
    const end = at + 8 + raw.readUInt32BE(at + 4);
    pieces.push(raw.subarray(at + 8, end));
    at = end;
  }
  return Buffer.concat(pieces);
}
