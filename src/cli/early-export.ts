/** Starts Pulumi's export of the state while the commands load, which takes about as long. Keep its imports small. */

import { parseArgs } from "node:util";
import type { EarlyExport } from "../operations/stack/state.js";
import { scaled } from "../runtime/limits.js";
import { tryRun } from "../runtime/process.js";

/**
 * The commands that read the state only once. They end soon, and neither change, print nor store the state. Decrypting
 * it takes time and the stack's key, so only those that need secrets do. `*` stands for a command of any network type.
 */
const singleReaders: Readonly<Record<string, EarlyExport["secrets"]>> = {
  status: "decrypted",
  drift: "decrypted",
  sdk: "decrypted",
  "* query": "decrypted",
  "* invoke": "decrypted",
  "ledger block": "decrypted",
  "ledger tx": "decrypted",
  "certs list": "encrypted",
  "service list": "encrypted",
  "service stats": "encrypted",
  check: "encrypted",
  logs: "encrypted",
  plan: "encrypted",
};

/** Starts the export if the arguments name such a command. The runner uses it only if it parses the same stack from them. */
export function startEarlyExport(args: readonly string[], signal: AbortSignal): EarlyExport | undefined {
  const [first = "", second] = args;
  const readers = new Map(Object.entries(singleReaders));
  const usual = readers.get(first) ?? readers.get(`${first} ${second}`) ?? readers.get(`* ${second}`);
  const secrets = usual && args.includes("--certificate-only") ? "encrypted" : usual;
  const { values } = parseArgs({
    args,
    strict: false,
    options: { stack: { type: "string", short: "s" }, cwd: { type: "string" } },
  });
  const { stack, cwd, help, h } = values;
  if (!secrets || help || h || typeof stack === "boolean" || typeof cwd === "boolean") return undefined;
  const options = [
    ...(secrets === "decrypted" ? ["--show-secrets"] : []),
    ...(stack === undefined ? [] : ["--stack", stack]),
  ];
  const printed = tryRun(["pulumi", "stack", "export", "--non-interactive", ...options], {
    cwd: cwd ?? ".",
    timeoutSeconds: scaled(20),
    signal,
  });
  return { stack, cwd, secrets, result: printed };
}
