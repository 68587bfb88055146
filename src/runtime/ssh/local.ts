/** The parts of an SSH target that refer to the operator's machine: the key file and the proxy command. */
import { spawn } from "node:child_process";
import { stat } from "node:fs/promises";
import { userInfo } from "node:os";
import { resolve } from "node:path";
import { Duplex } from "node:stream";
import { FileError, tryFile } from "../../files/file-error.js";
import { readBytes } from "../../files/read.js";
import { lastLines } from "../process.js";
import { SshError } from "./errors.js";
import { quote } from "./quote.js";
import { describeTarget, type SshTarget } from "./target.js";

/** Pulumi starts the program, the providers and the actions in the project directory. The CLI may run anywhere. */
let projectDirectory = ".";

/** Sets the directory that key files and proxy commands are relative to. Default: the working directory. */
export function resolveSshPathsFrom(directory: string): void {
  projectDirectory = directory;
}

let localTargets: readonly SshTarget[] = [];

/** Makes connections use the logins of this machine's stack file, instead of those that the last update has stored. */
export function useLocalLogins(targets: readonly SshTarget[]): void {
  localTargets = targets;
}

/** Returns the target of {@link useLocalLogins} that has the same endpoint and host key, or else the given one. */
export function localLogin(target: SshTarget): SshTarget {
  const same = localTargets.filter(
    ({ host, port, hostKey }) => host === target.host && port === target.port && hostKey === target.hostKey,
  );
  // Cloned servers behind different jump hosts may have all three in common.
  return same.length === 1 ? (same[0] ?? target) : target;
}

/** Resolves a path from the stack file. */
export function inProject(path: string): string {
  return resolve(projectDirectory, path);
}

/**
 * Reads a private key. Expands `~/` and `${VARIABLE}` and checks the permissions as OpenSSH does, so that the Docker
 * provider's `ssh` accepts the same files.
 * @throws SshError that names the file and the remedy
 */
export async function readKeyFile(target: SshTarget, keyFile: string): Promise<string> {
  const refuse = (problem: string) =>
    new SshError("key", `${describeTarget(target)}: keyFile ${keyFile} ${problem}`);
  const expanded = keyFile
    .replace(/^~(?=\/)/, () => userInfo().homedir)
    .replaceAll(/\$\{(\w+)\}/g, (_, name: string) => {
      const value = process.env[name];
      if (!value) throw refuse(`refers to the environment variable ${name}, which is not set`);
      // A variable that holds the key itself must not end up in an error message.
      if (value.includes("\n") || value.includes("PRIVATE KEY"))
        throw refuse(`needs a path in ${name}, not the key. Write the key to a file with mode 0600`);
      return value;
    });
  const path = inProject(expanded);
  const bytes = tryFile(() => readBytes(path));
  if (bytes instanceof FileError)
    throw refuse(`${bytes.message.replace("the file ", "")}. Create the file, or correct keyFile`);
  const { mode, uid } = await stat(path);
  if (uid === process.getuid?.() && (mode & 0o077) !== 0)
    throw refuse(`is accessible by other users, so OpenSSH ignores it. Run: chmod 600 ${quote(path)}`);
  const key = bytes.toString("latin1");
  const flaw = keyFlaws.find(([pattern]) => pattern.test(key))?.[1];
  if (flaw === undefined) return key;
  // In place, so that the file keeps its mode.
  const lines = `LC_ALL=C tr -cd '\\n -~' < ${quote(path)} | awk 'NF { $1 = $1; print }'`;
  const repair = `key=$(${lines}) && echo "$key" > ${quote(path)}`;
  throw refuse(`${flaw}, so OpenSSH rejects it. Run: ${repair}`);
}

/** What OpenSSH rejects although ssh2 accepts it or gives no cause. Keys in PEM format are read by OpenSSL, which is lenient. */
const keyFlaws = [
  [/^(\xff\xfe|\xfe\xff)/, "is in UTF-16"],
  [/^\xef\xbb\xbf-+BEGIN OPENSSH/, "starts with a byte order mark"],
  [/^\s*\n-+BEGIN OPENSSH/, "starts with an empty line"],
  [/OPENSSH PRIVATE KEY-+\r/, "has Windows line endings"],
  [/^[ \t]+-+BEGIN /m, "is indented"],
  [/OPENSSH PRIVATE KEY-+[ \t]/, "has spaces at the end of a line"],
  [/END OPENSSH PRIVATE KEY-+$/, "has no newline at its end"],
] as const;

/** A running proxy command. */
export interface ProxyProcess {
  /** The connection to the server's SSH port. Destroying it ends the command. */
  readonly stream: Duplex;
  /** Returns the error if the command has failed by itself. */
  failure(): SshError | undefined;
}

/** Starts a proxy command with `sh`. Replaces `%h`, `%p` and `%%` as OpenSSH's `ProxyCommand` does. */
export function startProxy(target: SshTarget, command: string): ProxyProcess {
  const tokens: Record<string, string> = { "%h": target.host, "%p": String(target.port), "%%": "%" };
  const line = command.replaceAll(/%[hp%]/g, (token) => tokens[token] ?? token);
  const child = spawn("sh", ["-c", `exec ${line}`], { cwd: projectDirectory });
  let stderr = "";
  child.stderr.on("data", (chunk: Buffer) => {
    stderr = (stderr + chunk.toString()).slice(-2000);
  });
  const stream = new Duplex({
    read: () => void child.stdout.resume(),
    write: (chunk, _encoding, done) => void child.stdin.write(chunk, () => done()),
    final: (done) => void child.stdin.end(() => done()),
    destroy(error, done) {
      child.kill();
      for (const pipe of [child.stdin, child.stdout, child.stderr]) pipe.destroy();
      done(error);
    },
  });
  child.stdout.on("data", (chunk: Buffer) => stream.push(chunk) || child.stdout.pause());
  child.stdin.on("error", () => {});
  child.on("error", (error) => stream.destroy(error));
  // End the stream only now, so that the exit status is known when the handshake fails.
  child.on("close", () => stream.push(null));
  stream.once("end", () => stream.destroy());
  return {
    stream,
    failure() {
      const code = child.exitCode;
      if (!code) return undefined;
      const reported = lastLines(stderr, 3).trim();
      return new SshError(
        // 126 and 127: the shell could not run the program, and a retry does not change that.
        code === 126 || code === 127 ? "target" : "unreachable",
        `${describeTarget(target)}: proxyCommand exited with status ${code}${reported && ` (${reported})`}. Run it by hand, it must print the server's SSH banner: ${line}`,
      );
    },
  };
}
