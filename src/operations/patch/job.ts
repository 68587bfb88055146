/**
 * Runs an operator's command on a server, detached from the SSH session. It therefore survives a restart of sshd and a
 * lost connection, and its result survives a reboot.
 */

import { requireLease } from "../../actions/records/lease.js";
import { type ConnectionPool, isUnreachable } from "../../runtime/connection-pool.js";
import { shortReason } from "../../runtime/exchange.js";
import type { SshHost } from "../../runtime/host.js";
import { scaled } from "../../runtime/limits.js";
import { Deadline, reportIntervalMs, sleep } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/quote.js";
import { storedPaths } from "../../runtime/stored-names.js";

/** The server of a job. */
export interface JobSite {
  readonly stack: string;
  readonly server: SshHost;
  readonly connections: Pick<ConnectionPool, "runAsRoot">;
}

/** A command for `sh`, which runs as root. */
export interface Job {
  /** A `reboot` succeeds only with a new boot ID. */
  readonly kind: "command" | "reboot";
  readonly text: string;
  /** A job with this ID that runs or has succeeded is not started again. */
  readonly id: string;
}

/** What a server reports about its latest job of one kind. */
interface JobState {
  readonly id: string | undefined;
  /** Whether a job of any kind runs. */
  readonly isRunning: boolean;
  readonly status: number | undefined;
  /** Whether the boot ID has changed since the job started. */
  readonly hasRebooted: boolean;
  readonly isShuttingDown: boolean;
  readonly output: Buffer;
}

const bootIdFile = "/proc/sys/kernel/random/boot_id";
/** A physical server tests its memory and checks its disks before sshd starts. */
const rebootSeconds = 900;
/** A server that is switched off closes no connection, so a query must end by itself. */
const querySeconds = scaled(20);
const chunkBytes = 256 * 1024;
/** The exit statuses after SIGHUP and SIGTERM, which an orderly shutdown sends. */
const terminated = [129, 143];

/** Returns why these jobs cannot run on a server. Changes nothing. */
export async function jobObstacles(site: JobSite, jobs: readonly Job[]): Promise<string[]> {
  const checks = jobs.map(({ kind, text }) =>
    kind === "reboot"
      ? 'command -v reboot >/dev/null || { echo "it has no reboot command; pass yours to --run" >&2; exit 1; }'
      : `printf %s ${quote(text)} | sh -n || { echo "correct the syntax of --run, which is a command for sh" >&2; exit 1; }`,
  );
  const { server, connections } = site;
  try {
    await connections.runAsRoot(server, "checking the command", `${checks.join("\n")}\n`);
    const { isRunning, id } = await readJob(site, "command", 0);
    return isRunning && id !== undefined && jobs.every((job) => job.id !== id)
      ? [`${server.name}: the command of an earlier patch is still running. Wait until it has ended`]
      : [];
  } catch (error) {
    return [messageOf(error)];
  }
}

/** Checks whether a job of any kind runs. @throws Error if the server does not respond */
export async function isJobRunning(site: JobSite): Promise<boolean> {
  return (await readJob(site, "command", 0)).isRunning;
}

/** How a job has ended. The server responds, and no shutdown is under way. */
export interface JobResult {
  readonly hasRebooted: boolean;
  /** Absent if it has succeeded. */
  readonly failure?: string;
}

/** Runs a job and shows its output. If it reboots the server, waits for that. @throws Error if the server does not return */
export async function runJob(site: JobSite, job: Job): Promise<JobResult> {
  const { server, connections } = site;
  const earlier = await readJob(site, job.kind, 0);
  if (earlier.id !== job.id || !(earlier.isRunning || hasSucceeded(job, earlier))) {
    requireLease();
    await connections
      .runAsRoot(server, `starting the ${job.kind}`, startScript(site, job), querySeconds)
      .catch((error: unknown) => {
        // The job may be faster than the response.
        if (!isUnreachable(error)) throw error;
      });
  }
  const state = await follow(site, job);
  const { id, status, hasRebooted } = state;
  if (id === job.id && hasSucceeded(job, state)) return { hasRebooted };
  const end =
    id === job.id && status !== undefined
      ? `failed with exit status ${status}`
      : `left no exit status${id === job.id && hasRebooted ? ", because the server crashed or was reset" : ""}`;
  return { hasRebooted, failure: `${server.name}: the ${job.kind} ${end}` };
}

function hasSucceeded({ kind }: Job, { status = -1, hasRebooted }: JobState): boolean {
  if (kind === "reboot") return hasRebooted;
  return status === 0 || (hasRebooted && terminated.includes(status));
}

