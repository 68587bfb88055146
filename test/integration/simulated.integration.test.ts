// @module-tag full
/** The real engine and program on simulated hosts: what previews show, and how the provider ends. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { planReport } from "../../src/operations/inspect/plan.js";
import { exportState } from "../../src/operations/stack/state.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { sha256 } from "../../src/protocols/formats/sha256.js";
import type { StateExport } from "../../src/state/export.js";
import { withJournal } from "../../src/state/journal.js";
import { resourcesOf, withChanges } from "../../src/state/resources.js";
import { statusIn } from "../../src/state/status.js";
import { summaryIn } from "../../src/topology/changes/summary/text.js";
import { issuedIn } from "../../src/topology/fabric/state/pki.js";
import { deployedFabric } from "../../src/topology/fabric/state/status.js";
import { openSslCa } from "../support/client-ca.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { SimulatedStack } from "../support/simulated/stack.js";

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 });

type Settings = ReturnType<typeof generatedNetwork>;
let stack: SimulatedStack;
/** The encrypted state after the first update. */
let deployed: StateExport;

const exported = async (): Promise<StateExport> => JSON.parse(await stack.pulumi("stack", "export"));
const writeSource = (text: string) =>
  writeFile(join(stack.folder, "cc1/Dockerfile"), `FROM scratch\n${text}`);
const live = "the live network: drift, and whether the preflight and the quorum checks pass";
const date = "2026-12-01T09:30:00Z";

/** Expects that `consortium plan` prints this summary without the passphrase. */
async function expectPlanned(summary: string | undefined): Promise<void> {
  const { code, stdout, stderr } = await stack.plan();
  expect([code, summaryIn(stdout)], stderr).toEqual([0, `${summary}\nunknown  ${live}`]);
}

/** Returns the report of `consortium plan` for a state. */
function plannedOn(state: StateExport, now = new Date()) {
  const file = join(stack.folder, "Pulumi.sim.yaml");
  return planReport(
    { stack: "sim", label: "sim", file, folder: stack.folder, state: Promise.resolve(state) },
    now,
    () => "",
  );
}

/** Org0 has the peers peer0 and peer1, and Org1 only peer0. */
async function configure(edit: (settings: Settings) => unknown = () => {}) {
  const settings = generatedNetwork({ servers: 6, organizations: 2, channels: 2 });
  Object.assign(settings.fabric.channels.ch1?.chaincodes ?? {}, {
    cc1: { path: "cc1", build: { dockerfile: "Dockerfile" } },
  });
  await writeSource("");
  await edit(settings);
  // Only this tier allows a renewal period that is not whole hours.
  return stack.configure({ ...settings, tier: "trial" });
}

const debugOrg1 = ({ fabric }: Settings) =>
  Object.assign(fabric.organizations.Org1?.peers ?? {}, { peer0: { server: "s4", logLevel: "debug" } });

function withoutPeer1({ fabric }: Settings): void {
  delete fabric.organizations.Org0?.peers.peer1;
  Object.assign(fabric, { unrevoked: ["peer1.org0.example.com"] });
}

beforeAll(async () => {
  stack = await SimulatedStack.create("test", { PULUMI_SKIP_CHECKPOINTS: "true" });
  await mkdir(join(stack.folder, "cc1"));
  await configure();
  await expectPlanned("create   3 orderer, 3 peer, 6 chaincode");
  const { text, steps } = await stack.up();
  deployed = await exported();
  expect(new Set(steps.filter(({ name }) => name.includes(":")).map(({ pid }) => pid)).size).toBe(1);
  expect(summaryIn(text)).toBe("create   3 orderer, 3 peer, 6 chaincode");
  expect(text).not.toContain("BEGIN CERTIFICATE");
});

test("a second run has no changes and no summary", async () => {
  expect(await stack.pulumi("preview", "--expect-no-changes")).not.toContain("Summary of changes");
  await expectPlanned("note     no change was found, apart from what is unknown");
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
      "create   peer0.org2.example.com, cc0-26411-ch0-peer0.org2.example.com",
      "ledger   chaincode cc0 on ch0: the package is approved",
      "ledger   channel ch0: Application/Org2MSP: none → member",
      "outage   none",
      "data     nothing is deleted",
      "signers  Org0MSP, Org1MSP, Org2MSP",
    ],
  },
  {
    change: "a removed peer",
    edit: withoutPeer1,
    summary: [
      "setting  fabric.organizations.Org0.peers.peer1: removed (it was {server: s5, logLevel: info})",
      "setting  fabric.unrevoked: unset → [peer1.org0.example.com]",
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
  await expectPlanned(summaryIn(text));
});

