/**
 * The randomised test in which things overlap: a fault and a second operation arrive inside an operation. To heal, it runs
 * only the commands in the JSON of `status` and of failed commands.
 */

import { parseJsonFields } from "../../../src/actions/records/lease-scripts.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import type { LabStack } from "../../e2e/support/stack.js";
import type { InterruptedRun, InterruptOptions } from "../interrupt.js";
import { interruptProcess } from "../interrupt.js";
import type { ScenarioContext } from "../scenario.js";
import { pickRandom, shuffle } from "../seeded-random.js";

/** A stack, as its operator sees it. Command lines start with `npx consortium` or `pulumi`. */
export interface OperatedStack {
  readonly log: string;
  spawn(
    program: "consortium" | "pulumi",
    args: readonly string[],
  ): Promise<ReturnType<LabStack["spawnPulumi"]>>;
  /** The members that faults may hit. */
  readonly members: readonly string[];
  readonly faults: Readonly<Record<string, (member: string) => Promise<unknown>>>;
  /** Each operation is a list of commands, and the last one is overlapped. `MEMBER` stands for a random member, and `ROUND` for the round's number. */
  readonly operations: readonly (readonly string[])[];
  /** Named edits of the stack file, which an operation can list before its last command. */
  readonly edits?: Readonly<Record<string, (round: number) => Promise<unknown>>>;
  /** Faults that last from an operation's last command until the healing. Each returns its repair. */
  readonly conditions?: Readonly<Record<string, () => Promise<() => Promise<unknown>>>>;
  /** Runs before the healing, e.g. to revert an edit that cannot be deployed. */
  beforeHealing?(): Promise<unknown>;
  /** Lets other owners do what an update's output waits for. @returns whether they did anything */
  answer?(output: string): Promise<boolean>;
}

export type StackCommands = Pick<OperatedStack, "log" | "spawn" | "answer">;

const secondOperations = [
  "npx consortium service restart MEMBER",
  "npx consortium service stop MEMBER",
  "npx consortium service start",
  "npx consortium recover node MEMBER --with-data",
  "pulumi up",
];

/** An operator interrupts a command that has waited this long for a member that is down. */
const timeoutSeconds = 30;

/** Runs a command line without prompts. @returns also the commands that its JSON recommends */
async function execute(stack: StackCommands, line: string, interruption?: InterruptOptions) {
  const [program, ...args] = line.replace(/^npx | --stack \S+|'/g, "").split(" ");
  const options =
    program === "pulumi"
      ? ["--yes", "--skip-preview", "--non-interactive", "--suppress-outputs"]
      : args[0] === "status"
        ? ["--json"]
        : ["--json", "--yes"];
  const child = await stack.spawn(program === "pulumi" ? program : "consortium", [...args, ...options]);
  let stdout = "";
  child.stdout.on("data", (chunk) => {
    stdout += chunk;
  });
  const run = await interruptProcess(
    child,
    interruption ?? { when: () => false, delayMs: 0, how: "kill" },
    stack.log,
  );
  const report = parseJsonFields(stdout) as Partial<StatusReport>;
  // Pulumi's own error has no JSON. docs/guides/recovery.md gives this remedy.
  const next = run.text.includes("is currently locked")
    ? ["npx consortium recover update"]
    : (report.next ?? []);
  return { ...run, report, next };
}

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

/** Runs rounds of four steps: an operation, a fault inside it, a second operation inside it, and the healing. */
export async function runOverlapping(
  stack: OperatedStack,
  { chance, findings, seed, steps = 16 }: ScenarioContext,
  afterRound: () => Promise<void>,
): Promise<void> {
  const rows: string[][] = [];
  const note = (step: string, outcome: string) => {
    rows.push([String(rows.length + 1), step.replaceAll("npx consortium ", ""), outcome]);
    findings.logProgress(rows.at(-1)?.join(" | ") ?? "");
  };
  // Each occurs once before any occurs again.
  const operations = shuffle(chance, stack.operations);
  const faults = shuffle(chance, Object.entries(stack.faults));
  const conditions = shuffle(chance, [...Object.entries(stack.conditions ?? {}), undefined, undefined]);
  for (let round = 0; rows.length < steps; round++) {
    const withMember = (line: string) =>
      line.replace("MEMBER", pickRandom(chance, stack.members)).replace("ROUND", String(round));
    const lines = inTurn(operations, round).map(withMember);
    const second = withMember(pickRandom(chance, secondOperations));
    const [fault, inject] = inTurn(faults, round);
    const member = pickRandom(chance, stack.members);
    const at = 1 + Math.floor(chance() * 3);
    const isKilled = chance() < 0.6;
    for (const line of lines.slice(0, -1)) {
      const edit = stack.edits?.[line];
      if (edit) {
        await edit(round);
        continue;
      }
      const { code, text } = await execute(stack, line);
      if (code !== 0) throw new Error(`${line} failed on a healthy network:\n${text.slice(-2000)}`);
    }
    const [condition, begin] = inTurn(conditions, round) ?? [];
    const repair = await begin?.();
    const isStuck = (line: string) => Number(/waiting.*after (\d+) s/.exec(line)?.[1]) >= timeoutSeconds;
    const overlap = () =>
      inject(member).then(() => execute(stack, second, { when: isStuck, delayMs: 0, how: "ctrl-c" }));
    let overlapped: ReturnType<typeof overlap> | undefined;
    let count = 0;
    let moment = "its end";
    const when = (line: string) => {
      if (overlapped) return isStuck(line);
      if (
        !/^phase |: restarting|: saved in|stopped after|(Container|PodRevision) \S+ (created|deleted|updated)/.test(
          line,
        ) ||
        ++count < at
      )
        return false;
      [moment, overlapped] = [line.trim().slice(0, 90), overlap()];
      overlapped.catch(() => {});
      return isKilled;
    };
    const first = await execute(stack, lines.at(-1) ?? "", { when, delayMs: 1500, how: "kill" });
    const outcomeOf = (run: InterruptedRun) =>
      run.at === undefined ? `exit status ${run.code}` : "interrupted";
    note(`${lines.join("; ")}${condition ? `, with ${condition}` : ""}`, outcomeOf(first));
    note(`fault: ${fault} ${member}`, `at ${moment}`);
    note(`meanwhile: ${second}`, outcomeOf(await (overlapped ?? overlap())));
    await repair?.();
    await stack.beforeHealing?.();
    note("heal", (await heal(stack)).join("; "));
    await afterRound();
  }
  findings.detail({ title: `Steps of seed ${seed}`, header: ["", "step", "outcome"], rows });
}
