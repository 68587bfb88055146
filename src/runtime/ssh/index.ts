export { dial } from "./dial.js";
export { SshError } from "./errors.js";
export { fingerprint, parseHostKey } from "./host-key.js";
export { onAbort } from "./on-abort.js";
export type { DialPolicy } from "./pool.js";
export { commandLine, quote } from "./quote.js";
export { describeTarget, type SshTarget } from "./target.js";
export type { Connection, ExecOptions, ExecResult } from "./types.js";
