/** The real engine and program on simulated hosts: what previews show, and how the provider ends. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { exportState } from "../src/operations/stack/stack-ref.js";
import { appliedSpecs } from "../src/state/applied.js";
import { resourcesOf } from "../src/state/export.js";
import { summaryIn } from "../src/topology/summary/text.js";
import { openSslCa } from "./support/client-ca.js";
import { generatedNetwork } from "./support/simulated/network.js";
import { SimulatedStack } from "./support/simulated/stack.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

type Settings = ReturnType<typeof generatedNetwork>;
let stack: SimulatedStack;

/** Org0 has the peers peer0 and peer1, and Org1 only peer0. */
function configure(edit: (settings: Settings) => unknown = () => {}) {
  const settings = generatedNetwork({ servers: 6, organizations: 2, channels: 2 });
  edit(settings);
  return stack.configure(settings);
}

const debugOrg1 = ({ fabric }: Settings) =>
  Object.assign(fabric.organizations.Org1?.peers ?? {}, { peer0: { server: "s4", logLevel: "debug" } });

beforeAll(async () => {
  stack = await SimulatedStack.create("test", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await configure();
  const { text, steps } = await stack.up();
  expect(new Set(steps.filter(({ name }) => name.includes(":")).map(({ pid }) => pid)).size).toBe(1);
  expect(summaryIn(text)).toBe("create   3 orderer, 3 peer, 6 chaincode");
  expect(text).not.toContain("BEGIN CERTIFICATE");
});

test("a second run has no changes and no summary", async () => {
  expect(await stack.pulumi("preview", "--expect-no-changes")).not.toContain("Summary of changes");
});

test("a project that does not name the provider is refused, with the lines to add", async () => {
  const file = join(stack.folder, "Pulumi.yaml");
  const project = await readFile(file, "utf8");
  await writeFile(file, project.replace("- name: consortium", "- name: other"));
  const preview = stack.pulumi("preview").finally(() => writeFile(file, project));
  await expect(preview).rejects.toThrow("- { name: consortium, path:");
});

test.each<{ change: string; edit: (settings: Settings) => unknown; summary: string[]; diff?: string }>([
  {
    change: "a batch size",
    diff: "~ maxMessageCount: 10 => 500",
    edit: ({ fabric }) => Object.assign(fabric.ordering, { batch: { maxMessageCount: 500 } }),
    summary: [
      "setting  fabric.ordering.batch.maxMessageCount: 10 → 500",
      "ledger   channel ch0, channel ch1: Orderer/BatchSize/maxMessageCount: 10 → 500",
      "outage   none",
      "data     nothing is deleted",
      "signers  OrdererMSP",
    ],
  },
  {
    change: "a new organisation",
    diff: "::preflight]\n      ~ spec (hidden)\n    ",
    edit: ({ fabric }) => {
      fabric.organizations.Org2 = { domain: "org2.example.com", anchors: ["peer0"], peers: { peer0: "s0" } };
      fabric.channels.ch0?.organizations.push("Org2");
    },
    summary: [
      "setting  fabric.organizations.Org2: added",
      "setting  fabric.channels.ch0.organizations: [Org0, Org1] → [Org0, Org1, Org2]",
      "create   peer0.org2.example.com, cc0-25169-ch0-peer0.org2.example.com",
      "ledger   chaincode cc0 on ch0: the package is approved",
      "ledger   channel ch0: Application/Org2MSP: none → member",
      "outage   none",
      "data     nothing is deleted",
      "signers  Org0MSP, Org1MSP, Org2MSP",
    ],
  },
  {
    change: "a removed peer",
    edit: ({ fabric }) => delete fabric.organizations.Org0?.peers.peer1,
    summary: [
      "setting  fabric.organizations.Org0.peers.peer1: removed",
      expect.stringMatching(/^remove {3}cc0-.*, cc1-.*, peer1.org0.example.com$/),
      "outage   none",
      "data     DELETES the private keys peer1.org0.example.com-identity-key, peer1.org0.example.com-tls-key; the volumes of peer1.org0.example.com are kept",
    ],
  },
])("the preview of $change is summarised", async ({ edit, summary, diff }) => {
  await configure(edit);
  const text = await stack.pulumi("preview", "--diff");
  expect(summaryIn(text)?.split("\n")).toEqual(summary);
  if (diff) expect(text).toContain(diff);
});

test("a replaced key is named as deleted", async () => {
  await configure();
  const text = await stack.pulumi("preview", "--replace", "**::User1@org0.example.com-key");
  expect(summaryIn(text)).toContain("data     DELETES the private keys User1@org0.example.com-key");
});

test("a run with --target says so, and leaves the changed setting for the next summary", async () => {
  await configure(debugOrg1);
  expect(summaryIn((await stack.up("--target", "**::ch0-smoke")).text)).toMatch(
    /^note {5}this run has --target/,
  );
});

test("a log level has the same summary in the preview and the update, and the next update changes nothing", async () => {
  await configure(debugOrg1);
  const summary = [
    "setting  fabric.organizations.Org1.peers.peer0.logLevel: info → debug",
    "restart  peer0.org1.example.com (variable FABRIC_LOGGING_SPEC)",
    "outage   channel ch0 is unavailable during the restart of peer0.org1.example.com",
    "outage   channel ch1 is unavailable during the restart of peer0.org1.example.com",
    "outage   peers-Org1: there is only one member, so the service is unavailable while it is down",
    "data     nothing is deleted",
  ].join("\n");
  const diff = await stack.pulumi("preview", "--diff");
  expect(summaryIn(diff)).toBe(summary);
  expect(diff).not.toContain("BEGIN CERTIFICATE");
  expect(summaryIn((await stack.up()).text)).toBe(summary);
  expect((await stack.up("--expect-no-changes")).steps).toEqual([]);
});

describe("a large spec", () => {
  const updates = async (...args: string[]) => {
    const { steps } = await stack.up(...args);
    // The genesis blocks must stay as they are.
    expect(steps.map(({ name }) => name)).not.toContain("fabric:GenesisBlock");
    return steps.filter(({ name }) => name === "fabric:ChannelConfig");
  };
  const withLastResult = [{ hasLastResult: true }, { hasLastResult: true }];

  test("reaches its step with the last result, and the next update changes nothing", async () => {
    const { certificateFile, issue, revoke } = openSslCa(join(stack.folder, "pki"), 5000);
    issue("ann", "client");
    const clientCas = [{ certificateFile, crlFile: revoke("ann") }];
    await configure(({ fabric }) => Object.assign(fabric.organizations.Org1 ?? {}, { clientCas }));
    const steps = await updates();
    expect(steps).toMatchObject(withLastResult);
    expect(steps[0]?.specBytes).toBeGreaterThan(128 * 1024);
    expect((await stack.up("--expect-no-changes")).steps).toEqual([]);
  });

  test("is read by the CLI without the secrets", async () => {
    for (const [name, value] of Object.entries(stack.env)) vi.stubEnv(name, value);
    const stackRef = { stack: "sim", label: "sim", file: "", folder: stack.folder };
    const state = await exportState(stackRef).finally(vi.unstubAllEnvs);
    expect(appliedSpecs(resourcesOf(state), "fabric:ChannelConfig")).toHaveLength(2);
    expect(JSON.stringify(state)).not.toContain("PRIVATE KEY");
  });

  test("has no last result in a replacement", async () => {
    expect(await updates("--replace", "**::ch0-config")).toMatchObject([{ hasLastResult: false }]);
  });
});

test.each([
  { to: "provider", signal: "SIGKILL", message: /error/ },
  { to: "engine", signal: "SIGINT", message: /cancelled. Run pulumi up again/ },
  { to: "engine", signal: "SIGKILL", message: /ch0-smoke/ },
] as const)("$signal to the $to during an action ends both processes", async ({ to, signal, message }) => {
  const log = join(stack.folder, "steps.jsonl");
  await writeFile(log, "");
  const args = [
    "up",
    "--stack=sim",
    "--yes",
    "--skip-preview",
    "--non-interactive",
    "--replace=**::ch0-smoke",
  ];
  const env = { ...process.env, ...stack.env, HANGING_STEP: "gate:SmokeTest" };
  const engine = spawn("pulumi", args, { cwd: stack.folder, env });
  let text = "";
  for (const stream of [engine.stdout, engine.stderr])
    stream.on("data", (chunk) => {
      text += chunk;
    });
  const ended = once(engine, "exit");
  const hanging = async () => Number(/"gate:SmokeTest","pid":(\d+)/.exec(await readFile(log, "utf8"))?.[1]);
  const provider = await vi.waitUntil(hanging, { timeout: 120_000, interval: 200 });
  process.kill(to === "provider" ? provider : Number(engine.pid), signal);
  expect((await ended)[0]).not.toBe(0);
  await expect.poll(() => text).toMatch(message);
  // An exited process has no command line, even before it is reaped.
  await expect
    .poll(() => readFile(`/proc/${provider}/cmdline`, "utf8").catch(() => ""), { timeout: 20_000 })
    .toBe("");
});
