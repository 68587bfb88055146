import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test, vi } from "vitest";
import { parse, stringify } from "yaml";
import * as networks from "../../src/actions/networks.js";
import * as cli from "../../src/cli/networks.js";
import { loadStack, readStackFile } from "../../src/config/load.js";
import * as backupRecords from "../../src/operations/backup/backup-records.js";
import * as projectFiles from "../../src/operations/backup/project-files.js";
import * as labelled from "../../src/operations/inspect/labelled.js";
import { maintainFindings, mergeRecords } from "../../src/operations/maintain/record.js";
import * as jobs from "../../src/operations/patch/job.js";
import { packageVersion } from "../../src/runtime/checkout.js";
import { ConnectionPool } from "../../src/runtime/connection-pool.js";
import { pidScope } from "../../src/runtime/process-id.js";
import { formatRecord } from "../../src/state/records.js";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import * as renewal from "../../src/topology/changes/renewal.js";
import { comparableSettings } from "../../src/topology/changes/summary/settings.js";
import { storedJournal } from "../support/state/stored.js";
import { withKeys } from "./support/revocations.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

vi.setConfig({ testTimeout: 120_000 });

const dayMs = 86_400_000;

function edit({ file }: FakeStack, change: (config: ReturnType<typeof parse>) => unknown): void {
  const document = parse(readFileSync(file, "utf8"));
  change(document.config);
  writeFileSync(file, stringify(document));
}

/** Records the stack file as the last update. */
function deploy(stack: FakeStack, version = packageVersion()): FakeStack {
  const { raw } = readStackFile(stack.file);
  const { settings } = loadStack(raw, { stack: "dev", directory: stack.folder });
  const applied = {
    settings: settings && comparableSettings(settings, raw),
    written: raw,
    plan: { ...stack.plan, backup: { maxAgeMs: settings?.backup?.maxAge } },
    inputs: { version },
  };
  stack.store(formatRecord.name, "pulumi:index:Stash", { input: formatRecord.input });
  stack.store("settings", settingsType, { ...formatRecord.input, gzip: settingsOutput(applied) });
  stack.storeStep("gate:Preflight", { servers: [] });
  stack.storeStep("index:Revision", { digest: "d1", identities: [], imageIds: {} }, { serial: 1 });
  return stack;
}

/** The decision has its own test with a real state. @returns the changes that the last update has left undone */
function makeDue(stack: FakeStack): string[] {
  const undone: string[] = [];
  stack.pendingUpdates = 1;
  vi.spyOn(renewal, "dueCertificates").mockImplementation(() =>
    stack.pendingUpdates > 0 ? ["peer0-tls"] : [],
  );
  vi.spyOn(renewal, "undoneChanges").mockReturnValue(undone);
  return undone;
}

async function maintain(stack: FakeStack, options = "") {
  const { status, report, output } = await stack.run(`maintain --json${options}`);
  const steps = (report.steps ?? []) as { step: string; result: string }[];
  return { status, output, ...Object.fromEntries(steps.map(({ step, result }) => [step, result])) };
}

const findingsOf = (stack: FakeStack, tier = stack.plan.tier) =>
  ConnectionPool.during((connections) => maintainFindings({ plan: { ...stack.plan, tier }, connections }));

test("each step runs when it is due, and no update starts without a due certificate", async () => {
  const stack = deploy(new FakeStack());
  const after = (days: number) => {
    vi.setSystemTime(Date.now() + days * dayMs);
    return maintain(stack);
  };
  const due = { status: 0, renewal: "not due", backup: "done", prune: "done", rehearsal: "done" };
  expect(await after(0)).toMatchObject(due);
  expect(await after(0)).toMatchObject({ ...due, backup: "not due", prune: "not due", rehearsal: "not due" });
  expect(stack.effects.matching(/^(up|stop|import)/)).toEqual([]);
  expect(await after(1)).toMatchObject({ ...due, prune: "not due", rehearsal: "not due" });
  expect(await after(6)).toMatchObject({ ...due, rehearsal: "not due" });
  expect(await after(23)).toMatchObject(due);
});

test("a dry run says what is due, and changes nothing", async () => {
  const stack = deploy(new FakeStack());
  makeDue(stack);
  expect(await maintain(stack, " --dry-run")).toMatchObject({ status: 0, renewal: "due", backup: "due" });
  expect(stack.effects.all).toEqual([]);
});

