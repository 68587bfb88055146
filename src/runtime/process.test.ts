import { expect, test } from "vitest";
import { lastLines, run, tryRun } from "./process.js";

test("a missing program returns status 127", async () => {
  expect((await tryRun(["no-such-program-here"])).code).toBe(127);
});

test("the error for a failed command includes the command, its exit status and its last output lines", async () => {
  await expect(run(["sh", "-c", "echo out; echo err >&2; exit 3"])).rejects.toThrow(
    "sh -c echo out; echo err >&2; exit 3: exit status 3\n  out\n  err",
  );
});

test("standard input is passed to the program, and output lines are streamed", async () => {
  const lines: string[] = [];
  const out = await run(["sed", "s/^/> /"], { stdin: "a\nb\n", onLine: (line) => lines.push(line) });
  expect(out).toBe("> a\n> b\n");
  expect(lines).toEqual(["> a", "> b"]);
});

test("empty lines are not shown", () => {
  expect(lastLines("a\n\n\nb\nc\n", 2)).toBe("  b\n  c");
});

test("a program that times out is terminated with status 143", async () => {
  expect((await tryRun(["sleep", "30"], { timeoutSeconds: 0.1 })).code).toBe(143);
});

test("the timeout timer does not keep this process alive if the program is missing", async () => {
  const script = `import { tryRun } from "${import.meta.dirname}/process.ts"; await tryRun(["no-such-program-here"], { timeoutSeconds: 600 });`;
  const ended = await tryRun(["node", "--import", "tsx", "--input-type=module", "-e", script], {
    timeoutSeconds: 15,
  });
  expect(ended.code).toBe(0);
});
