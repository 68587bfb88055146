import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { dialogue } from "./dialogue.js";

test("a prompt writes its text without control sequences", async () => {
  const [input, output] = [new PassThrough(), Object.assign(new PassThrough(), { isTTY: true })];
  const lines = dialogue(input, output);
  const answer = lines.question("Servers: ");
  input.write("4\n");
  expect(await answer).toBe("4");
  lines.close();
  expect(String(output.read())).toBe("Servers: ");
});
