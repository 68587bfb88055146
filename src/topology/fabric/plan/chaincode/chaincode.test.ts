import { describe, expect, test } from "vitest";
import { storedAction, storedStatus } from "../../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../../test/support/topology/rules/stack.js";
import { needsOf } from "../../../plan/needs.js";
import { planNetwork, planStack } from "../../../plan/plan.js";
import { updateRefusals } from "../../../rules/updates.js";
import { hasFabric } from "../types.js";
import { replacedInPlace, uncheckedBuilds } from "./chaincode-port.js";

const reference = (digit: string) => `registry.example.com/mycc@sha256:${digit.repeat(64)}`;

/** Plans the sample chaincode for Org1's peer, with changes and no explicit port. */
function planned(changes: Readonly<Record<string, unknown>> = {}, imageIds: Record<string, string> = {}) {
  const own = Object.entries({ port: undefined, ...changes }).map(([key, value]) => [
    key.includes(".") ? key : `fabric.channels.mychannel.chaincodes.mycc.${key}`,
    value,
  ]);
  const plan = planNetwork(settingsWith(Object.fromEntries(own)), { stack: "test", packages: { imageIds } });
  if (!hasFabric(plan)) throw new Error("the stack has no Fabric network");
  const service = plan.services.find(({ role, server }) => role === "chaincode" && server === "p1");
  const chaincode = plan.networks.fabric.channels[0]?.chaincodes[0];
  if (!service || !chaincode) throw new Error("the plan has no chaincode");
  return { service, chaincode, port: chaincode.port };
}

describe("the build determines the port, the service and the package", () => {
  const before = planned();

  test.each([
    { version: "1.1" },
    { image: "other" },
    { env: { LEVEL: "debug" } },
    { "images.references.mycc": reference("a") },
    { indexes: { byOwner: { fields: ["owner"] } } },
  ])("the change %j creates a new build that runs alongside the old one", (changes) => {
    const after = planned(changes);
    expect(after.service.name).not.toBe(before.service.name);
    expect(after.port).not.toBe(before.port);
    expect(after.chaincode.packageId).not.toBe(before.chaincode.packageId);
  });

  test.each([
    { sequence: 2 },
    { policy: "AND('Org1MSP.peer','Org5MSP.peer')", sequence: 2 },
    { check: undefined },
  ])("the change %j keeps the existing build", (changes) => {
    const after = planned(changes);
    expect(after.service).toEqual(before.service);
    expect(after.chaincode.packageId).toBe(before.chaincode.packageId);
  });

  test("a changed image in an archive of the same name runs alongside the old build", () => {
    const build = (id: string) => planned({ image: "own" }, { own: id });
    const first = build("aaaaaaaaaaaa");
    const second = build("bbbbbbbbbbbb");
    expect(second.service.name).not.toBe(first.service.name);
    expect(second.chaincode.packageId).not.toBe(first.chaincode.packageId);
  });

  test("the port is between 21000 and 29999 and is part of the service name", () => {
    expect(before.port).toBeGreaterThanOrEqual(21_000);
    expect(before.port).toBeLessThan(30_000);
    expect(before.service.name).toBe(`mycc-${before.port}-mychannel-peer0.org1.example.com`);
    expect(before.service.ports.map(({ port }) => port)).toEqual([before.port]);
  });
});

test("only the peers that join a channel have its chaincodes", () => {
  const settings = settingsWith({ "fabric.channels.mychannel.peers": { Org5: ["bar"] } });
  const plan = planNetwork(settings, { stack: "test" });
  const peers = plan.services.filter(({ role }) => role === "chaincode").map(({ belongsTo }) => belongsTo);
  expect(peers.sort()).toEqual(["bar.org5.example.com", "peer0.org1.example.com"]);
  expect([...(plan.networks.fabric?.channels[0]?.peers ?? [])].sort()).toEqual(peers);
});

test.each([
  { sequence: 1, port: 9999, name: "mycc-mychannel-peer0.org1.example.com" },
  { sequence: 2, port: 10_000, name: "mycc-10000-mychannel-peer0.org1.example.com" },
  { sequence: 3, port: 9999, name: "mycc-mychannel-peer0.org1.example.com" },
])(
  "an explicit port alternates with the next port, so sequence $sequence uses port $port",
  ({ sequence, port, name }) => {
    const { service, ...after } = planned({ port: 9999, sequence });
    expect(after.port).toBe(port);
    expect(service.name).toBe(name);
  },
);

