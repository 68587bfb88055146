/** `init --scan`: fetches the servers' host keys and measures their hardware. It changes nothing on them. */
import { z } from "zod";
import { tolerance } from "../../actions/preflight/check-machine.js";
import { parseFacts } from "../../actions/preflight/facts.js";
import { factsShell, hardwareFacts } from "../../actions/preflight/facts-script.js";
import { UsageError } from "../../operations/errors.js";
import { limits, scaled } from "../../runtime/limits.js";
import { tryRun } from "../../runtime/process.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { dial, type SshTarget } from "../../runtime/ssh/index.js";
import type { StarterServer } from "../starter/answers.js";
import type { Answers } from "./init-answers.js";

/** A server with what the scan has found. */
export interface ScannedServer extends StarterServer {
  /** Why a server with a host key has no `hardware`. It may contain the server's own text. */
  readonly problem?: string;
}

/** Timeout of a server's host key. */
const answerSeconds = Math.ceil(scaled(5));

/**
 * Scans the listed servers. Their Ed25519 host keys are unauthenticated until the user has verified the fingerprints.
 * Logging in before that is safe: an impostor receives no secret, and cannot reuse the signature (RFC 4252, section 7).
 * @throws UsageError if the answers have no addresses, or ssh-keyscan is not installed
 */
export async function scanServers(
  { servers, starter, user = "root", keyFile }: Answers,
  port = 22,
): Promise<ScannedServer[]> {
  if (servers.kind === "inventory")
    throw new UsageError("--scan cannot be used with an inventory, which already contains the host keys");
  if (servers.servers.some(({ address }) => address.startsWith("198.51.100.")))
    throw new UsageError("--scan needs the servers' addresses; pass them as --servers 10.0.1.11,10.0.1.12,…");
  const addresses = servers.servers.map(({ address }) => address);
  const { code, stdout, stderr } = await tryRun(
    ["ssh-keyscan", "-T", String(answerSeconds), "-p", String(port), "-t", "ed25519", "--", ...addresses],
    { timeoutSeconds: answerSeconds * addresses.length + 30 },
  );
  if (code === 127)
    throw new UsageError(`ssh-keyscan not found (${stderr.trim()}); install openssh-client or omit --scan`);
  const lines = stdout.split("\n").map((line) => line.trim().split(/\s+/));
  return Promise.all(
    addresses.map(async (address, index) => {
      const shown = port === 22 ? address : `[${address}]:${port}`;
      const hostKey = lines
        .find(([first]) => first === shown)
        ?.slice(1, 3)
        .join(" ");
      if (!hostKey) return { address };
      const dataRoot = starter.dataRoots?.[starter.servers[index] ?? ""];
      return measure({ host: address, port, user, keyFile, hostKey }, dataRoot).then(
        (hardware) => ({ address, hostKey, hardware }),
        (error: unknown) => ({ address, hostKey, problem: messageOf(error) }),
      );
    }),
  );
}

async function measure(target: SshTarget, dataRoot: string | undefined) {
  await using connection = await dial(target, { attempts: 2 });
  const stdin = `${hardwareFacts(dataRoot ? { dataRoot } : {})}echo complete\n`;
  return hardwareIn(
    (await connection.exec(factsShell, { stdin, timeoutSeconds: limits.dockerSeconds })).stdout,
  );
}

const amount = z.int32().positive();
const measured = z.object({
  arch: z.enum(["x86_64", "aarch64"]),
  cpus: amount,
  memoryMiB: amount,
  disk: z.object({ totalMiB: amount }),
});

/** Reads the output of `hardwareFacts`. @throws Error if a value is missing or invalid */
export function hardwareIn(printed: string): NonNullable<StarterServer["hardware"]> {
  const { data } = measured.safeParse(parseFacts(printed));
  if (!data) throw new Error("it did not report the sizes of a Linux server on x86_64 or aarch64");
  return {
    arch: data.arch === "aarch64" ? "arm64" : "amd64",
    cpus: data.cpus,
    memoryMiB: nominalMiB(data.memoryMiB, [32, 16, 8, 4, 1]),
    diskMiB: nominalMiB(data.disk.totalMiB, [100, 10, 1]),
  };
}

/**
 * Returns the roundest size that the preflight accepts, with 1 % to spare. Requirements are nominal sizes, and a server
 * with 32 GiB reports about 31.
 */
function nominalMiB(reportedMiB: number, stepsGiB: readonly number[]): number {
  return (
    stepsGiB
      .map((step) => Math.ceil(reportedMiB / 1024 / step) * step * 1024)
      .find((size) => reportedMiB >= size * (1 - tolerance + 0.01)) ?? reportedMiB
  );
}
