/** The SSH logins that all hooks share. They must be closed in time, because the program ends only with an empty event loop. */

import { setMaxListeners } from "node:events";
import { SshPool } from "../runtime/ssh/pool.js";

/** While a registration is pending. It is bounded, so that one that never ends cannot keep the program running. */
const longIdleMs = 120_000;

/** Otherwise. Hooks of deletions, and of resources that are not constructed yet, may follow. */
const shortIdleMs = 200;

let pool = new SshPool();
let idle: NodeJS.Timeout | undefined;
let hasFailed = false;
const pending = { hooks: 0, registrations: 0 };

function scheduleClose(): void {
  clearTimeout(idle);
  if (pending.hooks > 0) return;
  const close = () => {
    void pool.close();
    pool = new SshPool();
  };
  idle = setTimeout(close, pending.registrations > 0 && !hasFailed ? longIdleMs : shortIdleMs).unref();
}

/** The SDK reports an error of the program in this way. The engine then waits for its end, but not after a failed step. */
function onFailure(): void {
  hasFailed = true;
  scheduleClose();
}

/** Keeps the logins for the hooks that may run before a resource is registered. */
export function keepLoginsUntil(registered: Promise<unknown>): void {
  const events = ["unhandledRejection", "uncaughtExceptionMonitor"];
  if (pending.registrations++ === 0) for (const event of events) process.on(event, onFailure);
  void registered.catch(onFailure).finally(() => {
    if (--pending.registrations === 0) for (const event of events) process.off(event, onFailure);
    scheduleClose();
  });
}

const cancelled = new AbortController();
setMaxListeners(0, cancelled.signal);
const stopSignals = ["SIGINT", "SIGTERM"] as const;

/** Terminates the hooks' commands on the servers, which would outlive this process, and then lets the signal end it. */
function cancel(signal: NodeJS.Signals): void {
  for (const name of stopSignals) process.off(name, cancel);
  cancelled.abort(new Error("cancelled. Run pulumi up again to continue"));
  void pool.close().finally(() => process.kill(process.pid, signal));
}

/** Runs a hook's action with the shared logins. */
export async function withHookLogins<T>(work: (ssh: SshPool, signal: AbortSignal) => Promise<T>): Promise<T> {
  if (pending.hooks++ === 0) for (const name of stopSignals) process.on(name, cancel);
  clearTimeout(idle);
  try {
    return await work(pool, cancelled.signal);
  } finally {
    if (--pending.hooks === 0) for (const name of stopSignals) process.off(name, cancel);
    scheduleClose();
  }
}
