import { readFileSync } from "node:fs";
import { checkoutPath } from "../../src/runtime/checkout.js";

/**
 * Returns the arguments of a command in a guide's code blocks, without `--stack NAME`.
 * @param pattern matches the command after `npx consortium `
 * @param replaced the test's own values for the words of the example
 * @throws Error if the page has no such command
 */
export function documented(
  guide: string,
  pattern: RegExp,
  replaced: Readonly<Record<string, string>> = {},
): string[] {
  const text = readFileSync(checkoutPath("docs", "guides", guide), "utf8");
  const commands = [...text.matchAll(/^ *(?:\$ )?npx consortium (.*?)(?: +#.*)?$/gm)].map(
    ([, command = ""]) => command,
  );
  const found = commands.find((command) => pattern.test(command));
  if (found === undefined) throw new Error(`${guide} has no command that matches ${pattern}`);
  return found
    .replace(/ --stack \S+/, "")
    .split(" ")
    .map((word) => replaced[word] ?? word);
}