test.each<{ change: string; edit: (settings: Settings) => unknown; shows: RegExp }>([
  {
    change: "a chaincode's source",
    edit: () => writeSource("USER 1000\n"),
    shows: /^source {3}cc1.*: \w{12} → \w{12} \([^)]*Dockerfile\)\n.*cc1 on ch1: a new package is approved/s,
  },
  ...Object.entries({
    Admin: /restart {2}peer0.org0.*MSP\/Org0MSP\/CRL\/\w+: none → revoked.*signers {2}Org0MSP$/s,
    User1: /^(?!.*restart {2}).*MSP\/Org0MSP\/CRL\/\w+: none → revoked.*signers {2}Org0MSP$/s,
  }).map(([user, shows]) => ({
    change: `the revocation of ${user}`,
    edit({ fabric }: Settings) {
      const revoked = issuedIn(statusIn(deployed))
        .certificates.map(summarize)
        .filter(({ name }) => name === `${user}@org0.example.com`)
        .map(({ name, key, serial }) => ({ identity: name, key, date, serials: [serial] }));
      Object.assign(fabric, { revoked });
    },
    shows,
  })),
  {
    change: "the first phase of a CA rotation",
    edit: ({ fabric }) =>
      Object.assign(fabric, { caRotations: { Org0: { generation: 2, phase: "trust", date } } }),
    shows: /restart {2}peer0.org0.*MSP\/Org0MSP\/RootCAs/s,
  },
  {
    change: "a due renewal",
    edit: ({ fabric }) => Object.assign(fabric, { certificates: { renewBefore: `${365 * 86_400 - 1}s` } }),
    shows:
      /^renew {4}Admin@example.com, .*^export {3}User1@org0.example.com, .*^restart {2}orderer0.*^restart {2}peer0/ms,
  },
  {
    change: "an image, the anchor peers and an endorsement policy",
    edit({ images, fabric }) {
      images.references["fabric-orderer"] = `198.51.100.254:5000/fabric-orderer@sha256:${sha256("next")}`;
      fabric.organizations.Org0?.anchors.push("peer1");
      Object.assign(fabric.channels.ch0?.chaincodes.cc0 ?? {}, { sequence: 2, policy: "OR('Org0MSP.peer')" });
    },
    shows: /the leader last \(image\).*cc0 on ch0: sequence: 1 → 2.*Org0MSP\/AnchorPeers/s,
  },
])("plan and the preview agree on $change", async ({ edit, shows }) => {
  await configure(edit);
  const summary = summaryIn(await stack.pulumi("preview"));
  expect(summary).toMatch(shows);
  await expectPlanned(summary);
});

test("plan and the preview refuse another MSP ID with the same error", async () => {
  await configure(({ fabric }) => Object.assign(fabric.organizations.Org1 ?? {}, { mspId: "OtherMSP" }));
  const { code, stdout } = await stack.plan("--json");
  const { summary, findings } = JSON.parse(stdout);
  const { path, message } = findings.find((one: { severity: string }) => one.severity === "error");
  expect([code, path, summary.outage]).toEqual([1, "fabric.organizations.Org1.mspId", undefined]);
  await expect(stack.pulumi("preview")).rejects.toThrow(`${path}: ${message}`);
});

