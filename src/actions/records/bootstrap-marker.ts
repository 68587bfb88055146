import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";
import { stagingDirectory, volumeDirectory } from "../../runtime/volume-directory.js";
import type { GateMember, GateQuorum } from "../specs.js";

/** A quorum's bootstrap marker, stored on each member's server. After bootstrap, members are replaced one at a time. */
export interface BootstrapMarker {
  readonly network: string;
  /** The time at which the quorum was first healthy, ISO 8601. */
  readonly since: string;
  readonly members: Readonly<Record<string, MarkerMember>>;
}

interface MarkerMember {
  readonly server: string;
  readonly volumes: readonly string[];
  /** The time at which the member recovered after an accepted data loss, ISO 8601. */
  readonly rebuiltAt?: string;
}

/** The state that one server stores about a quorum. */
export interface StoredQuorumState {
  readonly stamp?: BootstrapMarker;
  /** Whether each volume is absent, empty or holds data. */
  readonly volumes: Readonly<Record<string, "absent" | "empty" | "data">>;
  /** Members that the operator has allowed to start with an empty volume. */
  readonly accepted: readonly string[];
}

/** Returns a script that records the operator's consent to start a member with an empty volume. */
export function acceptScript(
  { stack, name }: Pick<GateQuorum, "stack" | "name">,
  member: string,
  root = "",
): string {
  const kept = storedPaths(stack, root).bootstrapMarkers;
  return [
    "set -eu",
    "umask 077",
    `mkdir -p ${quote(kept)}`,
    `touch ${quote(`${kept}/${name}.accept-empty-${member}`)}`,
    "",
  ].join("\n");
}

/**
 * Returns a script that prints a server's stored state of the quorum, one fact per line.
 * @param root prefix of the stack's directory: "" on a server, a temporary directory in tests.
 */
export function readScript(quorum: GateQuorum, volumes: readonly string[], root = ""): string {
  const kept = `${storedPaths(quorum.stack, root).bootstrapMarkers}/${quorum.name}`;
  return [
    "set -eu",
    `if [ -f ${quote(`${kept}.json`)} ]; then echo "stamp $(cat ${quote(`${kept}.json`)})"; fi`,
    ...quorum.members.map(
      ({ name }) =>
        `if [ -e ${quote(`${kept}.accept-empty-${name}`)} ]; then echo accepted ${quote(name)}; fi`,
    ),
    ...volumes.map((volume) => `echo "$(${volumeState(volume)})" ${quote(volume)}`),
    "",
  ].join("\n");
}

/** Returns a shell command that prints a volume's state: `absent`, `empty` or `data`. */
export function volumeState(volume: string): string {
  return [
    `if at=$(${volumeDirectory(volume)} 2>/dev/null); then`,
    `if [ -n "$(ls -A "$at" 2>/dev/null)" ] && [ ! -e "$at/${stagingDirectory}" ]; then echo data; else echo empty; fi`,
    "else echo absent; fi",
  ].join("\n");
}

/** Parses the output of {@link readScript}. */
export function parseStoredState(printed: string): StoredQuorumState {
  const volumes: Record<string, "absent" | "empty" | "data"> = {};
  const accepted: string[] = [];
  const state: { stamp?: BootstrapMarker } = {};
  for (const line of printed.split("\n")) {
    const at = line.indexOf(" ");
    const word = line.slice(0, at);
    const rest = line.slice(at + 1);
    if (word === "stamp") state.stamp = JSON.parse(rest) as BootstrapMarker;
    else if (word === "accepted") accepted.push(rest);
    else if (word === "absent" || word === "empty" || word === "data") volumes[rest] = word;
  }
  return { volumes, accepted, ...state };
}

/** Returns a script that writes the bootstrap marker atomically and revokes any consent to start with empty volumes. */
export function writeScript(quorum: GateQuorum, stamp: BootstrapMarker, root = ""): string {
  const kept = `${storedPaths(quorum.stack, root).bootstrapMarkers}/${quorum.name}`;
  return [
    "set -eu",
    "umask 077",
    `printf '%s\\n' ${quote(JSON.stringify(stamp))} >${quote(`${kept}.json`)}.$$`,
    `mv ${quote(`${kept}.json`)}.$$ ${quote(`${kept}.json`)}`,
    ...quorum.members.map(({ name }) => `rm -f ${quote(`${kept}.accept-empty-${name}`)}`),
    "",
  ].join("\n");
}

/**
 * Builds the bootstrap marker of a healthy quorum. An existing bootstrap date is preserved.
 * @param accepted members that the operator has allowed to start with an empty volume
 */
export function buildBootstrapMarker(
  quorum: GateQuorum,
  before: readonly BootstrapMarker[],
  now: Date,
  accepted: readonly string[] = [],
): BootstrapMarker {
  const since = [...before.map((stamp) => stamp.since), now.toISOString()].sort()[0] ?? now.toISOString();
  return {
    network: quorum.network,
    since,
    members: Object.fromEntries(
      quorum.members.map(({ name, server, volumes }: GateMember) => {
        const earlier = before.flatMap(({ members }) => members[name]?.rebuiltAt ?? []).sort();
        const rebuiltAt = accepted.includes(name) ? now.toISOString() : earlier.at(-1);
        return [name, { server: server.name, volumes, ...(rebuiltAt === undefined ? {} : { rebuiltAt }) }];
      }),
    ),
  };
}

/** Returns the time at which each rebuilt member recovered, or undefined when none ever lost its data. */
export function rebuildTimes({ members }: BootstrapMarker): Readonly<Record<string, string>> | undefined {
  const dates = Object.entries(members).flatMap(([name, { rebuiltAt }]) =>
    rebuiltAt === undefined ? [] : [[name, rebuiltAt] as const],
  );
  return dates.length === 0 ? undefined : Object.fromEntries(dates);
}
