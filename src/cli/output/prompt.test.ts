import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { createPrompt } from "./prompt.js";

test("a prompt writes its text without control sequences", async () => {
  const input = new PassThrough();
  const output = Object.assign(new PassThrough(), { isTTY: true });
  const lines = createPrompt(input, output);
  const response = lines.question("Servers: ");
  input.write("4\n");
  expect(await response).toBe("4");
  lines.close();
  expect(String(output.read())).toBe("Servers: ");
});
