import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { caller } from "../../runtime/caller.js";
import { type ConnectionPool, distinctServers, isUnreachable } from "../../runtime/connection-pool.js";
import { changeRecords } from "../../runtime/kubernetes/records.js";
import { limits } from "../../runtime/limits.js";
import { clusterOf } from "../../runtime/pod.js";
import { currentProcessId, hasExited } from "../../runtime/process-id.js";
import { outputOf, rootShell } from "../../runtime/shell.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { stateDirectory } from "../../runtime/stored-paths.js";
import { planAcquire, planRelease } from "../kubernetes/lease.js";
import type { GateQuorum, WatchedQuorum } from "../specs.js";
import { runningProgram } from "./deletion.js";
import {
  type AcquireResult,
  acquireScript,
  type Holder,
  parseAcquireResult,
  releaseScript,
} from "./lease-scripts.js";

/**
 * An exclusive lock on changing the members of some quorums: two operators who each stop one member could together
 * stop a majority. It is stored on the members' servers or in their namespace, because operators share nothing else.
 */
export interface Lease {
  readonly stack: string;
  readonly quorums: readonly Pick<WatchedQuorum, "name" | "members">[];
  readonly holder: Holder;
}

/**
 * Lease duration without a renewal. It must cover the replacement of a member between two gates of `pulumi up`: a stop
 * of up to 60 s and the start of a container.
 */
const leaseSeconds = 180;

const renewalSeconds = 30;

/** A lease was refused or lost. */
export class LeaseError extends Error {}

class LeaseHeld extends LeaseError {}

const lostText =
  "the lease was lost, so another operator may be changing this network. Run the command again to continue.";

/** The expiry of the current async context's lease, in ms since 1970. */
const currentTerm = new AsyncLocalStorage<{ readonly until: number }>();

/** Call before a change. @throws LeaseError inside {@link withLease} when the lease was lost */
export function requireLease(): void {
  if (Date.now() >= (currentTerm.getStore()?.until ?? Number.POSITIVE_INFINITY))
    throw new LeaseError(lostText);
}

/** Creates the lease for one run of a command. */
export function createCommandLease(command: string, { stack, quorums }: Omit<Lease, "holder">): Lease {
  const known = currentProcessId();
  const holder = { ...holderOf(command, randomUUID()), ...(known === undefined ? {} : { process: known }) };
  return { stack, quorums, holder };
}

/** Creates the lease of `pulumi up`, shared by its gates. Pulumi's own lock allows only one `up` per stack. */
export function createUpLease(quorum: GateQuorum): Lease {
  const program = runningProgram(quorum.network);
  const holder = { ...holderOf("pulumi up", "pulumi-up"), ...(program ? { process: program } : {}) };
  return { stack: quorum.stack, quorums: [quorum], holder };
}

function holderOf(command: string, id: string): Holder {
  return { id, verb: command, ...caller(), time: new Date().toISOString() };
}

/**
 * Runs `work` while no other operator may change these quorums.
 * @param after `pass on` leaves the lease to the next gate of the same `pulumi up`. It is released after an error.
 * @throws LeaseError before `work` starts, or when the lease is lost; `work` fails at its next {@link requireLease}
 */
export async function withLease<T>(
  lease: Lease,
  connections: ConnectionPool,
  after: "give back" | "pass on",
  work: () => Promise<T>,
): Promise<T> {
  const term = { until: 0 };
  const extend = async () => {
    const requested = Date.now();
    await acquireLease(lease, connections);
    term.until = requested + (leaseSeconds - renewalSeconds) * 1000;
  };
  let renewed = Promise.resolve();
  let renewal: NodeJS.Timeout | undefined;
  let passOn = false;
  try {
    await extend();
    const lost = new Promise<never>((_resolve, reject) => {
      const renew = async () => {
        // If this machine was suspended, another operator may have held the lease in the meantime.
        if (Date.now() < term.until)
          await extend().catch((error: unknown) => {
            if (error instanceof LeaseHeld) term.until = 0;
          });
        if (Date.now() >= term.until) reject(new LeaseError(lostText));
      };
      renewal = setInterval(() => {
        renewed = renewed.then(renew);
      }, renewalSeconds * 1000);
    });
    const result = await Promise.race([currentTerm.run(term, work), lost]);
    currentTerm.run(term, requireLease);
    passOn = after === "pass on";
    return result;
  } finally {
    clearInterval(renewal);
    // A renewal in flight would reacquire the lease after its release.
    await renewed;
    if (!passOn) await releaseLease(lease, connections);
  }
}

