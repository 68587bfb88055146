import { setTimeout as sleep } from "node:timers/promises";
import { sampleClock } from "../../runtime/clock.js";
import { type ConnectionPool, distinctServers, isUnreachable } from "../../runtime/connection-pool.js";
import type { Host } from "../../runtime/host.js";
import { limits, scaled } from "../../runtime/limits.js";
import { logProgress } from "../../runtime/scope.js";
import { asRoot } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote, type SshError } from "../../runtime/ssh/index.js";
import { stateDirectory, storedPaths } from "../../runtime/stored-names.js";
import type { GateQuorum } from "../specs.js";
import { parseStoredState, readScript, type StoredQuorumState, writeScript } from "./bootstrap-marker.js";
import { acquireScript, parseAcquireResult, releaseScript } from "./lease-scripts.js";
import {
  type Lease,
  LeaseError,
  type RecordReplica,
  type RecordStore,
  type RecordType,
  type StoredStateByServer,
} from "./record-store.js";
import { parseRecord, readRecordScript, writeRecordScript } from "./server-record.js";

/** How long an event that one server has stored waits for the others. A server that is down costs this much. */
const otherReplicasMs = 2000;

/** Returns a file-based record store. A quorum's lease and bootstrap marker are stored on its members' servers. */
export function serverRecordStore(
  stack: string,
  servers: readonly Host[],
  connections: ConnectionPool,
): RecordStore {
  const signals = quote(storedPaths(stack).signals);
  return {
    async acquireLease(lease, seconds) {
      const responses = await onServers(lease, connections, "acquiring the lease", (names) =>
        acquireScript(lease, names, lease.holder, seconds),
      );
      const taken = responses.map(({ server, printed = "" }) => ({ server, ...parseAcquireResult(printed) }));
      if (!taken.some(({ held }) => held)) requireMajority(lease, responses);
      return taken;
    },
    async releaseLease(lease) {
      await onServers(lease, connections, "releasing the lease", (names) =>
        releaseScript(lease, names, lease.holder),
      );
    },
    sampleClocks: () =>
      servers.map(async (server) => [server.name, await sampleClock(await connections.to(server))] as const),
    signal(values) {
      const script = `cd ${signals} 2>/dev/null || exit 0\n${writingSignals(values)}`;
      const written = servers.map((one) => connections.runAsRoot(one, "writing a signal", script));
      return Promise.allSettled(written).then(() => Promise.all(written));
    },
    signalReplicas: (prefix) =>
      servers.map((server) => ({
        async read() {
          const script = `cd ${signals} 2>/dev/null || exit 0\ngrep -s '' ${quote(prefix)}* /dev/null || :\n`;
          const printed = await connections.runAsRoot(server, "reading the signals", script, scaled(10));
          const lines = printed.matchAll(/^(.+):(.*)$/gm);
          return Object.fromEntries(lines.map(([, name, value]) => [name, Number(value)]));
        },
        write(values) {
          const script = `set -e\numask 022\n[ -d ${signals} ] || mkdir ${signals}\ncd ${signals}\n${writingSignals(values)}`;
          return connections.runAsRoot(server, "writing a signal", script, scaled(10));
        },
      })),
    async appendEvents(events) {
      const lines = events.map((event) => JSON.stringify(event)).join("\n");
      // The leading newline ends a line that a full disk has cut short.
      const script = `umask 077\nprintf '\\n%s\\n' ${quote(lines)} >>${quote(storedPaths(stack).events)}\n`;
      const written = servers.map((one) =>
        connections.runAsRoot(one, "writing the audit log", script, scaled(10)),
      );
      await Promise.any(written).catch(({ errors }: AggregateError) => {
        throw new Error(errors.map(messageOf).join("\n"));
      });
      await Promise.race([Promise.allSettled(written), sleep(otherReplicasMs, undefined, { ref: false })]);
    },
    readEvents() {
      const file = quote(storedPaths(stack).events);
      return connections.runOnEach(
        servers,
        ({ ssh }) => asRoot(ssh.user, `if [ -f ${file} ]; then cat ${file}; fi`),
        { timeoutSeconds: scaled(30) },
      );
    },
    readQuorumState: (quorum) => readQuorumState(quorum, connections),
    async writeBootstrapMarker(quorum, marker) {
      await Promise.all(
        distinctServers(quorum.members).map((server) =>
          connections.runAsRoot(server, "writing the bootstrap marker", writeScript(quorum, marker)),
        ),
      );
    },
    replicas: (record) => servers.map((server) => fileReplica(record, stack, server, connections)),
  };
}

