/** Tables that run the operations' examples in unsafe situations. */

import { expect, test, vi } from "vitest";
import { examples } from "./examples.js";
import { arranged } from "./runs.js";
import type { FakeStack, Situation } from "./stack.js";

/** The beginning of an example's command line, and the options to add to it. */
export type Command = string | readonly [example: string, options: string];

/** Returns a new stack in the situation that a command is for, and the whole command line. */
export async function stackFor(command: Command) {
  const [start = "", ...options] = [command].flat();
  const example = examples.find(({ line }) => line.startsWith(start)) ?? expect.unreachable(start);
  return { stack: await arranged(example), line: [example.line, ...options].join(" ") };
}

const titleOf = (command: Command) => [command].flat().join(" ");

/** Tests that each command changes nothing in each situation, and that its dry run already says why. */
export function refused(commands: readonly Command[], ...situations: readonly Situation[]): void {
  for (const command of commands)
    for (const [situation, reason, arrange] of situations)
      test(`${titleOf(command)} is refused if ${situation}`, async () => {
        const { stack, line } = await stackFor(command);
        await arrange(stack);
        for (const option of [" --dry-run", ""]) await stack.expectRefusal(`${line}${option}`, reason);
      });
}

/** A situation that arises while a command runs, and the effects that must not follow. */
type Interruption = readonly [...Situation, forbidden?: RegExp];

/** Tests that each command fails in each situation. */
export function stops(commands: readonly Command[], ...situations: readonly Interruption[]): void {
  for (const command of commands)
    for (const [situation, reason, arrange, forbidden] of situations)
      test(`${titleOf(command)} stops if ${situation}`, async () => {
        const { stack, line } = await stackFor(command);
        await arrange(stack);
        await stack.expectFailure(line, reason);
        if (forbidden) expect(stack.effects.matching(forbidden)).toEqual([]);
      });
}

/** Lets ten minutes pass without a renewal, as when the operator's machine is suspended. */
export const loseLease = () => vi.setSystemTime(Date.now() + 600_000);

/** Returns code that changes a node. */
export const node =
  (name: string, change: Partial<ReturnType<FakeStack["nodes"]["get"]>>) =>
  ({ nodes }: FakeStack) =>
    Object.assign(nodes.get(name), change);

/** Returns code that causes a situation immediately before an effect. */
export const at = (effect: string, arrange: Situation[2]) => (stack: FakeStack) =>
  stack.effects.before(effect, () => arrange(stack));
