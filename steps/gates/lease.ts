import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { caller } from "../../hosts/caller.js";
import { changeRecords } from "../../hosts/kubernetes/records.js";
import { limits } from "../../hosts/limits.js";
import { distinctServers, type Links } from "../../hosts/links.js";
import { hasEnded, ownProcess } from "../../hosts/own-process.js";
import { clusterOf } from "../../hosts/pod.js";
import { outputOf, rootShell } from "../../hosts/shell.js";
import { messageOf } from "../../hosts/ssh/errors.js";
import { SshError } from "../../hosts/ssh/index.js";
import { givingBack, taking } from "../kubernetes/lease.js";
import type { WatchedQuorum } from "../specs.js";
import { giveBackScript, type Holder, parseTaken, type Taken, takeScript } from "./lease-scripts.js";

/**
 * The right to change the members of some quorums. One operator at a time has it: two who each stop one member would
 * together stop a majority. It is kept on the members' servers or in their namespace, because operators
 * share nothing else.
 */
export interface Lease {
  readonly stack: string;
  readonly quorums: readonly Pick<WatchedQuorum, "name" | "members">[];
  readonly holder: Holder;
}

/**
 * Seconds that a lease lasts without a renewal. Between two gates of `pulumi up` a member is replaced, which takes its
 * stop time of up to 60 s and the start of a container.
 */
const leaseSeconds = 180;

const renewalSeconds = 30;

/** The lease of a verb's run. */
export function leaseOf(verb: string, { stack, quorums }: Omit<Lease, "holder">): Lease {
  const known = ownProcess();
  const holder = { ...holderOf(verb, randomUUID()), ...(known === undefined ? {} : { process: known }) };
  return { stack, quorums, holder };
}

/** The lease of `pulumi up`. Its gates hand it on, and Pulumi's own lock lets only one `up` of a stack run. */
export function leaseOfUp(quorum: WatchedQuorum & { readonly stack: string }): Lease {
  return { stack: quorum.stack, quorums: [quorum], holder: holderOf("pulumi up", "pulumi-up") };
}

function holderOf(verb: string, id: string): Holder {
  return { id, verb, ...caller(), time: new Date().toISOString() };
}

/**
 * Runs `work` while no other operator may change these quorums.
 * @param after `pass on` leaves the lease to the next gate of the same `pulumi up`. After an error it is given back.
 * @throws Error that names the other operator, before `work` starts
 */
export async function withLease<T>(
  lease: Lease,
  links: Links,
  after: "give back" | "pass on",
  work: () => Promise<T>,
): Promise<T> {
  await take(lease, links);
  // A renewal that fails changes nothing: the lease lasts for several of them.
  let renewed = Promise.resolve();
  const renewal = setInterval(() => {
    renewed = take(lease, links).catch(() => {});
  }, renewalSeconds * 1000);
  let passOn = false;
  try {
    const result = await work();
    passOn = after === "pass on";
    return result;
  } finally {
    clearInterval(renewal);
    // One that is under way would take the lease again after it was given back.
    await renewed;
    if (!passOn) await giveBack(lease, links);
  }
}

async function take(lease: Lease, links: Links): Promise<void> {
  const taken = await tryToTake(lease, links);
  const refusal = taken.find(({ held }) => held !== undefined);
  if (refusal?.held) {
    await giveBack(lease, links);
    const { seconds, holder } = refusal.held;
    if (holder.process !== undefined && hasEnded(holder.process)) {
      process.stderr.write(`taken over from ${nameOf(holder)}, which was killed\n`);
      await giveBack({ ...lease, holder }, links);
      return take(lease, links);
    }
    throw new Error(
      `${nameOf(holder)} is changing this network (seen on ${refusal.server}). Nothing was changed.\n` +
        `Next: wait until it has ended. If it was killed, its right ends by itself in ${seconds} s.`,
    );
  }
  const left = new Set(taken.flatMap((one) => one.left.map(nameOf)));
  for (const name of left) process.stderr.write(`taken over from ${name}, which did not end properly\n`);
}

async function tryToTake(lease: Lease, links: Links): Promise<(Taken & { readonly server: string })[]> {
  const { holder, quorums } = lease;
  const cluster = clusterOf(quorums.flatMap(({ members }) => members));
  if (!cluster) {
    const answers = await onServers(lease, links, (names) => takeScript(lease, names, holder, leaseSeconds));
    return answers.map(({ server, printed }) => ({ server, ...parseTaken(printed) }));
  }
  const names = quorums.map(({ name }) => name);
  let found: Taken = { left: [] };
  await changeRecords(cluster, (records) => {
    const { taken, set } = taking(records, names, { holder, seconds: leaseSeconds, now: Date.now() });
    found = taken;
    return set;
  });
  return [{ server: cluster.context, ...found }];
}

async function giveBack(lease: Lease, links: Links): Promise<void> {
  const { holder, quorums } = lease;
  const cluster = clusterOf(quorums.flatMap(({ members }) => members));
  const all = quorums.map(({ name }) => name);
  const given = cluster
    ? changeRecords(cluster, (records) => givingBack(records, all, holder))
    : onServers(lease, links, (names) => giveBackScript(lease, names, holder));
  // What cannot be given back ends by itself.
  await given.catch(() => {});
}

function nameOf({ verb, user, host, time }: Holder): string {
  return `${verb} by ${user}@${host} since ${time.replace(/\.\d+Z$/, "Z")}`;
}

/**
 * Runs a script on each server with members of the quorums, all at the same time. A server that gives no answer in time, or
 * cannot write, is left out: it must not keep the operator from mending it or the others.
 */
async function onServers(
  { quorums }: Lease,
  links: Links,
  script: (quorums: readonly string[]) => string,
): Promise<{ readonly server: string; readonly printed: string }[]> {
  const servers = distinctServers(quorums.flatMap(({ members }) => members));
  const answers = await Promise.all(
    servers.map(async (server) => {
      const names = quorums
        .filter(({ members }) => members.some((member) => member.server.name === server.name))
        .map(({ name }) => name);
      const ask = async () => {
        const link = await links.to(server);
        const result = await link.exec(rootShell(server.ssh.user), { stdin: script(names) });
        return [{ server: server.name, printed: outputOf(server.name, "taking the lease", result) }];
      };
      try {
        return await Promise.race([ask(), sleep(limits.leaseAnswerSeconds * 1000, [], { ref: false })]);
      } catch (error) {
        if (!(error instanceof SshError)) process.stderr.write(`${messageOf(error)}\n`);
        return [];
      }
    }),
  );
  return answers.flat();
}
