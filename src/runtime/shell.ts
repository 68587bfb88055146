import { lastLines } from "./process.js";
import type { ExecResult } from "./ssh/index.js";
import { quote } from "./ssh/index.js";

/** Returns a command that runs a script from standard input as root. Non-root users need `sudo -n`. */
export function rootShell(user: string): string {
  return `${sudoOf(user)}sh -s`;
}

/** Returns a command that runs one command line as root, leaving standard input free for data. */
export function asRoot(user: string, command: string): string {
  return `${sudoOf(user)}sh -c ${quote(command)}`;
}

/** Returns the Docker command for a user, with sudo unless the user is root. */
export function dockerOf(user: string): string {
  return `${sudoOf(user)}docker`;
}

/** Returns the prefix of a command that needs root. */
export function sudoOf(user: string): string {
  return user === "root" ? "" : "sudo -n ";
}

/** Returns a successful command's output. @throws Error with the server, the exit status and the end of stderr */
export function outputOf(server: string, what: string, { code, stdout, stderr }: ExecResult): string {
  if (code === 0) return stdout;
  throw new Error(`${server}: ${what} failed with exit status ${code}\n${lastLines(stderr, 5)}`);
}
