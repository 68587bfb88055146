import { Lines } from "../../../src/runtime/lines.js";
import { Fields } from "../rpc/fields.js";
import type { Kind, Operation, Recorded } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";

/** The exit status and output of a command. */
export interface CommandOutcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A local or remote command to run. */
export interface Run {
  readonly command: string;
  /** The resource's inputs. */
  readonly inputs: Fields;
  /** Environment variables that hold the previous run's output. They are set in addition to `environment`. */
  readonly previous: Readonly<Record<string, string>>;
  readonly operation: Operation;
  readonly onStdout: (text: string) => void;
  readonly onStderr: (text: string) => void;
}

/** Runs a command to completion. Throws if it cannot be started. */
export type Runner = (run: Run) => Promise<CommandOutcome>;

/** Returns the behaviour shared by local.Command and remote.Command (pulumi-command 1.2.1). */
export function commandKind(runner: Runner): Omit<Kind, "required" | "optional"> {
  return {
    computed: ["stdout", "stderr"],
    computedByUpdate: ["stdout", "stderr"],
    // As in the SDK, a changed trigger replaces the resource. Other changes run `update`, or `create` if it is unset.
    replaces: (key) => key === "triggers",
    create: async (operation, inputs) => ({
      id: `command-${operation.name}`,
      outputs: await execute(runner, operation, inputs, inputs.text("create"), {}),
    }),
    update: (operation, recorded, news) =>
      execute(runner, operation, news, news.text("update") ?? news.text("create"), recorded.outputs),
    delete: async (operation, recorded: Recorded) => {
      const inputs = new Fields(recorded.inputs);
      await execute(runner, operation, inputs, inputs.text("delete"), recorded.outputs);
    },
  };
}

async function execute(
  runner: Runner,
  operation: Operation,
  inputs: Fields,
  command: string | undefined,
  before: Props,
): Promise<Props> {
  if (command === undefined) return { stdout: "", stderr: "" };
  const logging = inputs.text("logging") ?? "stdoutAndStderr";
  const stdout = new LineLog(/^stdout/.test(logging) ? (line) => operation.log("info", line) : () => {});
  const stderr = new LineLog(/stderr$/i.test(logging) ? (line) => operation.log("info", line) : () => {});
  const outcome = await runner({
    command,
    inputs,
    operation,
    previous: inputs.flag("addPreviousOutputInEnv") === false ? {} : previousOutput(before),
    onStdout: (text) => stdout.push(text),
    onStderr: (text) => stderr.push(text),
  });
  stdout.end();
  stderr.end();
  if (outcome.code !== 0) throw new Error(formatFailure(command, outcome));
  return { stdout: outcome.stdout.replace(/\n$/, ""), stderr: outcome.stderr.replace(/\n$/, "") };
}

function previousOutput(before: Props): Record<string, string> {
  const { stdout, stderr } = before;
  return {
    ...(typeof stdout === "string" ? { PULUMI_COMMAND_STDOUT: stdout } : {}),
    ...(typeof stderr === "string" ? { PULUMI_COMMAND_STDERR: stderr } : {}),
  };
}

/** Formats the command's first line, exit status and output. Never includes standard input. */
function formatFailure(command: string, { code, stdout, stderr }: CommandOutcome): string {
  const first = command.trim().split("\n")[0] ?? "";
  const shown = first.length > 200 || first !== command.trim() ? `${first.slice(0, 200)} …` : first;
  // The official provider quotes both streams in full, as they were written. Steps write to stdout last.
  const last = [stderr.trimEnd(), stdout.trimEnd()].filter((text) => text !== "").join("\n");
  return `exit status ${code}: running ${JSON.stringify(shown)}${last === "" ? " (no output)" : `:\n${last}`}`;
}

/** Buffers output and emits complete lines. */
class LineLog {
  readonly #line: (line: string) => void;
  readonly #lines = new Lines();
  constructor(line: (line: string) => void) {
    this.#line = line;
  }
  push(text: string): void {
    for (const line of this.#lines.push(text)) if (line.trim() !== "") this.#line(line);
  }
  end(): void {
    const rest = this.#lines.rest();
    if (rest.trim() !== "") this.#line(rest);
  }
}
