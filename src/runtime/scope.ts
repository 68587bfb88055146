/**
 * Concurrent actions share one process. A scope gives each of them what a process of its own would: its log, its caches,
 * and an end at which all its work stops. A CLI command is one scope. Code outside a scope logs to stderr.
 */

import { AsyncLocalStorage } from "node:async_hooks";
import { setMaxListeners } from "node:events";
import { sanitizeLines } from "./sanitize.js";
import { onAbort, unlessAborted } from "./ssh/on-abort.js";
import type { SshPool } from "./ssh/pool.js";

export interface Scope {
  /** Aborts the scope's waits, commands and streams. */
  readonly signal: AbortSignal;
  /** Receives sanitised text. */
  log(level: "progress" | "warning", text: string): void;
  /** The SSH connections, which outlive the scope. */
  readonly ssh: SshPool;
}

const storage = new AsyncLocalStorage<Scope>();

/** Returns the caller's scope, if it has one. */
export const currentScope = (): Scope | undefined => storage.getStore();

/** Runs `work`, and then aborts whatever it has left running. @throws the signal's reason as soon as it is aborted */
export async function inScope<T>(scope: Scope, work: () => Promise<T>): Promise<T> {
  scope.signal.throwIfAborted();
  const end = new AbortController();
  setMaxListeners(0, end.signal);
  const unwatch = onAbort(scope.signal, () => end.abort(scope.signal.reason));
  try {
    return await unlessAborted(end.signal, storage.run({ ...scope, signal: end.signal }, work));
  } finally {
    unwatch();
    end.abort(new Error("the action has ended"));
  }
}

/** Returns a getter for a cache that is separate for each scope. */
export function scopedCache<Value>(): () => Map<string, Value> {
  const caches = new WeakMap<object, Map<string, Value>>();
  return () => {
    const owner = currentScope() ?? caches;
    const cache = caches.get(owner) ?? new Map<string, Value>();
    caches.set(owner, cache);
    return cache;
  };
}

/** Reports progress. Pulumi shows it on the resource's row. */
export const logProgress = (text: string): void => log("progress", text);

/** Reports a warning. Pulumi repeats it in the diagnostics. */
export const logWarning = (text: string): void => log("warning", text);

export const logToStderr: Scope["log"] = (level, text) =>
  void process.stderr.write(`${level === "warning" ? "warning: " : ""}${text}\n`);

function log(level: "progress" | "warning", text: string): void {
  const scope = currentScope();
  if (!scope) logToStderr(level, text);
  else if (!scope.signal.aborted) scope.log(level, sanitizeLines(text));
}
