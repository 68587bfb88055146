import { expect, vi } from "vitest";
import * as previousState from "../../components/previous-state.js";
import { runProgram } from "./program.js";

/** Runs the program while a restore writes, and expects the order: volumes, the step that fails, workloads. */
export async function expectRestoreGate(
  config: Readonly<Record<string, unknown>>,
  types: Readonly<Record<"volume" | "workload", RegExp>>,
): Promise<void> {
  const outputs = { backup: "20260101T000000Z", machines: [], phase: "writing" };
  vi.spyOn(previousState, "readPreviousState").mockResolvedValue([
    { urn: "::restore", name: "restore", type: restoreMarkerType, outputs },
  ]);
  const all = await runProgram("test", config);
  const ofType = (pattern: RegExp) => all.filter(({ type }) => pattern.test(type));
  const [volumes, workloads] = [ofType(types.volume), ofType(types.workload)];
  const gate = all.find(({ name }) => name === "restore");
  expect(gate?.type).toBe("consortium:gate:Restore");
  expect(Math.min(volumes.length, workloads.length)).toBeGreaterThanOrEqual(13);
  expect(gate?.dependsOn).toEqual(expect.arrayContaining(volumes.map(({ name }) => name)));
  // The loop also visits the names that it adds.
  const waiting = new Set(["restore"]);
  for (const name of waiting) for (const one of all) if (one.dependsOn.includes(name)) waiting.add(one.name);
  const unguarded = workloads.filter(({ dependsOn }) => !dependsOn.some((name) => waiting.has(name)));
  expect(unguarded.map(({ name }) => name)).toEqual([]);
}