/** Returns a script that writes signals into the current directory. */
function writingSignals(values: Readonly<Record<string, number>>): string {
  const writes = Object.entries(values).map(([name, value]) => `echo ${value} >.$$; mv .$$ ${quote(name)}\n`);
  return `set -eu\n${writes.join("")}`;
}

function fileReplica<Value>(
  { name, timeoutSeconds, ignoreCorrupt }: RecordType,
  stack: string,
  server: Host,
  connections: ConnectionPool,
): RecordReplica<Value> {
  const run = (action: string, script: string) =>
    connections.runAsRoot(server, `${action} the ${name} record`, script, timeoutSeconds);
  return {
    name: server.name,
    async read() {
      const printed = await run("reading", readRecordScript(name, stack));
      try {
        return parseRecord(printed);
      } catch (error) {
        if (!ignoreCorrupt) throw error;
        return parseRecord(printed.split("\n", 1).join());
      }
    },
    write: (value) =>
      run(value === undefined ? "removing" : "writing", writeRecordScript(name, stack, value)),
  };
}

async function readQuorumState(
  quorum: GateQuorum,
  connections: ConnectionPool,
): Promise<StoredStateByServer> {
  const kept = new Map<string, StoredQuorumState>();
  const unreachable = new Map<string, SshError>();
  await Promise.all(
    distinctServers(quorum.members).map(async (server) => {
      const volumes = quorum.members
        .filter((member) => member.server.name === server.name)
        .flatMap((member) => member.volumes);
      try {
        const printed = await connections.runAsRoot(
          server,
          "reading the bootstrap marker",
          readScript(quorum, volumes),
        );
        kept.set(server.name, parseStoredState(printed));
      } catch (error) {
        if (!isUnreachable(error)) throw error;
        unreachable.set(server.name, error);
      }
    }),
  );
  for (const [server, { stamp }] of kept)
    if (stamp && stamp.network !== quorum.network)
      throw new Error(
        `${server}: the bootstrap marker of ${quorum.name} belongs to another network (${stamp.network}, expected ${quorum.network}). ` +
          `Use the Pulumi state that created that network, or remove that network from this server first. The data of two networks must not be mixed`,
      );
  return { kept, unreachable };
}

/** A server's output, or the reason for its failure. */
interface Reply {
  readonly server: string;
  readonly printed?: string;
  readonly failure?: { readonly reason: string; readonly unreachable: boolean };
}

/**
 * Checks that enough servers granted the lease. Any two majorities overlap, so only one operator can acquire it. Half
 * of the servers is enough if the others are unreachable (e.g. one of two peers), because the quorum check counts their
 * members as down. The `start` command stops no service, so it needs only one server.
 */
function requireMajority({ quorums, holder }: Lease, replies: readonly Reply[]): void {
  for (const { name, members } of quorums.filter(({ isOptional }) => !isOptional)) {
    const own = replies.filter(({ server }) => members.some((member) => member.server.name === server));
    const failures = own.flatMap(({ failure }) => failure ?? []);
    const granted = own.length - failures.length;
    const fewest = holder.command === "start" ? 1 : own.length / 2;
    if (granted > own.length / 2 || (granted >= fewest && failures.every(({ unreachable }) => unreachable)))
      continue;
    throw new LeaseError(
      [
        `${name}: only ${granted} of ${own.length} servers granted the lease, and a majority is required. Nothing was changed.`,
        ...failures.map(({ reason }) => `  ${reason}`),
        `Next: make these servers reachable and ${stateDirectory} writable, then run the command again.`,
      ].join("\n"),
    );
  }
  for (const { failure } of replies) if (failure && !failure.unreachable) logProgress(failure.reason);
}

/** Runs a script on each server with members of the quorums, in parallel. @param what used in error messages */
async function onServers(
  { quorums }: Lease,
  connections: ConnectionPool,
  what: string,
  script: (quorums: readonly string[]) => string,
): Promise<Reply[]> {
  const servers = distinctServers(quorums.flatMap(({ members }) => members));
  return Promise.all(
    servers.map(async (server) => {
      const names = quorums
        .filter(({ members }) => members.some((member) => member.server.name === server.name))
        .map(({ name }) => name);
      const query = async () => ({
        server: server.name,
        printed: await connections.runAsRoot(server, what, script(names)),
      });
      const seconds = limits.leaseAnswerSeconds;
      const late = {
        server: server.name,
        failure: { reason: `${server.name}: no response within ${seconds} s`, unreachable: true },
      };
      try {
        return await Promise.race([query(), sleep(seconds * 1000, late, { ref: false })]);
      } catch (error) {
        return {
          server: server.name,
          failure: { reason: messageOf(error), unreachable: isUnreachable(error) },
        };
      }
    }),
  );
}
