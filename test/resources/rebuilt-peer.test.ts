import { expect, test } from "vitest";
import { runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

// Steps re-run when their input changes. A peer that lost its ledger has no channels and no chaincode.
test("a rebuilt peer rejoins its channels, gets its chaincodes and is smoke-tested; other organisations are unchanged", async () => {
  const rebuiltAt = { "bar.org5.example.com": "2026-05-05T00:00:00.000Z" };
  const all = await runProgram("test", referencedStack(), {
    "peers-Org5-healthy": { result: { quorum: "peers-Org5", members: [], rebuiltAt } },
  });
  const reported = all.flatMap(({ name, inputs }) => {
    const { rebuiltAt: observed } = Object(inputs.spec) as { readonly rebuiltAt?: unknown };
    return observed === undefined ? [] : [[name, observed]];
  });
  expect(Object.fromEntries(reported)).toEqual({
    "mychannel-join-Org5": rebuiltAt,
    "mychannel-mycc-install-Org5": rebuiltAt,
    "mychannel-smoke": rebuiltAt,
  });
}, 120_000);
