import { once } from "node:events";
import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { expect } from "vitest";
import type { LabStack } from "./stack.js";

/** Kills a command of a stack and all its processes at a line of its output, and releases the lock. */
export async function killAt(
  stack: LabStack,
  line: RegExp,
  child: ReturnType<LabStack["spawnPulumi"]>,
): Promise<void> {
  const output = new PassThrough();
  child.stdout.pipe(output, { end: false });
  child.stderr.pipe(output);
  const exited = once(child, "exit");
  for await (const printed of createInterface(output)) if (line.test(printed)) break;
  process.kill(-Number(child.pid), "SIGKILL");
  expect(await exited).toEqual([null, "SIGKILL"]);
  // Any command repairs the file backend, if the kill has truncated one of its `.attrs` files.
  await stack.tryConsortium("certs", "list");
  expect(await stack.pulumi("cancel", "--yes", "--stack", stack.name)).toMatchObject({ code: 0 });
}

export function killDestroyAt(stack: LabStack, line: RegExp): Promise<void> {
  const args = ["destroy", "--yes", "--skip-preview", "--non-interactive", "--stack", stack.name];
  return killAt(stack, line, stack.spawnPulumi(...args));
}
