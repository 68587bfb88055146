import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { facts, spec } from "../../../test/support/actions/preflight.js";
import { checkLimits, limitFacts } from "./check-limits.js";
import { parseFacts } from "./facts.js";

const rowFor = (name: string, value: number, highestLimits: Record<string, string>) =>
  checkLimits(
    { ...spec, limits: [{ name, requests: [{ role: "peer", value }] }] },
    { ...facts, highestLimits },
  )[0];

test.each<{ name: string; value: number; highest: Record<string, string>; verdict: string }>([
  { name: "nofile", value: 100_000, highest: { nofile: "100000" }, verdict: "pass" },
  { name: "nofile", value: 100_000, highest: { nofile: "20000" }, verdict: "fail" },
  { name: "memlock", value: -1, highest: { nofile: "1048576" }, verdict: "pass" },
  { name: "memlock", value: -1, highest: { nofile: "20000", memlock: "unlimited" }, verdict: "pass" },
  { name: "memlock", value: -1, highest: { nofile: "20000", memlock: "65536" }, verdict: "fail" },
  { name: "nofile", value: 100_000, highest: {}, verdict: "warn" },
])("$name of $value where the engine gives $highest: $verdict", ({ name, value, highest, verdict }) => {
  expect(rowFor(name, value, highest)?.verdict).toBe(verdict);
});

test("the remedy names the setting and its highest value", () => {
  expect(rowFor("nofile", 100_000, { nofile: "20000" })).toMatchObject({
    found: "at most 20000",
    desired: "at least 100000",
    remedy: expect.stringContaining("set overrides.peer.openFiles to 20000 or less"),
  });
});

test.runIf(process.platform === "linux")("the script reads a limit of open files from the kernel", () => {
  const { highestLimits } = parseFacts(
    execFileSync("sh", ["-c", `${limitFacts}echo complete`], { encoding: "utf8" }),
  );
  expect(Number(highestLimits?.nofile)).toBeGreaterThanOrEqual(1024);
});
