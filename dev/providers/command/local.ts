import { spawn } from "node:child_process";
import { constants } from "node:os";
import type { Kind } from "../rpc/kind.js";
import { type CommandOutcome, commandKind, type Run } from "./run.js";

/** Time between TERM and KILL for a cancelled command. */
const graceMs = 5000;

/** Implements command.local.Command. */
export function localKind(): Kind {
  return {
    required: [],
    optional: [
      "addPreviousOutputInEnv",
      "create",
      "delete",
      "dir",
      "environment",
      "interpreter",
      "logging",
      "stdin",
      "triggers",
      "update",
    ],
    refused: {
      archivePaths: "read the files in the Pulumi program and pass their content instead",
      assetPaths: "read the files in the Pulumi program and pass their content instead",
    },
    ...commandKind(runLocally),
  };
}

function runLocally(run: Run): Promise<CommandOutcome> {
  const { inputs, operation } = run;
  const [program = "/bin/sh", ...words] = inputs.texts("interpreter") ?? ["/bin/sh", "-c"];
  const directory = inputs.text("dir");
  return new Promise((resolve, reject) => {
    if (operation.signal.aborted) {
      reject(new Error("cancelled before the command was started"));
      return;
    }
    const child = spawn(program, [...words, run.command], {
      ...(directory === undefined ? {} : { cwd: directory }),
      env: { ...process.env, ...run.previous, ...inputs.textMap("environment") },
      stdio: ["pipe", "pipe", "pipe"],
      // Use a separate process group, so that cancellation also terminates child processes.
      detached: true,
    });
    const stdout: Buffer[] = [];
    const stderr: Buffer[] = [];
    let kill: NodeJS.Timeout | undefined;
    const signalGroup = (signal: NodeJS.Signals) => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, signal);
      } catch {
        // The process has already exited.
      }
    };
    const abort = () => {
      signalGroup("SIGTERM");
      kill = setTimeout(() => signalGroup("SIGKILL"), graceMs);
    };
    operation.signal.addEventListener("abort", abort, { once: true });
    child.once("error", (error: NodeJS.ErrnoException) => {
      operation.signal.removeEventListener("abort", abort);
      reject(
        new Error(
          `${program} could not be started (${error.code ?? error.message})${directory === undefined ? "" : ` in ${directory}`}`,
        ),
      );
    });
    child.stdout.on("data", (chunk: Buffer) => {
      stdout.push(chunk);
      run.onStdout(chunk.toString());
    });
    child.stderr.on("data", (chunk: Buffer) => {
      stderr.push(chunk);
      run.onStderr(chunk.toString());
    });
    child.stdin.on("error", () => {});
    child.stdin.end(inputs.text("stdin") ?? "");
    child.once("close", (code, signal) => {
      clearTimeout(kill);
      operation.signal.removeEventListener("abort", abort);
      if (operation.signal.aborted) reject(new Error("the command was cancelled"));
      else
        resolve({
          code: code ?? 128 + (signal === null ? 0 : constants.signals[signal]),
          stdout: Buffer.concat(stdout).toString(),
          stderr: Buffer.concat(stderr).toString(),
        });
    });
  });
}
