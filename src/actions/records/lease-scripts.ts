import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";

/** The holder of a lease, as recorded on the servers. */
export interface Holder {
  /** The ID of the run. The gates of `pulumi up` are separate processes, so they all use the same fixed ID. */
  readonly id: string;
  /** The name of the consortium command, or `pulumi up`. */
  readonly command: string;
  readonly user: string;
  /** The machine on which the command runs. */
  readonly host: string;
  /** Start time, ISO 8601 in UTC. */
  readonly time: string;
  /** The run's process ID. If that process is killed, the next run on the same machine can take over the lease. */
  readonly process?: string;
}

/** The location of a server's leases and event log. */
interface LeaseLocation {
  readonly stack: string;
  /** Prefix of the path: "" on a server, a temporary directory in tests. */
  readonly root?: string;
}

/** Returns a script prelude that takes an exclusive file lock. It exits early on an unprovisioned server. */
function lockPrelude({ stack, root = "" }: LeaseLocation, quorums: readonly string[]): string[] {
  return [
    "set -eu",
    "umask 077",
    `cd ${quote(storedPaths(stack, root).directory)} 2>/dev/null || exit 0`,
    "exec 9>.lease.lock",
    "flock -w 10 9",
    `set -- ${quorums.map(quote).join(" ")}`,
  ];
}

/**
 * Returns a POSIX script that atomically acquires or renews the leases of all these quorums. Run it as root with
 * `sh -s`. It prints `held SECONDS HOLDER` if another operator holds a lease, and `left HOLDER` if a lease has expired
 * without being released.
 * @param seconds how long the lease lasts unless it is renewed, measured by the server's clock
 */
export function acquireScript(
  location: LeaseLocation,
  quorums: readonly string[],
  holder: Holder,
  seconds: number,
): string {
  const { id, process, ...event } = holder;
  return [
    ...lockPrelude(location, quorums),
    "now=$(date +%s)",
    `store() { printf '%s %s\\n%s\\n' "$((now + ${seconds}))" "$1" "$2" >.lease.new; mv .lease.new "lease-$quorum"; }`,
    "new=",
    "for quorum; do",
    // Lease files are written atomically, so a malformed file is never a write in progress and can be ignored.
    `  if grep -Eqs '^[1-9][0-9]{0,17} ' "lease-$quorum" && { read -r until id && read -r holder; } <"lease-$quorum"; then`,
    `    [ "$id" != ${quote(id)} ] || continue`,
    // Limit the remaining time to one lease duration, in case the clock was set back or the file is wrong.
    `    if [ "$until" -gt "$((now + ${seconds}))" ]; then until=$((now + ${seconds})); store "$id" "$holder"; fi`,
    '    if [ "$until" -gt "$now" ]; then echo "held $((until - now)) $holder"; exit 0; fi',
    '    echo "left $holder"',
    "  fi",
    '  new="$new $quorum"',
    "done",
    `for quorum; do store ${quote(id)} ${quote(JSON.stringify(holder))}; done`,
    `[ -z "$new" ] || printf '%s,"quorums":"%s"}\\n' ${quote(JSON.stringify(event).slice(0, -1))} "\${new# }" >>${quote(storedPaths(location.stack, location.root).events)}`,
    "",
  ].join("\n");
}

/** Returns a script that releases the lease of these quorums, unless another operator holds it. */
export function releaseScript(location: LeaseLocation, quorums: readonly string[], { id }: Holder): string {
  return [
    ...lockPrelude(location, quorums),
    "for quorum; do",
    '  [ -f "lease-$quorum" ] || continue',
    '  read -r until holder <"lease-$quorum" || continue',
    `  [ "$holder" != ${quote(id)} ] || rm -f "lease-$quorum"`,
    "done",
    "",
  ].join("\n");
}

/** The result of {@link acquireScript}. */
export interface AcquireResult {
  /** Set if another operator holds the lease of one of the quorums; nothing was acquired. */
  readonly held?: { readonly seconds: number; readonly holder: Holder };
  /** Operators whose leases expired without being released. */
  readonly left: readonly Holder[];
}

/** Parses the output of {@link acquireScript}. */
export function parseAcquireResult(printed: string): AcquireResult {
  const held = /^held (\d+) (.*)$/m.exec(printed);
  return {
    ...(held ? { held: { seconds: Number(held[1]), holder: parseHolder(held[2] ?? "") } } : {}),
    left: [...printed.matchAll(/^left (.*)$/gm)].map(([, holder = ""]) => parseHolder(holder)),
  };
}

/** Parses a holder from an untrusted record. A missing or invalid field becomes `unknown`. */
export function parseHolder(json: string): Holder {
  const fields = parseJsonFields(json);
  const field = (name: string) => (typeof fields[name] === "string" ? fields[name] : "unknown");
  return {
    id: field("id"),
    command: field("command"),
    user: field("user"),
    host: field("host"),
    time: field("time"),
    ...(typeof fields.process === "string" ? { process: fields.process } : {}),
  };
}

/** Returns the fields of a JSON object, or an empty object if the text is not a JSON object. */
export function parseJsonFields(json: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(json));
  } catch {
    return {};
  }
}