test("the backup fails if no server responds", async () => {
  const stack = deploy(new FakeStack());
  vi.spyOn(backupRecords, "readBackupFindings").mockResolvedValue(undefined);
  expect(await maintain(stack)).toMatchObject({ status: 1, backup: "failed", rehearsal: "not due" });
});

test("a stack that is not deployed needs nothing", async () => {
  expect(await new FakeStack().expectSuccess("maintain")).toContain("is not deployed");
});

describe("a renewal", () => {
  test("repeats the last update, and leaves no entry in the journal", async () => {
    const stack = deploy(new FakeStack());
    makeDue(stack);
    expect(await maintain(stack)).toMatchObject({ status: 0, renewal: "done" });
    expect([stack.mode?.scope, stack.journal]).toEqual(["renewal", []]);
  });

  test("leaves out an unreachable server that has only a CA, and the next run finishes it", async () => {
    const input = structuredClone(stacks.raft);
    Object.assign(input.servers, { ca: { ...input.servers.p1, address: "192.0.2.99" } });
    Object.assign(input.fabric.organizations.Org1, { fabricCa: "ca" });
    const stack = deploy(new FakeStack(input));
    makeDue(stack);
    stack.nodes.get("fabric-ca").isUnreachable = true;
    const { renewal: result, output } = await maintain(stack);
    expect([result, stack.mode?.unreachable]).toEqual(["failed", ["ca"]]);
    expect(output).toContain("the nodes are renewed, but ca is unreachable");
    stack.nodes.get("fabric-ca").isUnreachable = false;
    expect(await maintain(stack)).toMatchObject({ renewal: "done" });
    expect([stack.mode?.unreachable, stack.journal]).toEqual([[], []]);
  });

  test.each<[string, string, (stack: FakeStack, undone: string[]) => unknown]>([
    [
      "a server is off",
      "p2 is unreachable",
      ({ nodes }) => Object.assign(nodes.get("peer1"), { isUnreachable: true }),
    ],
    [
      "the last update has failed",
      "has not finished (restart peer0)",
      (_, undone) => undone.push("restart peer0"),
    ],
    ["another version has deployed the stack", "ran version 0.0.1", (stack) => deploy(stack, "0.0.1")],
    ["another operator holds the lease", "ann@laptop", (stack) => Object.assign(stack, { isLeased: true })],
    [
      "an operation is unfinished",
      "migrate is not finished",
      ({ resources }) => resources.push(storedJournal("migrate", "copy")),
    ],
    [
      "the command of a killed patch is running",
      "p1: the command of the unfinished patch is still running",
      ({ resources }) => {
        resources.push(storedJournal("patch", "patch", { facts: { current: { server: "p1" } } }));
        vi.spyOn(jobs, "isJobRunning").mockResolvedValue(true);
      },
    ],
    [
      "a revocation is not applied",
      "no update has applied the revocation of User1@org1.example.com",
      (stack) => {
        withKeys(stack);
        return stack.expectSuccess("certs revoke User1@org1.example.com");
      },
    ],
  ])("is refused if %s", async (_, reason, arrange) => {
    const stack = deploy(new FakeStack());
    await arrange(stack, makeDue(stack));
    expect(await maintain(stack)).toMatchObject({
      status: 1,
      renewal: "failed",
      output: expect.stringContaining(reason),
    });
    expect(stack.effects.matching(/^(up|import)/)).toEqual([]);
  });

  test("that fails skips no other step, blocks no command, and is finished by the next run", async () => {
    const stack = deploy(new FakeStack());
    const undone = makeDue(stack);
    stack.effects.fail("up");
    expect(await maintain(stack)).toMatchObject({ status: 1, renewal: "failed", backup: "done" });
    expect(await findingsOf(stack)).toMatchObject([
      { alarm: "maintain-failed", message: expect.stringMatching(/: renewal$/) },
    ]);
    await stack.expectSuccess("service restart role:orderer");
    // The certificates are issued, and not delivered.
    stack.pendingUpdates = 0;
    undone.push("restart peer0");
    expect(await maintain(stack)).toMatchObject({ status: 0, renewal: "done" });
    expect([stack.journal, await findingsOf(stack)]).toEqual([[], []]);
  });

  test("that was killed is recovered and finished by the next run", async () => {
    const stack = deploy(new FakeStack());
    makeDue(stack);
    vi.spyOn(labelled, "listLabelled").mockResolvedValue([]);
    const update = { scope: "renewal", host: `earlier boot of ${pidScope()}`, pid: 1 } as const;
    stack.resources.push(storedJournal("renewal", "update", { facts: "d1", update }));
    expect(await maintain(stack)).toMatchObject({ status: 0, renewal: "done" });
    expect(stack.effects.matching(/^(pulumi|up)/)).toEqual(["pulumi cancel", "pulumi refresh", "up"]);
  });

  test("is not delayed by a client CA that fails", async () => {
    const stack = deploy(new FakeStack());
    makeDue(stack);
    const plan = () => Promise.reject(new Error("the CA is unreachable"));
    vi.spyOn(cli, "dailyPublication").mockReturnValue({ kind: "certs publish", plan });
    expect(await maintain(stack)).toMatchObject({ status: 1, revocations: "failed", renewal: "done" });
  });

  test("is not delayed by a signer that fails", async () => {
    const stack = deploy(new FakeStack());
    makeDue(stack);
    const finding = {
      path: "signer",
      rule: "signer",
      severity: "error",
      message: "token expired",
      remedy: "log in",
    } as const;
    vi.spyOn(networks, "checkSigners").mockResolvedValue({
      findings: [finding],
      unavailable: ["ca.org2.example.com"],
    });
    const { output, ...results } = await maintain(stack);
    expect(results).toMatchObject({ status: 1, signers: "failed", renewal: "done", backup: "done" });
    expect(output).toContain("signers: signer: token expired; log in");
  });
});

