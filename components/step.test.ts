import { tmpdir } from "node:os";
import { afterEach, expect, test, vi } from "vitest";
import { prepareStepCommands } from "./step.js";

afterEach(() => {
  vi.restoreAllMocks();
  prepareStepCommands([]);
});

test("a program that cannot resolve the package fails before it registers a step", () => {
  vi.spyOn(process, "cwd").mockReturnValue(tmpdir());
  expect(() => prepareStepCommands([])).toThrow('the package "consortium" cannot be resolved from');
});
