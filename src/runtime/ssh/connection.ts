import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { Client, ClientChannel } from "ssh2";
import { limits, noLimit, slowRemedy } from "../limits.js";
import { lastLines } from "../process.js";
import { withTimeout } from "../timeout.js";
import { ChannelStream } from "./channel-stream.js";
import { messageOf, SshError } from "./errors.js";
import { loginCommand } from "./login-shell.js";
import { onAbort } from "./on-abort.js";
import { attach, type Streams } from "./streams.js";
import type { ExecOptions, ExecResult } from "./types.js";

/** Maximum concurrent commands per connection. sshd allows 10 sessions (MaxSessions) and frees each after a delay. */
const execChannels = 8;

/** How long all sessions may be in use without one that ends, before the connection counts as blocked. */
const blockedMs = 3000;

/** Sessions reserved for killing commands. */
const killChannels = 2;

/** A function that requests a channel. */
type Open = (done: (error: Error | undefined, channel: ClientChannel) => void) => void;

/**
 * One live SSH connection to one server. A call fails as soon as its timeout expires, even if the server hangs. Any
 * processes that the call started on the server are then killed.
 */
export class SshConnection {
  readonly server: string;
  readonly #client: Client;
  readonly #slots = new Semaphore(execChannels);
  readonly #killers = new Semaphore(killChannels);
  /** Aborted when the connection closes for any reason. */
  readonly #lost = new AbortController();
  /** Failed commands that are still being killed on the server. */
  readonly #ending = new Set<Promise<unknown>>();

