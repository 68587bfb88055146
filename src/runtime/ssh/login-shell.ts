/**
 * sshd passes a command to the user's login shell. That shell may be tcsh or fish, its start-up files may print text,
 * and the server may run another command instead.
 */

const startMarkers = { stdout: "consortium-stdout-starts", stderr: "consortium-stderr-starts" } as const;

/** Output that is longer than this without a start marker is passed on, so that the usual output limit applies. */
const preambleBytes = 16 * 1024;

/**
 * Returns a command line that runs a POSIX command with `sh` in any login shell, after printing the start markers.
 * @param environment `NAME=value`, without special characters
 */
export function loginCommand(command: string, environment = ""): string {
  const marked = `echo ${startMarkers.stderr} >&2; echo ${startMarkers.stdout}; ${command}`;
  // Within single quotes, tcsh interprets `!` and line breaks, and fish interprets backslashes.
  const escaped = marked.replaceAll(
    /['\\!\n]/g,
    (one) => `\\0${one.charCodeAt(0).toString(8).padStart(3, "0")}`,
  );
  return `exec env ${environment} sh -c 'exec sh -c "$(printf %b "$0")"' '${escaped}'`;
}

/** Separates a command's output from the text that precedes its start marker. */
export class MarkedOutput {
  readonly #marker: Buffer;
  #preamble = Buffer.alloc(0);
  #started = false;

  constructor(stream: keyof typeof startMarkers) {
    this.#marker = Buffer.from(`${startMarkers[stream]}\n`);
  }

  /** Whether the command's own output has begun. */
  get started(): boolean {
    return this.#started;
  }

  /** The text before the marker. */
  get preamble(): string {
    return this.#preamble.toString();
  }

  /** Returns the part of a chunk that is the command's output, which may be empty. */
  push(chunk: Buffer): Buffer {
    if (this.#started) return chunk;
    const all = Buffer.concat([this.#preamble, chunk]);
    const at = all.indexOf(this.#marker);
    this.#started = at >= 0 || all.length > preambleBytes;
    this.#preamble = all.subarray(0, at >= 0 ? at : preambleBytes);
    if (at >= 0) return all.subarray(at + this.#marker.length);
    return this.#started ? all : Buffer.alloc(0);
  }
}
