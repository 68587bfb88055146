import { open } from "node:fs/promises";
import type { Readable } from "node:stream";
import { limits } from "../../runtime/limits.js";
import { Lines } from "../../runtime/lines.js";
import { type ProcessResult, tryRun } from "../../runtime/process.js";
import { currentScope } from "../../runtime/scope.js";
import { type Connection, commandLine } from "../../runtime/ssh/index.js";

/** The `docker` command on this machine or on a server. */
export interface DockerCli {
  /** `this machine` or `server NAME`. */
  readonly location: string;
  run(words: readonly string[], options?: RunOptions): Promise<ProcessResult>;
  /** Runs `docker save` into a local file. */
  save(reference: string, file: string): Promise<ProcessResult>;
}

interface RunOptions {
  readonly stdin?: Readable;
  readonly env?: Readonly<Record<string, string>>;
  /** Receives each line of both output streams. The result's output may then be empty. */
  readonly onLine?: (line: string) => void;
}

/** With attestations, BuildKit stores an index instead of one image. */
const env = { BUILDX_NO_DEFAULT_ATTESTATIONS: "1", BUILDKIT_PROGRESS: "plain" };
const timeoutSeconds = limits.transferSeconds;

/** The local `docker`, with the operator's context, proxy settings and registry logins. */
export const localDocker: DockerCli = {
  location: "this machine",
  run: (words, options) =>
    tryRun(["docker", ...words], {
      ...options,
      env: { ...env, ...options?.env },
      timeoutSeconds,
      signal: currentScope()?.signal,
    }),
  save: (reference, file) =>
    tryRun(["docker", "save", "--output", file, reference], {
      timeoutSeconds,
      signal: currentScope()?.signal,
    }),
};

/** Ends the shell's process when a write to the client fails. sshd lets a silent command outlive a killed update. */
const whileConnected = `(trap '' PIPE; while kill -0 $$; do echo >&3 || kill $$; sleep 1; done) 3>&2 2>/dev/null & exec `;

/** Returns a server's `docker`. */
export function remoteDocker(connection: Connection, server: string): DockerCli {
  const command = (words: readonly string[], more = {}) =>
    commandLine([
      "env",
      ...Object.entries({ ...env, ...more }).map((entry) => entry.join("=")),
      "docker",
      ...words,
    ]);
  return {
    location: `server ${server}`,
    run(words, { stdin, onLine, env: more } = {}) {
      const reader = () => {
        const lines = new Lines(/[\r\n]/);
        return (chunk: Buffer) => lines.push(chunk.toString()).map((line) => onLine?.(line));
      };
      const output = onLine ? { onStdout: reader(), onStderr: reader() } : {};
      return connection.exec((onLine ? whileConnected : "") + command(words, more), {
        ...(stdin ? { stdin } : {}),
        ...output,
        timeoutSeconds,
      });
    },
    async save(reference, file) {
      await using handle = await open(file, "w");
      // Chunks may arrive before the previous write has finished.
      let written: Promise<unknown> = Promise.resolve();
      const onStdout = (chunk: Buffer) => (written = written.then(() => handle.appendFile(chunk)));
      const result = await connection.exec(command(["save", reference]), { onStdout, timeoutSeconds });
      await written;
      return result;
    },
  };
}