  /** `closed` is called once, when the connection closes for any reason. */
  constructor(client: Client, server: string, closed: () => void) {
    this.#client = client;
    this.server = server;
    client.on("error", () => {});
    // Every pending operation listens for the connection to close, and there may be many.
    setMaxListeners(0, this.#lost.signal);
    onAbort(this.#lost.signal, closed);
    client.once("close", () => this.#lost.abort());
  }

  get open(): boolean {
    return !this.#lost.signal.aborted;
  }

  async exec(command: string, options: ExecOptions = {}): Promise<ExecResult> {
    const seconds = options.timeoutSeconds ?? limits.commandSeconds;
    const stop = new AbortController();
    const late = () =>
      stop.abort(this.#timeoutError(`the command did not finish within ${seconds} s and was stopped`));
    const timer = seconds === noLimit ? undefined : setTimeout(late, seconds * 1000);
    const unwatch = onAbort(options.signal, () =>
      stop.abort(new SshError("aborted", `${this.server}: the command was cancelled`)),
    );
    const work = this.#inSlot(command, options, stop);
    const stopped = new Promise<never>((_, reject) => {
      onAbort(stop.signal, () => {
        const ending = work.catch(() => {}).finally(() => this.#ending.delete(ending));
        this.#ending.add(ending);
        reject(stop.signal.reason);
      });
    });
    try {
      return await Promise.race([work, stopped]);
    } finally {
      clearTimeout(timer);
      unwatch();
    }
  }

  /** Whether long commands occupy all sessions, so that another one would have to wait for them. */
  get isBlocked(): boolean {
    return this.#slots.exhaustedMs > blockedMs;
  }

  /** @param seconds the timeout. Default: `limits.openSeconds` */
  connectTcp(host: string, port: number, seconds?: number): Promise<Duplex> {
    const open: Open = (done) => this.#client.forwardOut("127.0.0.1", 0, host, port, done);
    return this.#channel(`a TCP connection to ${host}:${port}`, "AllowTcpForwarding", open, seconds);
  }

  connectUnix(path: string): Promise<Duplex> {
    return this.#channel(`the socket ${path}`, "AllowStreamLocalForwarding", (done) =>
      this.#client.openssh_forwardOutStreamLocal(path, done),
    );
  }

  /** Waits for failed commands to be killed, then closes the connection. Takes a few seconds at most. */
  async close(): Promise<void> {
    await Promise.all(this.#ending);
    if (!this.open) return;
    const force = setTimeout(() => this.#drop(), 1000);
    const closed = new Promise<void>((resolve) => onAbort(this.#lost.signal, resolve));
    this.#client.end();
    await closed;
    clearTimeout(force);
  }

  /** Closes the connection without waiting for the server. Behind a jump host, ssh2 would wait for the jump host. */
  #drop(): void {
    this.#client.destroy();
    this.#lost.abort();
  }

  #timeoutError(what: string): SshError {
    return new SshError("timeout", `${this.server}: ${what}; ${slowRemedy}`);
  }

  #lostError(error?: unknown): SshError {
    return new SshError(
      "lost",
      `${this.server}: the connection was lost${error === undefined ? "" : ` (${messageOf(error)})`}; running commands may or may not have completed`,
    );
  }

  /** Runs a command as soon as a session is free. Settles only after the remote command exits, even if aborted. */
  async #inSlot(command: string, options: ExecOptions, stop: AbortController): Promise<ExecResult> {
    const release = await this.#slots.take();
    const mark = `CONSORTIUM_EXEC=${randomUUID()}`;
    let channel: ClientChannel | undefined;
    let streams: Streams | undefined;
    let end = () => {};
    const ended = new Promise<undefined>((resolve) => {
      end = () => resolve(undefined);
    });
    const watches: (() => void)[] = [];
    try {
      stop.signal.throwIfAborted();
      watches.push(onAbort(this.#lost.signal, end));
      watches.push(onAbort(stop.signal, () => void this.#terminate(mark, ended).finally(end)));
      const silent = () =>
        stop.abort(this.#timeoutError(`the server did not start a command within ${limits.openSeconds} s`));
      const timer = setTimeout(silent, limits.openSeconds * 1000);
      watches.push(() => clearTimeout(timer));
      const line = loginCommand(command, mark);
      const starting = this.#session(line, stop.signal, (opened) => {
        clearTimeout(timer);
        channel = opened;
        opened.once("close", end);
        streams = attach(opened, options, stop, this.server);
      });
      // The command may exit before `starting` resolves, because one packet can carry all of its events.
      await Promise.race([starting, ended]);
      await ended;
      stop.signal.throwIfAborted();
      const code = streams?.code();
      if (streams === undefined || code === undefined) throw this.#lostError();
      const refusal = streams.refusal();
      if (refusal !== undefined)
        throw new SshError(
          "shell",
          `${this.server}: the server accepted the login, but did not run the command (exit status ${code}): ${lastLines(refusal, 3).trim().slice(0, 300) || "no output"}`,
        );
      return { code, ...streams.text() };
    } finally {
      for (const unwatch of watches) unwatch();
      if (stop.signal.aborted) channel?.destroy();
      release();
    }
  }

  /** Starts a command. `started` runs in the same tick, because output and exit may arrive in the same packet. */
  async #session<T>(command: string, stop: AbortSignal, started: (channel: ClientChannel) => T): Promise<T> {
    const deadline = Date.now() + limits.refusedSeconds * 1000;
    for (let waitMs = 25; ; waitMs = Math.min(waitMs * 1.6, 1000)) {
      stop.throwIfAborted();
      try {
        return await this.#openWith((done) => this.#client.exec(command, done), started);
      } catch (error) {
        if (error instanceof SshError) throw error;
        const text = messageOf(error);
        if (!/open failure/i.test(text))
          throw new SshError("channel", `${this.server}: the server refused to run a command (${text})`);
        if (Date.now() > deadline)
          throw new SshError(
            "channel",
            `${this.server}: the server refuses more sessions (${text}). Raise MaxSessions in its sshd_config or close other logins that share this connection`,
          );
      }
      await sleep(waitMs);
    }
  }

  async #channel(
    what: string,
    option: string,
    open: Open,
    seconds: number = limits.openSeconds,
  ): Promise<Duplex> {
    const timedOut = () => this.#timeoutError(`cannot open ${what}: no response within ${seconds} s`);
    const opening = this.#openWith(open, (channel) => new ChannelStream(channel));
    try {
      return await withTimeout(seconds, opening, timedOut);
    } catch (error) {
      opening.then((channel) => channel.destroy()).catch(() => {});
      if (error instanceof SshError) throw error;
      const prohibited = (error as { reason?: number | string }).reason === 1;
      const remedy = prohibited
        ? `set ${option} yes in the server's sshd_config`
        : "check that the service is listening on that address";
      throw new SshError(
        prohibited ? "prohibited" : "channel",
        `${this.server}: cannot open ${what} (${messageOf(error)}); ${remedy}`,
      );
    }
  }

  /** Requests a channel. Fails if the connection is lost before the response. */
  #openWith<T>(open: Open, opened: (channel: ClientChannel) => T): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      if (!this.open) return reject(this.#lostError());
      const unwatch = onAbort(this.#lost.signal, () => reject(this.#lostError()));
      try {
        open((error, channel) => {
          unwatch();
          if (error) reject(error);
          else resolve(opened(channel));
        });
      } catch (error) {
        unwatch();
        reject(this.#lostError(error));
      }
    });
  }

  /**
   * Kills a remote command with TERM, then KILL. sshd does not forward signals in root's sessions, so the processes are
   * found by a marker in their environment. If the kill times out, the server counts as hung and is disconnected.
   */
  async #terminate(mark: string, ended: Promise<unknown>): Promise<void> {
    const removed = ended.then(() => true);
    for (const signal of ["TERM", "KILL"]) {
      if (!this.open) return;
      const kill = `for p in $(grep -lasF ${mark} /proc/[0-9]*/environ); do p=\${p%/environ}; kill -${signal} "\${p#/proc/}"; done`;
      const waited = this.#kill(kill).then(() => sleep(limits.graceSeconds * 1000, false, { ref: false }));
      if (await Promise.race([removed, waited])) return;
    }
  }

  async #kill(command: string): Promise<void> {
    const release = await this.#killers.take();
    const timer = setTimeout(() => this.#drop(), limits.killSeconds * 1000);
    try {
      await new Promise<void>((resolve, reject) => {
        onAbort(this.#lost.signal, resolve);
        this.#session(loginCommand(command), this.#lost.signal, (channel) => {
          channel.once("close", resolve);
          attach(channel, {}, new AbortController(), this.server);
        }).catch(reject);
      });
    } catch {
      // The server refused the session. The command's channel is closed afterwards anyway.
    } finally {
      clearTimeout(timer);
      release();
    }
  }
}

/** A first-in, first-out counting semaphore. */
class Semaphore {
  #free: number;
  readonly #waiting: (() => void)[] = [];
  #takenAtMs = 0;

  constructor(count: number) {
    this.#free = count;
  }

  /** The time since the last slot was taken, or 0 while one is free. */
  get exhaustedMs(): number {
    return this.#free > 0 ? 0 : Date.now() - this.#takenAtMs;
  }

  /** Waits for a slot. Call the returned function to release it. */
  async take(): Promise<() => void> {
    if (this.#free > 0) this.#free -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    this.#takenAtMs = Date.now();
    let given = false;
    return () => {
      if (given) return;
      given = true;
      const next = this.#waiting.shift();
      if (next === undefined) this.#free += 1;
      else next();
    };
  }
}
