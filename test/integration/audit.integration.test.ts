// @module-tag full
/** What the real engine and program send to the audit log, on simulated hosts. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeAll, expect, test, vi } from "vitest";
import type { SpecOf } from "../../src/actions/registry.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { statusIn } from "../../src/state/status.js";
import { summaryIn } from "../../src/topology/changes/summary/text.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 });
afterEach(() => vi.unstubAllEnvs());

let stack: SimulatedStack;
let commit: string;
const settings = { ...generatedNetwork({ servers: 4, organizations: 1, channels: 1 }), tier: "trial" };
const { fabric } = settings;

/** Runs an update, and returns what it has recorded. */
async function up(...args: string[]) {
  const file = join(stack.folder, "updates.jsonl");
  await writeFile(file, "");
  const { text, steps } = await stack.up(...args);
  const lines = (await readFile(file, "utf8")).split("\n").filter(Boolean);
  const records = lines.map((line) => JSON.parse(line) as SpecOf<"record-update">);
  return { text, steps: steps.map(({ name }) => name), records };
}

async function storedCertificates() {
  const status = statusIn(await stack.exportState());
  const resources = [...status.keyResources.values()].flatMap(({ certificate }) => certificate ?? []);
  return [...new Set([...resources, ...issuedIn(status).certificates])].map(summarize);
}

const serialsOf = (all: readonly { readonly serial: string }[] = []) =>
  all.map(({ serial }) => serial).sort();

beforeAll(async () => {
  stack = await SimulatedStack.create("audit");
  Object.assign(fabric.organizations.Org0 ?? {}, { users: [{ name: "Ann", attributes: { role: "clerk" } }] });
  await stack.configure(settings);
  await writeFile(join(stack.folder, ".gitignore"), "*\n!Pulumi.sim.yaml\n");
  const script = `git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a; git rev-parse HEAD`;
  commit = (await stack.run(["sh", "-ec", script])).stdout.trim();
});

test("the first update records its commit, its summary and every certificate", async () => {
  const { records } = await up();
  expect(records.map(({ update }) => update)).toEqual([
    { commit, dirty: false, summary: ["create 3 orderer, 1 peer, 1 chaincode"] },
  ]);
  expect(serialsOf(records[0]?.issued)).toEqual(serialsOf(await storedCertificates()));
});

test("a second update changes nothing and records nothing", async () => {
  expect(await up("--expect-no-changes")).toMatchObject({ steps: [], records: [] });
});

test("the certificates of a killed update are recorded by the next one, which replaces them", async () => {
  const before = serialsOf(await storedCertificates());
  Object.assign(fabric, { certificates: { renewBefore: "31535999s" } });
  await stack.configure(settings);
  const log = join(stack.folder, "steps.jsonl");
  await writeFile(log, "");
  const engine = spawn("pulumi", ["up", "--stack=sim", "--yes", "--skip-preview", "--non-interactive"], {
    cwd: stack.folder,
    env: { ...process.env, ...stack.env, HANGING_STEP: "record-update" },
    stdio: "ignore",
    detached: true,
  });
  const exited = once(engine, "exit");
  const pid = await vi.waitUntil(
    async () => Number(/"record-update","pid":(\d+)/.exec(await readFile(log, "utf8"))?.[1]),
    { timeout: 500_000, interval: 200 },
  );
  process.kill(-Number(engine.pid), "SIGKILL");
  await stack.run(["kill", "-KILL", String(pid)]);
  await exited;
  expect(await readFile(log, "utf8")).not.toContain("index:PublishedRevision");
  await stack.pulumi("cancel", "--yes");
  const status = statusIn(await stack.exportState());
  const killed = [...status.keyResources.values()]
    .flatMap(({ certificate }) => (certificate ? summarize(certificate).serial : []))
    .filter((serial) => !before.includes(serial));
  expect(killed).not.toEqual([]);

  const { records, text } = await up();
  const current = (await storedCertificates()).filter(({ serial }) => !before.includes(serial));
  expect(serialsOf(current).filter((serial) => !killed.includes(serial))).not.toEqual([]);
  expect(serialsOf(records[0]?.issued)).toEqual(expect.arrayContaining(killed));
  const printed = summaryIn(text)
    ?.replace(/^(\w+) +/gm, "$1 ")
    .split("\n");
  // Only a preview prints the transactions.
  const summary = expect.arrayContaining([...(printed ?? []), expect.stringMatching(/^ledger channel ch0/)]);
  expect(printed).toContainEqual(expect.stringMatching(/^renew Admin@example.com, /));
  expect(records.map(({ update }) => update)).toEqual([{ commit, dirty: true, summary }]);
});

test("an update records its revocations", async () => {
  Object.assign(fabric, { certificates: {} });
  await stack.configure(settings);
  await stack.consortium("certs", "revoke", "Ann@org0.example.com", "--yes");
  const ann = (await storedCertificates()).filter(({ name }) => name === "Ann@org0.example.com");
  expect(serialsOf((await up()).records[0]?.revoked)).toEqual(serialsOf(ann));
});

test("a log that cannot be written is tried again after the servers are prepared, and stops no update", async () => {
  vi.stubEnv("FAILING_STEP", "record-update");
  const { text, steps } = await up("--replace=**::ch0-smoke");
  expect(steps.filter((name) => name === "record-update")).toHaveLength(2);
  expect(steps).toContain("gate:SmokeTest");
  expect(text).toContain("this update is not in the shared audit log: simulated failure");
});
