import { quote } from "../../hosts/ssh/quote.js";

/** An operator's right to change quorums, as their servers know it. */
export interface Holder {
  /** Tells runs apart. All gates of `pulumi up` share one, because each is a process of its own. */
  readonly id: string;
  /** The verb, or `pulumi up`. */
  readonly verb: string;
  readonly user: string;
  /** The machine it was run on. */
  readonly host: string;
  /** When it began, ISO 8601 in UTC. */
  readonly time: string;
  /** The process that ends with the run, so that the next run on the same machine need not wait for one that was killed. */
  readonly process?: string;
}

/** Where a server keeps its leases and its list of events. */
interface Place {
  readonly stack: string;
  /** Prefix of the path: "" on a server, a temporary directory in tests. */
  readonly root?: string;
}

/** The list of who changed which quorum, one JSON object a line. Only root can read it. */
export function eventsFile({ stack, root = "" }: Place): string {
  return `${root}/var/lib/consortium/${stack}/events.jsonl`;
}

/** Begins a script that no other one of these runs beside. A server that was never prepared has nothing to protect. */
function alone({ stack, root = "" }: Place, quorums: readonly string[]): string[] {
  return [
    "set -eu",
    "umask 077",
    `cd ${quote(`${root}/var/lib/consortium/${stack}`)} 2>/dev/null || exit 0`,
    "exec 9>.lease.lock",
    "flock -w 10 9",
    `set -- ${quorums.map(quote).join(" ")}`,
  ];
}

/**
 * POSIX shell for `sh -s` as root that takes or renews the lease of all these quorums, or of none. It prints
 * `held SECONDS HOLDER` for another operator's lease, and `left HOLDER` for one that ended without being given back.
 * @param seconds how long the lease lasts without a renewal, by the server's clock
 */
export function takeScript(
  place: Place,
  quorums: readonly string[],
  holder: Holder,
  seconds: number,
): string {
  const { id, process, ...event } = holder;
  return [
    ...alone(place, quorums),
    "now=$(date +%s)",
    `store() { printf '%s %s\\n%s\\n' "$((now + ${seconds}))" "$1" "$2" >.lease.new; mv .lease.new "lease-$quorum"; }`,
    "new=",
    "for quorum; do",
    // Files are replaced atomically, so a damaged one is nobody's lease.
    `  if grep -Eqs '^[1-9][0-9]{0,17} ' "lease-$quorum" && { read -r until id && read -r holder; } <"lease-$quorum"; then`,
    `    [ "$id" != ${quote(id)} ] || continue`,
    // The clock was set back, or the file is wrong: no lease outlasts one period.
    `    if [ "$until" -gt "$((now + ${seconds}))" ]; then until=$((now + ${seconds})); store "$id" "$holder"; fi`,
    '    if [ "$until" -gt "$now" ]; then echo "held $((until - now)) $holder"; exit 0; fi',
    '    echo "left $holder"',
    "  fi",
    '  new="$new $quorum"',
    "done",
    `for quorum; do store ${quote(id)} ${quote(JSON.stringify(holder))}; done`,
    `[ -z "$new" ] || printf '%s,"quorums":"%s"}\\n' ${quote(JSON.stringify(event).slice(0, -1))} "\${new# }" >>${quote(eventsFile(place))}`,
    "",
  ].join("\n");
}

/** Script that gives the lease of these quorums back. Another operator's lease stays. */
export function giveBackScript(place: Place, quorums: readonly string[], { id }: Holder): string {
  return [
    ...alone(place, quorums),
    "for quorum; do",
    '  [ -f "lease-$quorum" ] || continue',
    '  read -r until holder <"lease-$quorum" || continue',
    `  [ "$holder" != ${quote(id)} ] || rm -f "lease-$quorum"`,
    "done",
    "",
  ].join("\n");
}

/** What {@link takeScript} found. */
export interface Taken {
  /** Another operator has the lease of one of the quorums; nothing was taken. */
  readonly held?: { readonly seconds: number; readonly holder: Holder };
  /** Operators whose leases ended without being given back. */
  readonly left: readonly Holder[];
}

/** Reads what {@link takeScript} printed. */
export function parseTaken(printed: string): Taken {
  const held = /^held (\d+) (.*)$/m.exec(printed);
  return {
    ...(held ? { held: { seconds: Number(held[1]), holder: holderIn(held[2] ?? "") } } : {}),
    left: [...printed.matchAll(/^left (.*)$/gm)].map(([, holder = ""]) => holderIn(holder)),
  };
}

/** Reads a holder from an untrusted record. A field that is missing or damaged is `unknown`. */
export function holderIn(json: string): Holder {
  const fields = fieldsIn(json);
  const field = (name: string) => (typeof fields[name] === "string" ? fields[name] : "unknown");
  return {
    ...{
      id: field("id"),
      verb: field("verb"),
      user: field("user"),
      host: field("host"),
      time: field("time"),
    },
    ...(typeof fields.process === "string" ? { process: fields.process } : {}),
  };
}

/** The fields of a JSON object; none for any other text. */
export function fieldsIn(json: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(json));
  } catch {
    return {};
  }
}
