import { tmpdir } from "node:os";
import { afterEach, expect, test, vi } from "vitest";
import type { StoredResource } from "../src/topology/model/stored-resource.js";
import { prepareStepCommands, stepCommand } from "./step.js";

afterEach(() => {
  vi.restoreAllMocks();
  prepareStepCommands([]);
});

const exported = `node -e "import('consortium/step')" smoke`;

test.each([
  { what: "a new step uses the package export", stored: undefined, command: exported },
  {
    what: "a step from an older state keeps its command line",
    stored: "node steps/run.mjs smoke",
    command: "node steps/run.mjs smoke",
  },
  {
    what: "a stored script that no longer exists is replaced",
    stored: "node old/steps/run.mjs smoke",
    command: exported,
  },
  {
    what: "the stored command line of another step is replaced",
    stored: "node steps/run.mjs join",
    command: exported,
  },
])("$what", ({ stored, command }) => {
  const resource: StoredResource = {
    urn: "::a",
    name: "a",
    type: "command:local:Command",
    outputs: { create: stored },
  };
  prepareStepCommands([resource]);
  expect(stepCommand("smoke", "a")).toBe(command);
});

test("a program that cannot resolve the package fails before it registers a step", () => {
  vi.spyOn(process, "cwd").mockReturnValue(tmpdir());
  expect(() => prepareStepCommands([])).toThrow('the package "consortium" cannot be resolved from');
});
