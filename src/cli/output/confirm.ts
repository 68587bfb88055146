import { createPrompt } from "./prompt.js";

/**
 * Prompts on the terminal and returns whether the user typed the expected word. Without a terminal it returns false and
 * suggests `--yes`.
 */
export async function confirm(question: string, expected: string): Promise<boolean> {
  if (!process.stdin.isTTY) {
    process.stderr.write(
      "consortium: cannot prompt without a terminal; nothing was changed. Pass --yes to continue\n",
    );
    return false;
  }
  const terminal = createPrompt();
  try {
    if ((await terminal.question(`${question} `)).trim() === expected) return true;
    process.stderr.write("nothing was changed\n");
    return false;
  } finally {
    terminal.close();
  }
}