describe("plan", () => {
  const changed = (name: RegExp, changes: object) =>
    withChanges(
      deployed,
      resourcesOf(deployed).filter(({ urn }) => name.test(urn)),
      changes,
    );
  const errorsOn = async (state: StateExport) =>
    (await plannedOn(state)).findings.filter(({ severity }) => severity === "error");

  test.each([
    { days: 304, isDue: false },
    { days: 306, isDue: true },
  ])("reports a renewal after $days days: $isDue", async ({ days, isDue }) => {
    await configure();
    const { summary } = await plannedOn(deployed, new Date(Date.now() + days * 86_400_000));
    expect("renew" in summary).toBe(isDue);
  });

  test("reports a certificate that a failed update issued and did not deliver", async () => {
    await configure();
    const { summary } = await plannedOn(
      changed(/Container::sim-peer0.org1.example.com$/, { created: "2020-01-01T00:00:00Z" }),
    );
    expect(summary.restart).toEqual([
      "peer0.org1.example.com (file /etc/hyperledger/peer/msp/signcerts/cert.pem, file /etc/hyperledger/peer/tls/server.crt)",
    ]);
  });

  test("refuses to delete protected resources until they are unprotected", async () => {
    await configure((settings) => {
      withoutPeer1(settings);
      delete settings.fabric.channels.ch1;
    });
    expect(await errorsOn(changed(/:Volume::|-tls-key$|-genesis$/, { protect: true }))).toMatchObject([
      { found: "ch1-genesis, peer1.org0.example.com-tls-key, sim-peer1.org0.example.com-ledger" },
    ]);
    expect(await errorsOn(deployed)).toEqual([]);
  });

  test("refuses during an unfinished operation", async () => {
    await configure();
    const entry = {
      kind: "hibernation",
      phase: "hibernated",
      since: date,
      by: "ann",
      next: "wake",
      facts: {},
    };
    expect(await errorsOn(withJournal(deployed, { serial: 1, entries: [entry] }, new Date()))).toMatchObject([
      { rule: "unfinished-operation" },
    ]);
  });

  test.each<{ unknown: string; edit: (settings: Settings) => unknown }>([
    {
      unknown: "any service that uses them: overrides",
      edit: (all) =>
        Object.assign(all, { overrides: { "peer1.org0.example.com": { env: { PIN: { secure: "v1:x" } } } } }),
    },
    {
      unknown: "their archives are not on this machine: fabric-peer",
      edit: ({ images }) => delete Object.assign(images, { archives: "none" }).references["fabric-peer"],
    },
  ])("does not rule out an outage if it cannot know: $unknown", async ({ unknown, edit }) => {
    await configure(edit);
    expect((await plannedOn(deployed)).summary).toMatchObject({
      outage: ["depends on what is unknown"],
      unknown: [expect.stringContaining(unknown), live],
    });
  });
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
  await expectPlanned(summary);
  expect(diff).not.toContain("BEGIN CERTIFICATE");
  expect(summaryIn((await stack.up()).text)).toBe(summary);
  const updated = await exported();
  expect((await stack.up("--expect-no-changes")).steps).toEqual([]);
  expect((await plannedOn(updated)).summary).toEqual({ unknown: [live] });

  // Had the update failed before the peer, the restart would be pending until the edit is reverted.
  const peer = (state: StateExport) =>
    resourcesOf(state).filter(({ urn }) => urn.endsWith("Container::sim-peer0.org1.example.com"));
  const failed = withChanges(updated, peer(updated), peer(deployed)[0] ?? {});
  expect((await plannedOn(failed)).summary.restart).toEqual([
    "peer0.org1.example.com (variable FABRIC_LOGGING_SPEC)",
  ]);
  await configure();
  expect((await plannedOn(failed)).summary.restart).toEqual([]);
});

describe("a large spec", () => {
  const updates = async (...args: string[]) => {
    const { steps } = await stack.up(...args);
    // The genesis blocks must stay as they are.
    expect(steps.map(({ name }) => name)).not.toContain("fabric:GenesisBlock");
    return steps.filter(({ name }) => name === "fabric:ChannelConfig");
  };
  let withRevocation: (settings: Settings) => unknown;
  const withLastResult = [{ hasLastResult: true }, { hasLastResult: true }];

  test("reaches its step with the last result, and the next update changes nothing", async () => {
    const { certificateFile, issue, revoke } = openSslCa(join(stack.folder, "pki"), 5000);
    issue("ann", "client");
    const clientCas = [{ certificateFile, crlFile: revoke("ann") }];
    withRevocation = ({ fabric }) => Object.assign(fabric.organizations.Org1 ?? {}, { clientCas });
    await configure(withRevocation);
    const steps = await updates();
    expect(steps).toMatchObject(withLastResult);
    expect(steps[0]?.specBytes).toBeGreaterThan(128 * 1024);
    // Each update of a stack with a revocation compares it with the channels.
    const checks = ["check-revision", "check-clock", "publish-missing-crls", "exposure-check"];
    expect((await stack.up("--expect-no-changes")).steps.map(({ name }) => name)).toEqual(checks);
  });

  test("is read by the CLI without the secrets", async () => {
    for (const [name, value] of Object.entries(stack.env)) vi.stubEnv(name, value);
    const stackRef = { stack: "sim", label: "sim", file: "", folder: stack.folder };
    const state = await exportState(stackRef).finally(vi.unstubAllEnvs);
    expect(deployedFabric(statusIn(state)).configs).toHaveLength(2);
    expect(JSON.stringify(state)).not.toContain("PRIVATE KEY");
  });

  test("has a revocation, so a new peer gets one late join before the joins of all channels", async () => {
    await configure((settings) => {
      withRevocation(settings);
      Object.assign(settings.fabric.organizations.Org1?.peers ?? {}, { peer1: "s5" });
    });
    const { steps } = await stack.up();
    const joins = steps.map(({ name }) => name).filter((name) => /late-join|Membership/.test(name));
    expect(joins).toEqual(["late-join", "fabric:ChannelMembership", "fabric:ChannelMembership"]);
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