test("a chaincode's memory setting sets its limit and counts towards the server's requirements", () => {
  const memory = { "fabric.channels.mychannel.chaincodes.mycc.memory": "1GiB" };
  const plan = planNetwork(settingsWith({ tier: "trial", ...memory }), { stack: "test" });
  const own = plan.services.filter(({ role }) => role === "chaincode");
  expect(own.map(({ limits }) => limits.memoryMiB)).toEqual([1024, 1024, 1024]);
  expect(needsOf(plan, "p1").rows).toContainEqual(
    expect.objectContaining({ name: "overridden chaincode", count: 1, memoryMiB: 1024 }),
  );
});

test("a chaincode gets the server's variables in their usual spellings, and its own env", () => {
  const { service, chaincode, port } = planned({ env: { LEVEL: "debug" } });
  expect(service.env).toEqual({
    CHAINCODE_SERVER_ADDRESS: `0.0.0.0:${port}`,
    CORE_CHAINCODE_ADDRESS: `0.0.0.0:${port}`,
    CHAINCODE_ADDRESS: `0.0.0.0:${port}`,
    CHAINCODE_SERVER_PORT: `${port}`,
    CHAINCODE_ID: chaincode.packageId,
    CORE_CHAINCODE_ID_NAME: chaincode.packageId,
    CORE_CHAINCODE_ID: chaincode.packageId,
    CHAINCODE_CCID: chaincode.packageId,
    CHAINCODE_PKG_ID: chaincode.packageId,
    CHAINCODE_EXEC_MODE: "server",
    CHAINCODE_TLS_DISABLED: "true",
    CORE_PEER_TLS_ENABLED: "false",
    CORE_PEER_LOCALMSPID: "Org1MSP",
    LEVEL: "debug",
  });
});

test.each([
  { name: "CHAINCODE_ADDRESS", isOwn: true },
  { name: "CHAINCODE_TLS_DISABLED", isOwn: true },
  { name: "CHAINCODE_SERVER_ADDRESS", isOwn: false },
  { name: "CORE_CHAINCODE_ID_NAME", isOwn: false },
  { name: "CORE_PEER_LOCALMSPID", isOwn: false },
])("`env` may set $name: $isOwn", ({ name, isOwn }) => {
  const settings = settingsWith({ [`fabric.channels.mychannel.chaincodes.mycc.env.${name}`]: "own" });
  const { plan } = planStack(settings, { stack: "test" });
  expect(plan.services.find(({ role }) => role === "chaincode")?.env[name] === "own").toBe(isOwn);
});

test.each([
  { changes: { image: "other" }, errors: 1 },
  { changes: { env: { LEVEL: "debug" } }, errors: 1 },
  { changes: { image: "other", sequence: 2 }, errors: 0 },
  { changes: { image: "other", port: undefined }, errors: 0 },
  { changes: { memory: "1GiB" }, errors: 0 },
])(
  "with an explicit port, the change $changes produces $errors port reuse error(s)",
  ({ changes, errors }) => {
    const { chaincode } = planned({ port: 9999 });
    const approved = storedAction("fabric:ChaincodeApproval", { ...chaincode, chaincode });
    const next = planned({ port: 9999, ...changes }).chaincode;
    expect(replacedInPlace([next], storedStatus([approved]))).toHaveLength(errors);
  },
);

test.each([
  { changes: { image: "other", check: undefined }, warnings: 1 },
  { changes: { image: "other" }, warnings: 0 },
  { changes: { memory: "1GiB", check: undefined }, warnings: 0 },
  { changes: { check: undefined }, approval: { build: undefined }, warnings: 0 },
])(
  "the change $changes produces $warnings warning(s) about a missing check",
  ({ changes, approval, warnings }) => {
    const { chaincode } = planned();
    const approved = storedAction("fabric:ChaincodeApproval", { ...chaincode, chaincode, ...approval });
    const state = [approved];
    expect(uncheckedBuilds([planned(changes).chaincode], storedStatus(state))).toHaveLength(warnings);
  },
);

test.each([
  { tier: "production", check: undefined, isRefused: true },
  { tier: "production", check: { function: "query" }, isRefused: false },
  { tier: "trial", check: undefined, isRefused: false },
] as const)(
  "a new build in tier $tier with the check $check is refused: $isRefused",
  ({ tier, check, isRefused }) => {
    const { chaincode } = planned();
    const status = storedStatus([storedAction("fabric:ChaincodeApproval", { ...chaincode, chaincode })]);
    const entry = "fabric.channels.mychannel.chaincodes.mycc";
    const settings = settingsWith({ [`${entry}.version`]: "9", [`${entry}.check`]: check });
    const plan = planNetwork(settings, { stack: "prod" });
    const refusals = updateRefusals({ settings: { ...settings, tier }, written: {}, plan, status });
    expect(refusals.some(({ rule }) => rule === "chaincode-check")).toBe(isRefused);
  },
);
