import { createInterface } from "node:readline";
import { messageOf } from "../../runtime/ssh/errors.js";

/** One entry per prompt: whether it was answered. Concurrent calls share a prompt. */
const prompts: Promise<boolean>[] = [];

/** As in ssh and sudo. */
const mostPrompts = 3;

/**
 * Runs a Pulumi command. If it fails for lack of the stack's passphrase, asks for that on the terminal and runs it
 * again. Pulumi reports this failure before it changes anything, and cannot ask itself, because its output is captured.
 * @param errorOf returns Pulumi's error output, if `run` does not throw it
 */
export async function withPassphrase<T>(run: () => Promise<T>, errorOf = (_: T) => ""): Promise<T> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return run();
  const asked = prompts.length;
  const wasDeclined = (await prompts.at(-1)) === false;
  const result = run();
  const error = await result.then(errorOf, messageOf);
  const expected = asked === 0 ? "passphrase must be set with" : "incorrect passphrase";
  if (wasDeclined || asked === mostPrompts || !error.includes(expected)) return result;
  prompts[asked] ??= ask(
    asked === 0
      ? "Passphrase of the stack (or set PULUMI_CONFIG_PASSPHRASE): "
      : "Incorrect passphrase. Try again: ",
  );
  return (await prompts[asked]) ? withPassphrase(run, errorOf) : result;
}

function ask(question: string): Promise<boolean> {
  // Raw mode without an output, so nothing is echoed.
  const terminal = createInterface({ input: process.stdin, terminal: true });
  process.stderr.write(question);
  return new Promise<boolean>((resolve) =>
    terminal
      .once("line", (line) => {
        process.env.PULUMI_CONFIG_PASSPHRASE = line;
        resolve(true);
      })
      .once("close", () => resolve(false))
      .once("SIGINT", () => {
        terminal.close();
        process.kill(process.pid, "SIGINT");
      }),
  ).finally(() => {
    terminal.close();
    process.stderr.write("\n");
  });
}
