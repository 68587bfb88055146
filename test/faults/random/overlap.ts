/**
 * The randomised test in which things overlap: a fault and a second operation arrive inside an operation. To heal, it runs
 * only the commands in the JSON of `status` and of failed commands.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { Load } from "../../support/load/load.js";
import type { InterruptedRun } from "../interrupt.js";
import type { ScenarioContext } from "../scenario.js";
import { pickRandom, type Random, shuffle } from "../seeded-random.js";
import { type Execution, execute, type StackCommands } from "./overlap-commands.js";
import { expectTrueAvailability, rehearseBackups } from "./overlap-invariants.js";

type Repair = () => Promise<unknown>;

/** @returns its repair, unless that is left to the operator's commands. @throws Error if it cannot hit this member now */
export type Fault = (member: string) => Promise<Repair | undefined>;

/** What can happen to a stack. */
export interface OperatedStack extends StackCommands {
  /** The members that faults may hit. */
  readonly members: readonly string[];
  readonly faults: Readonly<Record<string, Fault>>;
  /** The faults that every run of 20 steps meets. */
  readonly silentFaults?: Readonly<Record<string, Fault>>;
  /** A fault that may outlast the healing unnoticed, so a backup follows it. */
  readonly latentFault?: string;
  /** Each operation is a list of commands, and the last one is overlapped. `MEMBER` stands for a random member, and `ROUND` for the round's number. */
  readonly operations: readonly (readonly string[])[];
  /** Named edits of the stack file, which an operation can list before its last command. */
  readonly edits?: Readonly<Record<string, (round: number) => Promise<unknown>>>;
  /** Faults that last from an operation's last command until the healing. Each returns its repair. */
  readonly conditions?: Readonly<Record<string, () => Promise<Repair>>>;
  /** Runs before the healing, e.g. to revert an edit that cannot be deployed. */
  beforeHealing?(): Promise<unknown>;
}

const createBackup = "npx consortium backup create";

const secondOperations = [
  "npx consortium service restart MEMBER",
  "npx consortium service stop MEMBER",
  "npx consortium service start",
  "npx consortium recover node MEMBER --with-data",
  "pulumi up",
];

/** An operator interrupts a command that has waited this long for a member that is down. */
const timeoutSeconds = 30;

/** How long a fault lasts before `status` must know of it. */
const noticeMs = 30_000;

/** How long a fault lasts at most before that is checked, because a command may wait for a frozen disk. */
const commandsMs = 90_000;

/** Follows the recommendations until the network is healthy and up to date. @returns the commands. @throws Error */
export async function heal(stack: StackCommands): Promise<string[]> {
  const history: string[] = [];
  let failed: string[] = [];
  let remedies: readonly string[] = [];
  let isUpdated: boolean = false;
  let idleSince: number = Date.now();
  while (history.length < 16) {
    const { report, next } = await execute(stack, "npx consortium status");
    // The next phase of a CA rotation and a backup are operations of their own.
    const open = [...remedies, ...next]
      .filter((one) => !/certs rotate-ca|backup create/.test(one))
      .map((one) => one.replace(/ --stack \S+/, ""));
    if (report.healthy && open.length === 0 && isUpdated) return history;
    // The stack file may have an edit that no update has seen.
    const line: string | undefined = [...open, ...(report.healthy && !isUpdated ? ["pulumi up"] : [])].find(
      (one) => !failed.includes(one),
    );
    if (line === undefined) {
      // Nodes may still be catching up.
      if (Date.now() < idleSince + 120_000) continue;
      throw new Error(
        `no remedy is left after ${history.join("; ")}\n${JSON.stringify(report.findings, null, 1)}`,
      );
    }
    const run = await execute(stack, line);
    history.push(`${line.replace("npx consortium ", "")}${run.code === 0 ? "" : " (failed)"}`);
    const isAnswered = await stack.answer?.(run.text);
    failed = run.code === 0 || isAnswered ? [] : [...failed, line];
    isUpdated ||= run.code === 0 && line.startsWith("pulumi up");
    [remedies, idleSince] = [run.next, Date.now()];
  }
  throw new Error(`the remedies form a loop: ${history.join("; ")}`);
}

const inTurn = <T>(list: readonly T[], round: number) => list[round % list.length] as T;

/** The rounds of a run of 20 steps. */
const firstRounds = 5;

/** Shuffles both lists into one, with all of `early` in the first rounds. */
export function shuffleWithEarly<T>(chance: Random, early: readonly T[], others: readonly T[]): T[] {
  const all = [...early, ...shuffle(chance, others)];
  return [...shuffle(chance, all.slice(0, firstRounds)), ...all.slice(firstRounds)];
}

/** The random choices of one round. */
interface Round {
  readonly operation: string;
  readonly fault: Fault;
  /** The fault hits the first of them that it can. */
  readonly members: readonly string[];
  /** The number of the operation's progress line at which the fault arrives. */
  readonly at: number;
  readonly isKilled: boolean;
  readonly second: string;
}

