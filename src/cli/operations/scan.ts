import { tryRun } from "../../runtime/process.js";
import { fingerprint, parseHostKey } from "../../runtime/ssh/index.js";
import { UsageError } from "../cli-command.js";

/** Timeout per server. */
const answerSeconds = 5;

/** A host key fetched over the network. */
export interface ScannedHostKey {
  readonly address: string;
  /** In stack file format: `ssh-ed25519 AAAA…`. */
  readonly hostKey: string;
  /** `SHA256:…`, as `ssh-keygen -l` prints it. */
  readonly fingerprint: string;
}

/**
 * Fetches the servers' Ed25519 host keys. The keys are unauthenticated, so their fingerprints must be verified on the
 * servers' consoles. Unreachable servers are skipped.
 * @throws UsageError when ssh-keyscan is not installed
 */
export async function scanHostKeys(
  addresses: readonly string[],
  { port }: { readonly port: number } = { port: 22 },
): Promise<ScannedHostKey[]> {
  const { code, stdout, stderr } = await tryRun(
    ["ssh-keyscan", "-T", String(answerSeconds), "-p", String(port), "-t", "ed25519", "--", ...addresses],
    { timeoutSeconds: answerSeconds * addresses.length + 30 },
  );
  if (code === 127)
    throw new UsageError(`ssh-keyscan not found (${stderr.trim()}); install openssh-client or omit --scan`);
  return addresses.flatMap((address) => parseScannedKey(address, port, stdout) ?? []);
}

/**
 * Finds the line of a server in the output of ssh-keyscan: `<address> ssh-ed25519 AAAA…`, with a port
 * `[<address>]:<port> …`.
 */
function parseScannedKey(address: string, port: number, output: string): ScannedHostKey | undefined {
  const shown = port === 22 ? address : `[${address}]:${port}`;
  const [, type, key] =
    output
      .split("\n")
      .map((line) => line.trim().split(/\s+/))
      .find(([first]) => first === shown) ?? [];
  if (type === undefined || key === undefined) return undefined;
  const hostKey = `${type} ${key}`;
  return { address, hostKey, fingerprint: fingerprint(parseHostKey(hostKey).blob) };
}
