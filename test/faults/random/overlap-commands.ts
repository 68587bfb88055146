/** Runs an operator's command lines for the overlapping test. */

import { parseJsonFields } from "../../../src/actions/records/lease-scripts.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import type { LabStack } from "../../e2e/support/stack.js";
import { type InterruptedRun, type InterruptOptions, interruptProcess } from "../interrupt.js";

/** A stack, as its operator sees it. Command lines start with `npx consortium` or `pulumi`. */
export interface StackCommands {
  readonly log: string;
  spawn(
    program: "consortium" | "pulumi",
    args: readonly string[],
  ): Promise<ReturnType<LabStack["spawnPulumi"]>>;
  /** Lets other owners do what an update's output waits for. @returns whether they did anything */
  answer?(output: string): Promise<boolean>;
}

export interface Execution extends InterruptedRun {
  readonly stdout: string;
  readonly report: Partial<StatusReport>;
  /** The commands that its JSON recommends. */
  readonly next: readonly string[];
}

/** Runs a command line without prompts. */
export async function execute(
  stack: StackCommands,
  line: string,
  interruption?: InterruptOptions,
): Promise<Execution> {
  const [program, ...args] = line.replace(/^npx | --stack \S+|'/g, "").split(" ");
  const options =
    program === "pulumi"
      ? ["--yes", "--skip-preview", "--non-interactive", "--suppress-outputs"]
      : /^(status|backup list)/.test(args.join(" "))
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
  return { ...run, stdout, report, next };
}
