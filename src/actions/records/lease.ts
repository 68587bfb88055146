import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import { caller } from "../../runtime/caller.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { currentProcessId, hasExited } from "../../runtime/process-id.js";
import { currentScope, logProgress } from "../../runtime/scope.js";
import { unlessAborted } from "../../runtime/ssh/on-abort.js";
import type { Action } from "../action.js";
import { hasRunner, runningUpdate } from "../running-update.js";
import type { GateQuorum } from "../specs.js";
import type { Holder } from "./lease-scripts.js";
import { recordStoreOf } from "./open.js";
import { type Lease, LeaseError, type RecordStore } from "./record-store.js";

/**
 * How long a lease lasts unless it is renewed. No renewal happens between two gates of `pulumi up`, so this must be
 * long enough to replace a member: up to 60 s to stop the old container, plus the time to start the new one.
 */
const leaseSeconds = 180;

const renewalSeconds = 30;

class LeaseHeld extends LeaseError {}

const lostText =
  "the lease was lost, so another operator may be changing this network. Run the command again to continue.";

/** The expiry of the current async context's lease, in ms since 1970. */
const currentTerm = new AsyncLocalStorage<{ readonly until: number }>();

/** Checks that the lease is still held. Call it before each change. @throws LeaseError when the lease was lost */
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
export function createUpLease(quorum: Pick<GateQuorum, "stack" | "network" | "name" | "members">): Lease {
  const { process: program, mode } = runningUpdate(quorum.network);
  const holder = { ...holderOf("pulumi up", "pulumi-up"), ...(program ? { process: program } : {}) };
  return { stack: quorum.stack, quorums: [quorum], holder, ...(mode && { inherited: mode }) };
}

/** Fails if a command holds the lease of one of these quorums, before an update has written anything. */
export const checkLease: Action<Pick<Lease, "stack" | "quorums"> & { readonly network: string }> = {
  run({ stack, network, quorums: [first, ...others] }) {
    if (!first) return Promise.resolve();
    const quorums = [first, ...others].map((quorum) => ({ ...quorum, isOptional: true }));
    const lease = { ...createUpLease({ ...first, stack, network }), quorums };
    // The preflight and the gates report any other failure.
    return ConnectionPool.during(
      (connections) => withLease(lease, connections, "give back", async () => {}),
      failFast,
    ).catch((error: unknown) => {
      if (error instanceof LeaseHeld) throw error;
    });
  },
};

function holderOf(command: string, id: string): Holder {
  return { id, command, ...caller(), time: new Date().toISOString() };
}

/**
 * Runs `work` while no other operator may change these quorums.
 * @param after `pass on` keeps the lease for the next gate of the same `pulumi up`. An error always releases the lease.
 * @throws LeaseError if the lease cannot be acquired or is lost. After a loss, the next {@link requireLease} in `work`
 * also throws.
 */
export async function withLease<T>(
  lease: Lease,
  connections: ConnectionPool,
  after: "give back" | "pass on",
  work: () => Promise<T>,
): Promise<T> {
  if (lease.inherited) {
    if (!hasRunner(lease.inherited)) throw new LeaseError(lostText);
    return work();
  }
  const members = lease.quorums.flatMap((quorum) => quorum.members);
  const store = recordStoreOf({ stack: lease.stack, members }, connections);
  const term = { until: 0 };
  const extend = async () => {
    const requested = Date.now();
    await acquireLease(lease, store);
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
    const result = await unlessAborted(
      currentScope()?.signal,
      Promise.race([currentTerm.run(term, work), lost]),
    );
    currentTerm.run(term, requireLease);
    passOn = after === "pass on";
    return result;
  } finally {
    clearInterval(renewal);
    // A renewal in flight would reacquire the lease after its release.
    await renewed;
    if (!passOn) await releaseLease(lease, store);
  }
}

async function acquireLease(
  lease: Lease,
  store: RecordStore,
  evicted: readonly string[] = [],
): Promise<void> {
  const taken = await store.acquireLease(lease, leaseSeconds);
  const refusal = taken.find(({ held }) => held !== undefined);
  if (refusal?.held) {
    const { seconds, holder } = refusal.held;
    if (holder.process !== undefined && hasExited(holder.process) && !evicted.includes(holder.id)) {
      logProgress(`took over the lease from ${nameOf(holder)}, which has exited`);
      await releaseLease({ ...lease, holder }, store);
      return acquireLease(lease, store, [...evicted, holder.id]);
    }
    throw new LeaseHeld(
      `${nameOf(holder)} is changing this network (lease on ${refusal.server}). Nothing was changed.\n` +
        `Next: wait until that command has finished. If it was killed, the lease expires in ${seconds} s.`,
    );
  }
  const left = new Set(taken.flatMap((one) => one.left.map(nameOf)));
  for (const name of left) logProgress(`took over the lease from ${name}, which did not release it`);
}

async function releaseLease(lease: Lease, store: RecordStore): Promise<void> {
  // Errors are ignored, because a lease that is not released expires by itself.
  await store.releaseLease(lease).catch(() => {});
}

function nameOf({ command, user, host, time }: Holder): string {
  return `${command} by ${user}@${host} since ${time.replace(/\.\d+Z$/, "Z")}`;
}