async function acquireLease(
  lease: Lease,
  connections: ConnectionPool,
  evicted: readonly string[] = [],
): Promise<void> {
  const taken = await tryAcquireLease(lease, connections);
  const refusal = taken.find(({ held }) => held !== undefined);
  if (refusal?.held) {
    const { seconds, holder } = refusal.held;
    if (holder.process !== undefined && hasExited(holder.process) && !evicted.includes(holder.id)) {
      process.stderr.write(`took over the lease from ${nameOf(holder)}, which has exited\n`);
      await releaseLease({ ...lease, holder }, connections);
      return acquireLease(lease, connections, [...evicted, holder.id]);
    }
    throw new LeaseHeld(
      `${nameOf(holder)} is changing this network (lease on ${refusal.server}). Nothing was changed.\n` +
        `Next: wait until it has finished. If it was killed, the lease expires in ${seconds} s.`,
    );
  }
  const left = new Set(taken.flatMap((one) => one.left.map(nameOf)));
  for (const name of left)
    process.stderr.write(`took over the lease from ${name}, which did not release it\n`);
}

async function tryAcquireLease(
  lease: Lease,
  connections: ConnectionPool,
): Promise<(AcquireResult & { readonly server: string })[]> {
  const { holder, quorums } = lease;
  const cluster = clusterOf(quorums.flatMap(({ members }) => members));
  if (!cluster) {
    const responses = await onServers(lease, connections, (names) =>
      acquireScript(lease, names, holder, leaseSeconds),
    );
    const taken = responses.map(({ server, printed = "" }) => ({ server, ...parseAcquireResult(printed) }));
    if (!taken.some(({ held }) => held)) requireMajority(lease, responses);
    return taken;
  }
  const names = quorums.map(({ name }) => name);
  let found: AcquireResult = { left: [] };
  await changeRecords(cluster, (records) => {
    const { taken, set } = planAcquire(records, names, { holder, seconds: leaseSeconds, now: Date.now() });
    found = taken;
    return set;
  });
  return [{ server: cluster.context, ...found }];
}

/** A server's output, or the reason for its failure. */
interface Reply {
  readonly server: string;
  readonly printed?: string;
  readonly failure?: { readonly reason: string; readonly unreachable: boolean };
}

/**
 * Two majorities share a server, so only one operator gets the lease. Half is enough if the rest is unreachable (one of
 * two peers): the quorum check counts those members as down. `start` stops nothing, so one server is then enough.
 */
function requireMajority({ quorums, holder }: Lease, replies: readonly Reply[]): void {
  for (const { name, members } of quorums) {
    const own = replies.filter(({ server }) => members.some((member) => member.server.name === server));
    const failures = own.flatMap(({ failure }) => failure ?? []);
    const granted = own.length - failures.length;
    const fewest = holder.verb === "start" ? 1 : own.length / 2;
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
  for (const { failure } of replies)
    if (failure && !failure.unreachable) process.stderr.write(`${failure.reason}\n`);
}

async function releaseLease(lease: Lease, connections: ConnectionPool): Promise<void> {
  const { holder, quorums } = lease;
  const cluster = clusterOf(quorums.flatMap(({ members }) => members));
  const all = quorums.map(({ name }) => name);
  const given = cluster
    ? changeRecords(cluster, (records) => planRelease(records, all, holder))
    : onServers(lease, connections, (names) => releaseScript(lease, names, holder));
  // A lease that cannot be released expires.
  await given.catch(() => {});
}

function nameOf({ verb, user, host, time }: Holder): string {
  return `${verb} by ${user}@${host} since ${time.replace(/\.\d+Z$/, "Z")}`;
}

/** Runs a script on each server with members of the quorums, in parallel. */
async function onServers(
  { quorums }: Lease,
  connections: ConnectionPool,
  script: (quorums: readonly string[]) => string,
): Promise<Reply[]> {
  const servers = distinctServers(quorums.flatMap(({ members }) => members));
  return Promise.all(
    servers.map(async (server) => {
      const names = quorums
        .filter(({ members }) => members.some((member) => member.server.name === server.name))
        .map(({ name }) => name);
      const query = async () => {
        const connection = await connections.to(server);
        const result = await connection.exec(rootShell(server.ssh.user), { stdin: script(names) });
        return { server: server.name, printed: outputOf(server.name, "acquiring the lease", result) };
      };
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
