/** The checks that an update runs before it changes anything, and around each member. */

// biome-ignore assist/source/organizeImports: it mocks the SDK for the other modules.
import { expectBefore, type Situation, update } from "./engine.js";
import { generateKeyPairSync } from "node:crypto";
import { log } from "@pulumi/pulumi";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { pidScope } from "../../src/runtime/process-id.js";
import { beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { settingsOutput, settingsType } from "../../src/state/settings.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { settingsOf } from "../support/topology/stack.js";
import { formatRecord } from "../../src/state/records.js";
import {
  storedAction,
  storedCommand,
  storedJournal,
  storedRecord,
  storedResource,
} from "../support/state/stored.js";
import { stored, testCa } from "../support/test-ca.js";
import { referencedStack } from "./stack.js";

const { fabric, ...rest } = referencedStack();
const { organization, orderers } = fabric.ordering;
const raft = {
  ...rest,
  accept: [],
  fabric: { ...fabric, ordering: { type: "etcdraft", organization, orderers } },
};

describe("a rolling update", () => {
  const [first, second, third] = [0, 1, 2].map((index) => `orderer${index}.example.com`) as [
    string,
    string,
    string,
  ];
  const peer = "peer0.org1.example.com";
  const guards = ["fabric-teardown", "destroy-check"];
  let events: string[];

  beforeAll(async () => {
    const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    events = await update(raft, {
      state: [
        // The second orderer gets a new key, and an interrupted update has deleted the third one's guard.
        stored(`${second}-tls-key-2`, { publicKeyPem: publicKey.export({ type: "spki", format: "pem" }) }),
        storedAction("gate:InSync", {}, {}, `${third}-in-sync`),
        storedAction("gate:Service", {
          name: "any",
          server: { name: "o1" },
          data: { volumes: [`test-${first}-ledger`] },
        }),
        ...guards.map((name) => storedResource("command:local:Command", name)),
      ],
      created: guards,
      replaced: { [first]: "orderers", [peer]: "peers-Org1" },
      dependants: { "orderers-ready": { member: third, quorum: "orderers" } },
      updated: ["revision", `test-${third}`],
      outputs: {
        [`${peer}-in-sync`]: { result: { container: "new" } },
        preflight: { result: { unchecked: ["o1"] } },
      },
    });
  }, 120_000);

  test.each([
    ["check-revision", "keep fabric-id"],
    ["check-clock", "keep fabric-id"],
    ["check-lease", "keep fabric-id"],
    ["untracked-containers", "keep fabric-id"],
    ["engine-preflight", `stop ${first}`],
    ["empty-start-check orderers", `stop ${first}`],
    ["start-check", `stop ${first}`],
    ["gate:Ready orderers", `stop ${first}`],
    [`quorum-check ${first}`, `stop ${first}`],
    [`rekey-check ${second}`, `keep test-${second}`],
    [`quorum-check ${third}`, `change test-${third}`],
    ["health-check orderers", "keep orderers-healthy"],
    [`quorum-check ${peer} for mychannel`, `stop ${peer}`],
    [`await-discovery ${peer}`, "keep peers-Org1-healthy"],
  ])("finishes %s before it reaches %s", (check, change) => expectBefore(events, check, change));

  test("starts an orderer that has lost its container before it checks that another may get a new key", async () => {
    const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const key = stored(`${first}-tls-key-2`, {
      publicKeyPem: publicKey.export({ type: "spki", format: "pem" }),
    });
    const resumed: string[] = [];
    const quorumReturns = () =>
      vi.waitUntil(() => resumed.includes(`change test-${third}`), { timeout: 20_000 });
    const results = { "gate:Ready": { stopped: [third] }, "rekey-check": quorumReturns };
    await update(raft, { state: [key], created: [`test-${third}`], results }, resumed);
    expectBefore(resumed, `change test-${third}`, `keep test-${first}`);
  });

  test("checks the lease again before it records a revision", () => {
    expect(events.slice(events.indexOf("keep fabric-id"), events.indexOf("change revision"))).toContain(
      "check-lease",
    );
  });

  test("deletes no member before its turn", () => {
    expect(events).not.toContain(`stop ${third}`);
    expect(events).toContainEqual(
      expect.stringContaining("that would bypass the rolling update of orderers"),
    );
  });

  test.each(["data-check", "records-check"])("keeps the keys from a refused destroy with %s", (name) => {
    expect(events).toContain(`keep ${name}`);
  });

  test.each(guards)("does not replace %s", (name) => {
    expect(events).toContainEqual(
      expect.stringContaining(`refuse ${name}: replacing ${name} would tear the network down`),
    );
  });
});

const machine = (name: string) =>
  storedAction("server:Machine", { name, id: "i-1", resource: "vm", addresses: {} });
const failing = (action: string) => ({ results: { [action]: new Error(`${action} failed`) } });

test.each<[string, string, Situation]>([
  [
    "a later release has written the state",
    "has format 99",
    { state: [storedRecord(formatRecord.name, { format: 99 })] },
  ],
  [
    "a destroy is unfinished",
    "partly destroyed",
    { state: [storedCommand("teardown", { servers: [], data: "delete" })] },
  ],
  [
    "a restore is unfinished",
    "Next: npx consortium restore",
    { state: [storedJournal("restore", "download")] },
  ],
  [
    "a signer is unavailable",
    "Vault is sealed",
    {
      async arrange() {
        const findings = [
          { path: "signer", rule: "signer", severity: "error", message: "Vault is sealed", remedy: "" },
        ];
        const networks = await import("../../src/actions/networks.js");
        vi.spyOn(networks, "checkSigners").mockResolvedValue({ findings, unavailable: [] } as never);
      },
    },
  ],
  [
    "ssh cannot pin host keys",
    "the ssh on the PATH is too old",
    {
      async arrange() {
        const result = { code: 255, stdout: "", stderr: "Bad configuration option: knownhostscommand" };
        vi.spyOn(await import("../../src/runtime/process.js"), "tryRun").mockResolvedValue(result);
      },
    },
  ],
  ["the state is stale", "check-revision failed", failing("check-revision")],
  ["another operator holds the lease", "check-lease failed", failing("check-lease")],
  [
    "it would downgrade the orderers",
    "may have started Fabric 3.1",
    { state: [storedRecord("orderers-version-status", { started: { version: "3.1", images: [] } })] },
  ],
  [
    "Pulumi would delete a machine whose host key is now in the stack file",
    "would delete the machine with its data",
    { state: [machine("o1"), storedResource("consortium:server:Server", "o1")] },
  ],
  [
    "a removed server has a machine",
    "Pulumi would delete machine i-1",
    {
      state: [machine("gone"), storedCommand("teardown", { servers: [{ name: "gone" }], data: "delete" })],
      arrange: async () => vi.stubEnv("CONSORTIUM_ACCEPT", "test:stale-state"),
    },
  ],
])("an update registers no resource if %s", async (_, reason, situation) => {
  const events: string[] = [];
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(update(raft, situation, events)).rejects.toThrow(reason);
  expect(events.filter((one) => /^(keep|change)/.test(one))).toEqual([]);
});

describe("a revocation in the stack file", async () => {
  const ca = await testCa();
  const [admin, user] = await Promise.all(
    ["Admin@example.com", "User1@org1.example.com"].map((one) => ca.issue(one)),
  );
  Object.assign(admin.state[0].outputs, { privateKeyPem: admin.key });
  const { name: identity, key, serial } = summarize(user.certificate);
  const revoked = [{ identity, key, serials: [serial], date: "2026-01-01T00:00:00Z" }];
  const settings = { ...raft, fabric: { ...raft.fabric, revoked } };
  const genesis = storedAction("fabric:GenesisHash", {}, { hash: "00" }, "mychannel-genesis");
  const state = [...admin.state, ...user.state, genesis];

  test("is published before the signers, the servers and the machines are checked", async () => {
    const events: string[] = [];
    const results = { "publish-missing-crls": [], "untracked-containers": ["a container"] };
    await expect(update(settings, { state, results }, events)).rejects.toThrow("has left containers");
    expect(events.slice(-2)).toEqual(["publish-missing-crls", "untracked-containers"]);
  });

  test("is compared with the record of the published ones", async () => {
    const check = vi.fn(() => new Error("compared"));
    await expect(update(settings, { state, results: { "check-revision": check } })).rejects.toThrow();
    expect(check.mock.calls).toMatchObject([[{ revocations: { serials: [serial] } }]]);
  });

  test("is named if the update stops before that, with the command that publishes it", async () => {
    const warn = vi.spyOn(log, "warn");
    await expect(update(settings, { state, ...failing("check-lease") })).rejects.toThrow(
      "check-lease failed",
    );
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(/User1@org1.*certs publish --stack test/));
  });
});

test("a recovery would deploy no pending change of a program", async () => {
  const plan = planNetwork(settingsOf(raft), { stack: "test" });
  const gzip = settingsOutput({ plan, written: raft, settings: { tier: "other" }, isInCode: true });
  const mode = { scope: "recovery", host: pidScope(), pid: process.pid };
  const state = [
    storedResource(settingsType, "settings", { gzip }),
    storedJournal("restore", "start", { update: mode }),
  ];
  async function program(): Promise<void> {
    const { Consortium } = await import("../../components/consortium.js");
    await Consortium.create("network", Object(raft));
  }
  await expect(update({}, { state, program })).rejects.toThrow("changes that are not deployed");
});
