import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { selecting, writeStackFile } from "../../../test/support/cli/cli.js";
import { storedRecord, storedResource } from "../../../test/support/state/stored.js";
import { testCa } from "../../../test/support/test-ca.js";
import { referenceStack } from "../../../test/support/topology/stack.js";
import { namespaceRecordStore } from "../../actions/kubernetes/record-store.js";
import {
  exportFindings,
  outdatedExports,
  readExports,
  replicateExports,
} from "../../operations/inspect/exports.js";
import { openStack } from "../../operations/stack/open.js";
import { enroll, signWithKey } from "../../protocols/fabric/pki/certificate.js";
import { summarize } from "../../protocols/formats/certificate-summary.js";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import * as api from "../../runtime/kubernetes/api.js";
import * as configMap from "../../runtime/kubernetes/records.js";
import { settingsOutput, settingsType } from "../../state/settings.js";
import { statusIn } from "../../state/status.js";
import type { FabricPlan } from "../../topology/fabric/plan/types.js";
import { exportPrefix, exportSignal } from "../../topology/health/exports.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { createProgram } from "../program.js";

/* Pulumi is a stub that lacks the passphrase. Each server is a directory, in which the real scripts run. */

const pulumi = vi.hoisted(() => ({ state: {} }));
vi.mock("../../runtime/process.js", async (original) => ({
  ...(await original<object>()),
  tryRun: async (words: readonly string[]) =>
    words.includes("--show-secrets")
      ? { code: 255, stdout: "", stderr: "passphrase must be set" }
      : { code: 0, stdout: JSON.stringify(pulumi.state), stderr: "" },
}));

const identity = "User1@org1.example.com";
const hours = (days: number) => 24 * days;
const ca = await testCa();
const first = await ca.issue(identity, hours(50));
const renewed = await ca.issue(identity, hours(365), first.keyObject);
const rekeyed = await ca.issue(identity, hours(365));

let folder = "";
let file = "";
let planned: Plan;
let plan: Plan;
let off: string[] = [];
const connections = Object.create(ConnectionPool.prototype) as ConnectionPool;
const signalsOn = (server: string) => join(folder, server, "dev/signals");

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "sdk-"));
  const hostKey = String(Object.values(referenceStack().servers ?? {})[0]?.hostKey);
  file = writeStackFile(folder, { up1: { port: 1, hostKey }, down1: { port: 2, hostKey } });
  planned ??= (await openStack({ stack: "dev", label: "dev", folder, file }).desired()).plan;
  off = [];
  for (const { name } of planned.servers) mkdirSync(join(folder, name, "dev"), { recursive: true });
  vi.spyOn(ConnectionPool.prototype, "runAsRoot").mockImplementation(async ({ name }, _, script) => {
    if (off.includes(name)) throw new Error("unreachable");
    const input = script.replaceAll("/var/lib/consortium", join(folder, name));
    return execFileSync("sh", { input, encoding: "utf8", stdio: "pipe" });
  });
  deploy(first);
}, 60_000);
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** Stores the state of an update that has issued this certificate. */
function deploy(
  issued: typeof first,
  edit: (fabric: FabricPlan) => object = () => ({}),
  copies: string[] = [],
) {
  const fabric = planned.networks.fabric as FabricPlan;
  plan = { ...planned, networks: { fabric: { ...fabric, ...edit(fabric) } } };
  const certificates = { [identity]: summarize(issued.certificate).notAfter };
  const resources = [
    ...issued.state,
    storedResource("pulumi:pulumi:Stack", "dev", { certificates }),
    storedResource(settingsType, "settings", {
      gzip: settingsOutput({ plan, written: {}, settings: undefined }),
    }),
    storedRecord("fabric-ca-database", { certificates: copies, revoked: [] }),
  ];
  pulumi.state = { deployment: { resources } };
}

