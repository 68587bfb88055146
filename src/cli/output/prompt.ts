import { createInterface, type Interface } from "node:readline/promises";

/**
 * Creates a prompt interface, by default on stderr. Line editing is left to the terminal, because readline's control
 * sequences would be escaped like all other output.
 */
export function createPrompt(
  input: NodeJS.ReadableStream = process.stdin,
  output: NodeJS.WritableStream = process.stderr,
): Interface {
  return createInterface({ input, output, terminal: false });
}
