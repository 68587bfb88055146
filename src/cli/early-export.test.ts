import { afterEach, expect, test, vi } from "vitest";
import { resolveStack } from "../operations/stack/locate.js";
import { root } from "../runtime/checkout.js";
import * as processes from "../runtime/process.js";
import { startEarlyExport } from "./early-export.js";

afterEach(() => vi.restoreAllMocks());

test.each([
  ["status", "--show-secrets"],
  ["logs -s prod peer0", "--stack prod"],
  ["chaincode query cc get --stack=prod -- -s other", "--show-secrets --stack prod"],
  ["status --help", undefined],
  ["status --stack", undefined],
  ["statuses", undefined],
  ["service restart peer0", undefined],
  ["backup create", undefined],
])("%s starts an export with %s", (line, options) => {
  const run = vi.spyOn(processes, "tryRun").mockResolvedValue({ code: 0, stdout: "", stderr: "" });
  startEarlyExport(line.split(" "), new AbortController().signal);
  expect(run.mock.calls[0]?.[0].slice(4).join(" ")).toBe(options);
});

test.each([
  { assumed: { stack: "dev", cwd: root }, isUsed: true },
  { assumed: { stack: "prod", cwd: root }, isUsed: false },
  { assumed: { stack: "dev", cwd: undefined }, isUsed: false },
])("an export of $assumed.stack in $assumed.cwd is the state of stack dev: $isUsed", async (row) => {
  const result = Promise.resolve({ code: 0, stdout: "{}", stderr: "" });
  const early = { ...row.assumed, secrets: "encrypted", result } as const;
  const { state } = await resolveStack({ stack: "dev", cwd: root }, early);
  expect(await state).toEqual(row.isUsed ? {} : undefined);
});