/** Waits until a job and the reboot that it causes have ended. The job itself may take any time. */
async function follow(site: JobSite, job: Job): Promise<JobState> {
  const { name } = site.server;
  const deadline = new Deadline(rebootSeconds);
  let shownBytes = 0;
  let reportedAt = Date.now();
  for (; ; await sleep(1000)) {
    // A booting server may reject logins, or present the host key of its initramfs. No command runs there.
    const state = await readJob(site, job.kind, shownBytes).catch(shortReason);
    const waitsFor = typeof state === "string" ? state : pendingIn(job, state);
    if (typeof state !== "string") {
      if (state.id !== job.id) return state;
      shownBytes += showOutput(name, state);
      if (waitsFor === undefined && state.output.length < chunkBytes) return state;
      if (job.kind === "command" && state.isRunning) deadline.renew();
    }
    if (deadline.left === 0)
      throw new Error(
        `${name} is not back after ${deadline.seconds} s: ${waitsFor ?? "its output does not end"}\nCheck the server's console`,
      );
    if (waitsFor !== undefined && Date.now() - reportedAt >= 2 * reportIntervalMs) {
      reportedAt = Date.now();
      logProgress(`waiting for ${name}: ${waitsFor}`);
    }
  }
}

function pendingIn({ kind }: Job, state: JobState): string | undefined {
  if (state.isRunning) return `the ${kind} is running`;
  if (state.isShuttingDown) return "it is shutting down";
  const isRequested = kind === "reboot" && [0, ...terminated].includes(state.status ?? 0);
  return isRequested && !state.hasRebooted ? "its boot ID has not changed" : undefined;
}

/** Shows the complete lines of a chunk of output. @returns their length in bytes */
function showOutput(server: string, { output, isRunning }: JobState): number {
  const isFull = output.length >= chunkBytes;
  const lines = output.lastIndexOf("\n") + 1 || (isFull ? output.length : 0);
  const length = isRunning || isFull ? lines : output.length;
  for (const line of output.toString("utf8", 0, length).split(/[\r\n]+/))
    if (line !== "") logProgress(`${server} | ${line}`);
  return length;
}

function startScript({ stack }: JobSite, { kind, text, id }: Job): string {
  const { jobs } = storedPaths(stack);
  // This shell outlives the SIGTERM of a shutdown, to record the status. Only it holds the lock, not the job's daemons.
  const supervisor = 'trap : HUP TERM; (cd / && exec sh "$1/command" 9>&-); echo $? >status';
  return [
    "set -eu",
    `(umask 077 && mkdir -p ${quote(`${jobs}/${kind}`)})`,
    `cd ${quote(`${jobs}/${kind}`)}`,
    "exec 9>../lock",
    'flock -n 9 || { echo "an earlier command is still running" >&2; exit 1; }',
    "rm -f id status output",
    `cat ${bootIdFile} >boot`,
    `printf '%s\\n' ${quote(text)} >command`,
    `echo ${quote(id)} >id`,
    `setsid sh -c ${quote(supervisor)} sh "$PWD" </dev/null >output 2>&1 &`,
    "",
  ].join("\n");
}

/**
 * systemd creates the two files for a shutdown that is scheduled or under way. An older one is not the job's. While
 * an inhibitor delays the shutdown, as that of unattended-upgrades does, only logind knows of it.
 */
const shutdownTest = `shuts_down() {
  for file in /run/systemd/shutdown/scheduled /run/nologin; do
    if [ -e "$file" ] && [ ! command -nt "$file" ]; then return; fi
  done
  [ "$(systemctl is-system-running)" = stopping ] ||
    [ "$(busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager PreparingForShutdown)" = "b true" ]
}`;

async function readJob({ stack, server, connections }: JobSite, kind: Job["kind"], offset: number) {
  const script = [
    `cd ${quote(`${storedPaths(stack).jobs}/${kind}`)} 2>/dev/null || exit 0`,
    shutdownTest,
    // First, so that the other lines are final if the job has ended.
    "flock -n 9 9>>../lock || echo running",
    'echo "id $(cat id)"',
    'echo "status $(cat status)"',
    `if [ "$(cat boot)" != "$(cat ${bootIdFile})" ]; then echo rebooted; elif shuts_down; then echo stopping; fi`,
    `echo "output $(tail -c +${offset + 1} output | head -c ${chunkBytes} | base64 | tr -d '\\n')"`,
    "",
  ].join("\n");
  const printed = await connections.runAsRoot(server, `reading the ${kind}'s result`, script, querySeconds);
  const status = /^status (\d{1,3})$/m.exec(printed)?.[1];
  return {
    id: /^id (.+)$/m.exec(printed)?.[1],
    isRunning: /^running$/m.test(printed),
    status: status === undefined ? undefined : Number(status),
    hasRebooted: /^rebooted$/m.test(printed),
    isShuttingDown: /^stopping$/m.test(printed),
    output: Buffer.from(/^output (.*)$/m.exec(printed)?.[1] ?? "", "base64"),
  } satisfies JobState;
}
