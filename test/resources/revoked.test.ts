import { beforeAll, expect, test, vi } from "vitest";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import { issueCrl } from "../support/protocols/blocks/signed.js";
import { storedRecord, storedStatus } from "../support/state/stored.js";
import { testCa } from "../support/test-ca.js";
import { maskSecrets, type Registration, revealed, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

const ca = await testCa();
const stolen = [await ca.issue("Admin@org1.example.com"), await ca.issue("Eve@org1.example.com")];
const revoked = stolen
  .map(({ certificate }) => summarize(certificate))
  .map(({ name, key, serial }) => ({ identity: name, key, date: "2026-01-01T00:00:00Z", serials: [serial] }));
const former = { mychannel: { genesisHash: "aa", members: {} }, old: { genesisHash: "bb", members: {} } };
let all: Registration[];

// The revocations are in the state only, as after reverting the stack file.
beforeAll(async () => {
  const previous = [
    ...stolen.flatMap(({ state }) => state),
    storedRecord("fabric-ca-database", { certificates: [], revoked }),
    storedRecord("fabric-former-channels", former),
  ];
  vi.doMock("../../src/program/previous-state.js", async (original) => ({
    ...(await original<object>()),
    readPreviousStatus: async () => storedStatus(previous),
  }));
  const stack = referencedStack();
  all = await runProgram(
    "test",
    {
      ...stack,
      data: "keep",
      fabric: { ...stack.fabric, certificates: { duration: "720h", renewBefore: "48h" } },
    },
    {
      "Org1-ca-key": { privateKeyPem: ca.key },
      "Org1-ca-cert": { certPem: ca.certificate },
      "mychannel-genesis-hash": { result: { hash: "cc" } },
      "system-channel-genesis-hash": { result: { hash: "dd" } },
    },
  );
}, 120_000);

const named = (name: string) => all.find((one) => one.name === name);

test("a revoked admin gets a new key, a removed user gets no key, and no protected key is deleted", () => {
  expect(revealed(named("Admin@org1.example.com-request")?.inputs.privateKeyPem)).toBe(
    "KEY of Admin@org1.example.com-key-2",
  );
  expect(all.map(({ name }) => name).filter((name) => /^(Admin|Eve)@org1.*-key/.test(name))).toEqual([
    "Admin@org1.example.com-key",
    "Admin@org1.example.com-key-2",
    "Eve@org1.example.com-key",
  ]);
});

test("the CRL reaches the system channel, the application channel and the organisation's peer", () => {
  const line = issueCrl(ca, revoked).split("\n").at(-4) ?? "no CRL";
  const channels = all.filter(({ name }) => name.endsWith("-config"));
  expect(channels.map(({ inputs }) => JSON.stringify(maskSecrets(inputs)).includes(line))).toEqual([
    true,
    true,
  ]);
  const containers = all.filter(({ inputs }) => JSON.stringify(inputs.uploads)?.includes(line));
  expect(containers.map(({ name }) => name)).toEqual(["test-peer0.org1.example.com"]);
});

test("the CA database keeps revocations and replaced certificates, and is protected", () => {
  const certificates = expect.arrayContaining([
    stolen[0]?.certificate,
    "CERTIFICATE of Admin@org1.example.com-cert",
  ]);
  expect(named("fabric-ca-database")).toMatchObject({
    protect: true,
    inputs: { input: { revoked, certificates } },
  });
});

test("recorded genesis hashes stay in the state and are passed to a re-added channel and the revocation step", () => {
  const specOf = (name: string) => Object(named(name)?.inputs.spec);
  expect(named("fabric-former-channels")).toMatchObject({ protect: true, inputs: { input: former } });
  expect(specOf("mychannel-genesis-hash").recorded).toBe("aa");
  expect(specOf("fabric-revocations").genesisHashes).toEqual({
    mychannel: "cc",
    old: "bb",
    "system-channel": "dd",
  });
});

test("every leaf certificate has the configured validity", () => {
  const leaves = all.filter(({ type }) => type.endsWith(":LocallySignedCert"));
  expect(
    new Set(leaves.map(({ inputs }) => `${inputs.validityPeriodHours} ${inputs.earlyRenewalHours}`)),
  ).toEqual(new Set(["720 48"]));
});