async function run(line: string): Promise<string> {
  const spies = [process.stdout, process.stderr].map((one) => vi.spyOn(one, "write").mockReturnValue(true));
  try {
    await createProgram(() => {}).parseAsync([...line.split(" "), ...selecting(file)], { from: "user" });
    return spies.flatMap((spy) => spy.mock.calls.map(([text]) => text)).join("");
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

const exportTo = (name: string) => run(`sdk Org1 --certificate-only --out ${join(folder, name)}`);
const certificateIn = (name: string) => readFileSync(join(folder, name, "msp/signcerts/cert.pem"), "utf8");
const outdated = () => outdatedExports({ plan, connections }, statusIn(pulumi.state));
const states = async () => (await outdated()).map(({ state }) => state);
const levels = async () =>
  (await exportFindings({ plan, connections }, statusIn(pulumi.state))).map(({ level }) => level);
const wait = (days: number) => vi.setSystemTime(Date.now() + days * 86_400_000);

test("the alarm outlasts a renewal, and ends with the command that it names", async () => {
  await exportTo("shop");
  expect(await states()).toEqual([]);
  deploy(renewed);
  expect([await states(), await levels()]).toEqual([["renewed"], []]);
  wait(21);
  expect([await states(), await levels()]).toEqual([["expiring"], ["warn"]]);
  wait(30);
  expect([await states(), await levels()]).toEqual([["expired"], ["bad"]]);

  const [{ command = "" } = {}] = await outdated();
  expect(command).toBe("npx consortium sdk Org1 --user User1 --certificate-only --out BUNDLE --stack dev");
  await run(command.replace("npx consortium ", "").replace("BUNDLE", join(folder, "shop")));
  expect(certificateIn("shop")).toBe(renewed.certificate);
  expect(readdirSync(join(folder, "shop"), { recursive: true })).toHaveLength(3);
  expect(await states()).toEqual([]);
});

test("an identity that was never exported has no alarm, and a dry run exports nothing", async () => {
  await run(`sdk Org1 --certificate-only --dry-run --out ${join(folder, "shop")}`);
  wait(51);
  expect(await states()).toEqual([]);
});

test("before the renewal, the remedy begins with it", async () => {
  await exportTo("shop");
  wait(21);
  expect(await outdated()).toMatchObject([
    { text: expect.stringMatching(/ renew .*, then run npx consortium sdk/) },
  ]);
});

const revoking = ({ certificate }: typeof first) => ({
  revoked: [{ identity, key: summarize(certificate).key, date: "", serials: [] }],
});
const withOrg1 = (changes: object) => (fabric: FabricPlan) => ({
  organizations: fabric.organizations.map((one) => (one.name === "Org1" ? { ...one, ...changes } : one)),
});

test.each([
  { given: "the exported key is revoked", next: rekeyed, edit: () => revoking(first), left: [] },
  { given: "the user is removed", next: renewed, edit: withOrg1({ users: [] }), left: [] },
  {
    given: "another key of the user is revoked",
    next: renewed,
    edit: () => revoking(rekeyed),
    left: ["expired"],
  },
  { given: "a rotation has replaced the key", next: rekeyed, edit: () => ({}), left: ["expired"] },
])("if $given, the alarms are $left", async ({ next, edit, left }) => {
  await exportTo("shop");
  deploy(next, edit);
  wait(51);
  expect(await states()).toEqual(left);
});

test("one server suffices for an export, and the others get its record later", async () => {
  await exportTo("shop");
  deploy(renewed);
  off = ["down1"];
  await exportTo("shop");
  off = [];
  expect(await states()).toEqual([]);
  await replicateExports(
    { plan, connections },
    await readExports({ plan, connections }, statusIn(pulumi.state)),
  );
  off = ["up1"];
  expect(await states()).toEqual([]);
  wait(340);
  expect(await states()).toEqual(["expiring"]);
});

test("without any server, the certificate is exported with a warning", async () => {
  off = ["up1", "down1"];
  expect(await exportTo("shop")).toContain("no server has recorded this export");
  expect(certificateIn("shop")).toBe(first.certificate);
});

test.each(["99999999999999", "text", ""])(
  "a server that answers '%s' ends no alarm, and is not copied",
  async (text) => {
    await exportTo("shop");
    const signal = exportSignal(identity, summarize(first.certificate).key);
    writeFileSync(join(signalsOn("down1"), signal), `${text}\n`);
    deploy(renewed);
    await replicateExports(
      { plan, connections },
      await readExports({ plan, connections }, statusIn(pulumi.state)),
    );
    expect(await states()).toEqual(["renewed"]);
  },
);

test.each(["shop", "empty"])(
  "a certificate for another key than the exported one is not written to %s",
  async (out) => {
    await exportTo("shop");
    deploy(rekeyed);
    await expect(exportTo(out)).rejects.toThrow("Export the whole bundle");
    expect(certificateIn("shop")).toBe(first.certificate);
    expect(readdirSync(folder)).not.toContain("empty");
    expect(await states()).toEqual(["renewed"]);
  },
);

test("a user with attributes gets the certificate that has them", async () => {
  const enrollment = { attributes: { role: "clerk" } };
  const copy = signWithKey(enroll(first.certificate, enrollment), ca.key);
  deploy(first, withOrg1({ enrollments: { User1: enrollment } }), [copy]);
  await exportTo("shop");
  expect(certificateIn("shop")).toBe(copy);
});

test("a revoked key, an unknown user and a directory without a bundle are refused", async () => {
  await expect(exportTo("up1")).rejects.toThrow("is not empty");
  await expect(run("sdk Org1 --user Eve --certificate-only --out x")).rejects.toThrow(
    "Select one of Admin, User1",
  );
  deploy(first, () => revoking(first));
  await expect(exportTo("shop")).rejects.toThrow("no valid certificate for User1");
});

test("a namespace stores an export under a valid key, also while no exporter runs", async () => {
  const records = { network: "3f9a", "monitoring.backup": "1" };
  vi.spyOn(api, "connectApi").mockResolvedValue({ list: async () => [] } as never);
  vi.spyOn(configMap, "readRecords").mockResolvedValue(records);
  vi.spyOn(configMap, "changeRecords").mockImplementation(
    async (_, change) => void Object.assign(records, change(records)),
  );
  const [replica] = namespaceRecordStore({ context: "lab", namespace: "ledger" }).signalReplicas(
    exportPrefix,
  );
  await replica?.write({ [exportSignal("fisco sdk/bank", `sha256:${"ab".repeat(32)}`)]: 5 });
  expect(await replica?.read()).toEqual({ "monitoring.export.fisco_sdk_bank.abababababababab": 5 });
});

test("certs list shows where a key is, and whether it was exported", async () => {
  const row = async () => /^User1@.* (\w+ +\w+ +\w+)$/m.exec(await run("certs list"))?.[1]?.split(/ +/);
  expect(await row()).toEqual(["valid", "state", "no"]);
  await exportTo("shop");
  expect(await row()).toEqual(["valid", "state", "yes"]);
  off = planned.servers.map(({ name }) => name);
  expect(await row()).toEqual(["valid", "state", "unknown"]);
});
