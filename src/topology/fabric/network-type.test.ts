import { describe, expect, test } from "vitest";
import { compareVersions } from "../../protocols/formats/version.js";
import { enginesOf, explainExitLog } from "../networks.js";
import type { Plan } from "../plan/model/plan.js";

describe("engine range", () => {
  test("Fabric sets no upper limit on the Docker Engine version", () => {
    const range = enginesOf({ networks: { fabric: { version: "2.5" } } } as Plan);
    expect(range).toEqual({ minimum: "20.10", reason: "Fabric 2.5, chaincode as a service" });
  });

  test("a stack without Fabric requires only the minimum engine version", () => {
    expect(enginesOf({ networks: {} } as Plan)).toEqual({
      minimum: "20.10",
      reason: "the oldest that networks were run on",
    });
  });

  test.each([
    { a: "20.10.24+dfsg1", b: "20.10", sign: 1 },
    { a: "20.10", b: "20.10.0", sign: 0 },
    { a: "19.03.15", b: "20.10", sign: -1 },
    { a: "9.0", b: "20.10", sign: -1 },
    { a: "29.0.1", b: "29", sign: 1 },
  ])("comparing version $a with $b returns $sign", ({ a, b, sign }) => {
    expect(Math.sign(compareVersions(a, b))).toBe(sign);
  });
});

test.each([
  [
    'Cannot run peer because cannot init crypto, specified path "/etc/hyperledger/peer/msp" does not exist or cannot be accessed: stat /etc/hyperledger/peer/msp: no such file or directory',
    true,
  ],
  [
    "panic: Failed to get local msp config: could not load a valid signer certificate from directory /etc/hyperledger/orderer/msp/signcerts: stat /etc/hyperledger/orderer/msp/signcerts: no such file or directory",
    true,
  ],
  ["stat /etc/hyperledger/peer/msp: permission denied", false],
  ["stat /var/hyperledger/production: no such file or directory", false],
])("after the log line %s, the advice is to recreate the container: %s", (line, isAdvised) => {
  expect(/docker rm --force, and run pulumi up --refresh/.test(explainExitLog(line) ?? "")).toBe(isAdvised);
});