async function injectFirst({ fault, members }: Round): Promise<{ member: string; repair?: Repair }> {
  const failures: string[] = [];
  for (const member of members)
    try {
      const repair = await fault(member);
      return { member, ...(repair && { repair }) };
    } catch (error) {
      failures.push(`${member}: ${messageOf(error)}`);
    }
  throw new Error(`the fault can hit no member:\n${failures.join("\n")}`);
}

const isStuck = (line: string) => Number(/waiting.*after (\d+) s/.exec(line)?.[1]) >= timeoutSeconds;
const progressLine =
  /^phase |: restarting|: saved in|stopped after|(Container|PodRevision) \S+ (created|deleted|updated)/;

/** Runs an operation with a fault and a second operation inside it, and calls `check` before the fault ends. */
async function overlap(
  stack: StackCommands,
  round: Round,
  check: (commands: "ended" | "running") => Promise<string>,
) {
  const reached = Promise.withResolvers<string>();
  let count = 0;
  const when = (line: string) => {
    if (count >= round.at) return isStuck(line);
    if (!progressLine.test(line) || ++count < round.at) return false;
    reached.resolve(line.trim().slice(0, 90));
    return round.isKilled;
  };
  const first = execute(stack, round.operation, { when, delayMs: 1500, how: "kill" });
  const moment = await Promise.race([reached.promise, first.then(() => "its end")]);
  const { member, repair } = await injectFirst(round);
  const second = execute(stack, round.second, { when: isStuck, delayMs: 0, how: "ctrl-c" });
  const runs: Promise<[Execution, Execution]> = Promise.all([first, second]);
  const commands = Promise.race([
    runs.then(() => "ended" as const),
    sleep(commandsMs, "running" as const, { ref: false }),
  ]);
  const reported = await Promise.all([commands, sleep(noticeMs)])
    .then(([state]) => check(state))
    .finally(repair);
  return { runs: await runs, member, moment, reported };
}

const outcomeOf = (run: InterruptedRun) => (run.at === undefined ? `exit status ${run.code}` : "interrupted");

async function runToSuccess(stack: StackCommands, line: string): Promise<void> {
  const { code, text } = await execute(stack, line);
  if (code !== 0) throw new Error(`${line} failed on a healthy network:\n${text.slice(-2000)}`);
}

/** Runs rounds of four steps: an operation, a fault inside it, a second operation inside it, and the healing. */
export async function runOverlapping(
  stack: OperatedStack,
  { chance, findings, seed, steps = 4 * firstRounds }: ScenarioContext,
  load: Load,
  afterRound?: () => Promise<unknown>,
): Promise<void> {
  const rows: string[][] = [];
  const note = (step: string, outcome: string) => {
    rows.push([String(rows.length + 1), step.replaceAll("npx consortium ", ""), outcome]);
    findings.logProgress(rows.at(-1)?.join(" | ") ?? "");
  };
  // Each occurs once before any occurs again.
  const backups = stack.operations.filter((lines) => lines.includes(createBackup));
  const others = stack.operations.filter((lines) => !backups.includes(lines));
  const operations = shuffleWithEarly(chance, backups, others);
  const faults = shuffleWithEarly(
    chance,
    Object.entries(stack.silentFaults ?? {}),
    Object.entries(stack.faults),
  );
  const conditions = shuffle(chance, [...Object.entries(stack.conditions ?? {}), undefined, undefined]);
  for (let number = 0; rows.length < steps; number++) {
    const withMember = (line: string) =>
      line.replace("MEMBER", pickRandom(chance, stack.members)).replace("ROUND", String(number));
    const lines = inTurn(operations, number).map(withMember);
    const [faultName, fault] = inTurn(faults, number);
    const round: Round = {
      operation: lines.at(-1) ?? "",
      fault,
      members: shuffle(chance, stack.members),
      at: 1 + Math.floor(chance() * 3),
      isKilled: chance() < 0.6,
      second: withMember(pickRandom(chance, secondOperations)),
    };
    for (const line of lines.slice(0, -1)) await (stack.edits?.[line]?.(number) ?? runToSuccess(stack, line));
    const [condition, begin] = inTurn(conditions, number) ?? [];
    const repair = await begin?.();
    const { runs, member, moment, reported } = await overlap(stack, round, (commands) =>
      expectTrueAvailability(stack, load, findings, commands),
    );
    note(`${lines.join("; ")}${condition ? `, with ${condition}` : ""}`, outcomeOf(runs[0]));
    note(`fault: ${faultName} ${member}`, `at ${moment}; status: ${reported}`);
    note(`meanwhile: ${round.second}`, outcomeOf(runs[1]));
    await repair?.();
    await stack.beforeHealing?.();
    note("heal", (await heal(stack)).join("; "));
    await load.waitForCommits(5, 180);
    await afterRound?.();
    const isLatent = faultName === stack.latentFault;
    if (isLatent) await runToSuccess(stack, createBackup);
    for (const result of isLatent || lines.includes(createBackup)
      ? await rehearseBackups(stack, findings)
      : [])
      findings.note(`after step ${rows.length}, the rehearsal of backup ${result}`);
  }
  findings.detail({ title: `Steps of seed ${seed}`, header: ["", "step", "outcome"], rows });
}
