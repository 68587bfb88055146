import { expect, onTestFinished, test, vi } from "vitest";
import { pidScope } from "../src/runtime/process-id.js";
import { storedJournal, storedStatus } from "../test/support/state/stored.js";
import { currentMode, obeyJournal } from "./journal.js";

const own = { scope: "recovery", host: pidScope(), pid: process.pid } as const;

test.each([
  { entry: storedJournal("migrate", "done"), outcome: "runs" },
  { entry: storedJournal("migrate", "copy"), outcome: "is refused" },
  { entry: storedJournal("migrate", "copy"), accept: "dev:unfinished-operation", outcome: "runs" },
  { entry: storedJournal("migrate", "copy"), accept: "prod:unfinished-operation", outcome: "is refused" },
  { entry: storedJournal("restore", "download"), accept: "dev:unfinished-operation", outcome: "is refused" },
  { entry: storedJournal("hibernate", "hibernated"), outcome: "is refused" },
  { entry: storedJournal("recover node", "waiting"), outcome: "only revokes" },
  { entry: storedJournal("restore", "start", { update: own }), outcome: "runs in recovery" },
  {
    entry: storedJournal("restore", "start", { update: { ...own, host: "other" } }),
    outcome: "only revokes",
  },
  { entry: storedJournal("restore", "start", { update: { ...own, pid: 2 ** 30 } }), outcome: "only revokes" },
])("an update $outcome (case %#)", ({ entry, accept, outcome }) => {
  vi.stubEnv("CONSORTIUM_ACCEPT", accept);
  onTestFinished(() => void vi.unstubAllEnvs());
  const obey = () =>
    obeyJournal("dev", storedStatus([entry]))
      ? "only revokes"
      : ["runs", ...(currentMode() ? ["in", currentMode()?.scope] : [])].join(" ");
  if (outcome === "is refused") expect(obey).toThrow("Next: npx consortium ");
  else expect(obey()).toBe(outcome);
});
