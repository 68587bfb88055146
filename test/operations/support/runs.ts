/** Complete and interrupted runs of the examples. */

import { expect, vi } from "vitest";
import type { OperationPhase, Procedure } from "../../../src/operations/operation.js";
import type { Example } from "./examples.js";
import { FakeStack } from "./stack.js";

/** Returns a new stack in the situation that an operation is for. */
export async function arranged({ input, given }: Example): Promise<FakeStack> {
  vi.restoreAllMocks();
  const stack = new FakeStack(input);
  await given?.(stack);
  return stack;
}

/** Passes each plan of an operation through `change`, with the number of the call. */
export function intercept(
  { operation }: Example,
  change: (planned: Procedure<unknown>, call: number) => Procedure<unknown>,
) {
  const { plan } = operation;
  let calls = 0;
  return vi
    .spyOn(operation, "plan")
    .mockImplementation(async (...args) => change((await plan(...args)) as Procedure<unknown>, ++calls));
}

/** Returns what an operation may change. */
export const worldOf = ({ journal, nodes, storage, resources }: FakeStack) => ({
  journal,
  down: nodes.down(),
  data: [storage.contents, storage.previous, storage.staged].map((one) => Object.fromEntries(one)),
  state: resources.map(({ urn }) => urn),
});

/** Runs an operation to its end. @returns the names of its phases, and its result */
export async function completed(example: Example) {
  const stack = await arranged(example);
  let phases: string[] = [];
  intercept(example, (planned) => {
    phases = planned.phases.map(({ name }) => name);
    return planned;
  });
  await stack.expectSuccess(example.line);
  expect(phases).not.toEqual([]);
  return { phases, world: worldOf(stack) };
}

/** Kills an operation after a phase. @returns its stack, and the command that it recommends, if any */
export async function killedAfter(name: string, example: Example) {
  const stack = await arranged(example);
  const killed = (phase: OperationPhase): OperationPhase => ({
    ...phase,
    async run(signal) {
      await phase.run?.(signal);
      throw new Error("killed");
    },
  });
  const spy = intercept(example, (planned) => ({
    ...planned,
    phases: planned.phases.map((one) => (one.name === name ? killed(one) : one)),
  }));
  const { report } = await stack.run(`${example.line} --json`);
  expect(report).toMatchObject({ done: false, failed: "killed" });
  spy.mockRestore();
  return { stack, next: report.next[0] };
}