describe("a backup", () => {
  test.each([
    { window: undefined, status: 3, backup: "attention" },
    { window: { from: "01:00", until: "05:00" }, status: 0, backup: "done" },
    { window: { days: ["Sun"], from: "01:00", until: "05:00" }, status: 3, backup: "attention" },
  ])(
    "with an outage is $backup on a Monday at 02:00, with the window $window",
    async ({ window, ...expected }) => {
      const stack = new FakeStack(stacks.kafka);
      edit(stack, (config) => Object.assign(config["consortium:backup"], { window }));
      deploy(stack);
      vi.setSystemTime("2036-01-07T02:00:00Z");
      for (const { name } of stack.plan.servers)
        stack.records.set(`${name} maintain`, { rehearsedMs: Date.now() });
      expect(await maintain(stack)).toMatchObject(expected);
      expect(stack.effects.matching(/^stop/).length > 0).toBe(expected.backup === "done");
    },
  );

  test.each([
    { name: "an undeployed edit", users: ["Pending"] },
    { name: "an invalid edit", users: 7 },
  ])("is complete, and has the deployed settings despite $name", async ({ users }) => {
    const stack = deploy(new FakeStack());
    const deployed = parse(readFileSync(stack.file, "utf8"));
    edit(stack, (config) => Object.assign(config["consortium:fabric"].organizations.Org1, { users }));
    const { copyProjectFiles } = projectFiles;
    let saved: unknown;
    vi.spyOn(projectFiles, "copyProjectFiles").mockImplementation(async (stackRef, settings, places) => {
      const copied = await copyProjectFiles(stackRef, settings, places);
      saved = parse(readFileSync(`${places.target}/Pulumi.dev.yaml`, "utf8"));
      return copied;
    });
    expect(await maintain(stack)).toMatchObject({ backup: "done" });
    expect(saved).toEqual(deployed);
  });
});

test("outside the trial tier, status warns while nothing runs it", async () => {
  const stack = deploy(new FakeStack());
  expect(await findingsOf(stack)).toEqual([]);
  expect(await findingsOf(stack, "production")).toMatchObject([{ alarm: "maintain-overdue" }]);
  await stack.expectSuccess("maintain");
  expect(await findingsOf(stack, "production")).toEqual([]);
  vi.setSystemTime(Date.now() + 3 * dayMs);
  expect(await findingsOf(stack, "production")).toMatchObject([{ alarm: "maintain-overdue" }]);
});

test.each([
  { name: "claims a run", odd: { timeMs: 9000, rehearsedMs: 9000, attention: ["backup"] } },
  { name: "claims the future", odd: { timeMs: 9e15, rehearsedMs: 9e15 } },
  { name: "was off", odd: { timeMs: 10, attention: ["renewal"] } },
  { name: "has text", odd: { timeMs: 100, rehearsedMs: "x", attention: ["\u001b[2J"] } },
])("one server that $name changes no time", ({ odd }) => {
  const usual = { timeMs: 100, attention: ["backup"], prunedMs: 50, rehearsedMs: 20 };
  expect(mergeRecords([usual, odd, usual], 9000)).toEqual(usual);
});
