import { setTimeout as sleep } from "node:timers/promises";
import { InvalidArgumentError } from "commander";
import { serverOf } from "../../actions/gates/member.js";
import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { ConnectionPool, interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import type { LogLine, LogRange } from "../../runtime/docker/logs.js";
import type { Runtime } from "../../runtime/runtime.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CliCommand } from "../command.js";
import { byTime, logPrefix, logRenderer, matches, type SourcedLine } from "../output/log-text.js";
import { sinceOption } from "../output/since.js";

const details = `
Each line is prefixed with its server and service. By default, the command shows the last 50 lines of each service.
With --grep, it searches the entire logs unless you also pass --tail or --since.

With --follow, the command streams new lines until you press Ctrl-C. Streaming resumes automatically after a container
restarts or a connection drops.
${selectionHelp}

Examples:
  npx consortium logs --stack prod --since 10m 'node*'
  npx consortium logs --stack prod -f --grep 'ERRO|PANI' 'server:o?' 'org:Org5'
  npx consortium logs --stack prod --tail 1000 --json peer0.org1.example.com | jq -r .text

Exit status:
  0  success
  2  a log could not be read`;

/** Parsed command-line options. */
interface LogsOptions {
  readonly follow?: true;
  readonly grep?: RegExp;
  readonly since?: Date;
  readonly tail?: number;
  readonly timestamps?: true;
  readonly json?: true;
}

/** Default number of lines for each service. */
const defaultTail = 50;

/** How long followed lines are buffered, so that lines from several servers can be sorted. */
const holdMs = 300;

export const logs: CliCommand<LogsOptions> = {
  name: "logs",
  summary: "Show service logs",
  description: "Show service logs from all servers, merged by time.",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .argument(...servicesArgument)
      .option("-f, --follow", "stream new lines until Ctrl-C")
      .option("--grep <regex>", "show only lines that match a JavaScript regular expression", pattern)
      .addOption(sinceOption())
      .option("--tail <lines>", "number of recent lines to show per service", parseLineCount)
      .option("--timestamps", "show timestamps"),
  json: "print one JSON object {time, server, service, stream, text} per line",
  async run({ stackRef, options }, patterns: readonly string[]) {
    const plan = await openStack(stackRef).deployed();
    const services = selectServices(plan, patterns);
    return ConnectionPool.during(async (connections) => {
      const sources = services.map((service) => sourceOf(plan, service, createRuntime(connections)));
      const write = writerOf(sources, options);
      const { lines, problems } = await readAll(sources, rangeOf(options), options.grep);
      for (const line of lines) write(line);
      for (const problem of problems) process.stderr.write(`${problem}\n`);

      if (options.follow) await followAll(sources, { before: lines, write, grep: options.grep });
      return { status: problems.length > 0 && !options.follow ? 2 : 0 };
    }, interactiveDialPolicy);
  },
};

/** The log of one service. */
interface Source extends Pick<SourcedLine, "server" | "service"> {
  open(range: LogRange, mode: "read" | "follow", signal?: AbortSignal): AsyncIterable<LogLine>;
}

function sourceOf(plan: Plan, service: PlannedService, runtime: Runtime): Source {
  const server = serverOf(plan, service);
  return {
    server: server.name,
    service: service.name,
    async *open(range, mode, signal) {
      const handle = await runtime.to({ container: service.container, server });
      yield* handle.logs(range, mode, signal);
    },
  };
}

/** Returns the range of existing lines to read. With `--follow`, streaming starts after these lines. */
export function rangeOf({ since, tail, grep }: Pick<LogsOptions, "since" | "tail" | "grep">): LogRange {
  const limited = tail ?? (since === undefined && grep === undefined ? defaultTail : undefined);
  return {
    ...(since === undefined ? {} : { since: since.toISOString() }),
    ...(limited === undefined ? {} : { tail: limited }),
  };
}

function withSource({ service, server }: Source, line: LogLine): SourcedLine {
  return { ...line, server, service };
}

async function readAll(
  sources: readonly Source[],
  range: LogRange,
  grep: RegExp | undefined,
): Promise<{ readonly lines: SourcedLine[]; readonly problems: string[] }> {
  const problems: string[] = [];
  const lines: SourcedLine[] = [];
  await Promise.all(
    sources.map(async (source) => {
      try {
        for await (const line of source.open(range, "read"))
          if (matches(grep, line)) lines.push(withSource(source, line));
      } catch (error) {
        problems.push(`${logPrefix(source)}: ${messageOf(error)}`);
      }
    }),
  );
  return { lines: byTime(lines), problems };
}

interface FollowAllOptions {
  /** Lines that were already shown. */
  readonly before: readonly SourcedLine[];
  readonly write: (line: SourcedLine) => void;
  readonly grep: RegExp | undefined;
}

/** Follows all logs from their last lines until Ctrl-C or an output error. */
async function followAll(
  sources: readonly Source[],
  { before, write, grep }: FollowAllOptions,
): Promise<void> {
  const stop = new AbortController();
  const end = () => stop.abort();
  process.once("SIGINT", end);
  process.once("SIGTERM", end);
  process.stdout.once("error", end);
  const begun = new Date().toISOString();
  let held: { readonly at: number; readonly line: SourcedLine }[] = [];
  const flush = (until: number) => {
    const due = held.filter(({ at }) => at <= until);
    held = held.filter(({ at }) => at > until);
    for (const line of byTime(due.map((one) => one.line))) write(line);
  };
  const timer = setInterval(() => flush(Date.now() - holdMs), holdMs / 2);
  try {
    await Promise.all(
      sources.map(async (source) => {
        const own = before.filter((line) => logPrefix(line) === logPrefix(source));
        const follow = followLog({
          since: own.at(-1)?.time ?? begun,
          shown: own,
          signal: stop.signal,
          open: (since) => source.open({ since }, "follow", stop.signal),
          onBreak: (reason) => process.stderr.write(`${logPrefix(source)}: ${reason}; retrying\n`),
        });
        for await (const line of follow)
          if (matches(grep, line)) held.push({ at: Date.now(), line: withSource(source, line) });
      }),
    );
  } finally {
    clearInterval(timer);
    flush(Number.POSITIVE_INFINITY);
    process.off("SIGINT", end);
    process.off("SIGTERM", end);
    process.stdout.off("error", end);
  }
}

function writerOf(
  sources: readonly Source[],
  { json, timestamps }: LogsOptions,
): (line: SourcedLine) => void {
  if (json)
    return ({ time, server, service, stream, text }) =>
      process.stdout.write(`${JSON.stringify({ time, server, service, stream, text })}\n`);
  const render = logRenderer({
    prefixes: sources.map(logPrefix),
    times: timestamps ? "shown" : "hidden",
    stream: process.stdout,
  });
  return (line) => process.stdout.write(render(line));
}

function pattern(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch (error) {
    throw new InvalidArgumentError(messageOf(error));
  }
}

function parseLineCount(text: string): number {
  if (!/^\d{1,7}$/.test(text)) throw new InvalidArgumentError("Expected a non-negative integer.");
  return Number(text);
}

/** Backoff between reconnection attempts. */
const retryMs = { first: 1000, most: 10_000 } as const;

/** Options for following a log across container restarts and disconnects. */
interface FollowOptions {
  /** Opens and follows the log from the given time. Returns or throws when the stream closes. */
  readonly open: (since: string) => AsyncIterable<LogLine>;
  /** Start time, RFC 3339 with nanoseconds. */
  readonly since: string;
  /** Lines that were already shown and whose timestamp equals `since`. */
  readonly shown?: readonly LogLine[];
  readonly signal: AbortSignal;
  /** Called once per disconnect, and not again until new lines have arrived. */
  readonly onBreak: (reason: string) => void;
  /** Backoff between attempts. Default: 1 s, doubling up to 10 s. */
  readonly waitMs?: { readonly first: number; readonly most: number };
}

/** Follows a log until aborted. After a disconnect it resumes at the last line, without duplicates. */
export async function* followLog(following: FollowOptions): AsyncGenerator<LogLine> {
  const { open, signal, onBreak, waitMs = retryMs } = following;
  let since = following.since;
  let shown = new Set((following.shown ?? []).filter(({ time }) => time === since).map(keyOf));
  let wait: number = waitMs.first;
  let quiet = false;
  while (!signal.aborted) {
    let reason = "the log stream closed (the container may have stopped)";
    const resume = since;
    const known = shown;
    try {
      for await (const line of open(resume)) {
        if (line.time < resume || (line.time === resume && known.has(keyOf(line)))) continue;
        if (line.time > since) {
          since = line.time;
          shown = new Set();
        }
        if (line.time === since) shown = new Set([...shown, keyOf(line)]);
        [wait, quiet] = [waitMs.first, false];
        yield line;
      }
    } catch (error) {
      reason = messageOf(error);
    }
    if (signal.aborted) return;
    if (!quiet) onBreak(reason);
    quiet = true;
    await sleep(wait, undefined, { signal }).catch(() => {});
    wait = Math.min(wait * 2, waitMs.most);
  }
}

function keyOf({ stream, text }: LogLine): string {
  return `${stream} ${text}`;
}
