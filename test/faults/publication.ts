import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { userOf } from "./random/invariants.js";
import { submittingWith } from "./stolen-key.js";
import type { TestEnvironment } from "./test-environment.js";

/**
 * Revokes a user of Org5 and runs `certs publish`, while a client submits transactions with that key.
 * @returns the measurements
 * @throws AssertionError unless the key has committed before, and gets no endorsement afterwards
 */
export async function publishAgainstClient(testEnv: TestEnvironment, user: string): Promise<string> {
  const key = userOf(await testEnv.operations(), "Org5", user);
  let seconds = 0;
  let after = { tried: 0, endorsed: 0 };
  const { committed } = await submittingWith(key, testEnv, async () => {
    await sleep(8000);
    await testEnv.stack.consortium("certs", "revoke", `${user}@org5.example.com`, "--yes");
    const begun = performance.now();
    await testEnv.stack.consortium("certs", "publish", "--yes");
    seconds = (performance.now() - begun) / 1000;
    // The command ends when the orderers have the block. The peers then receive it.
    await sleep(1000);
    after = await submittingWith(key, testEnv, () => sleep(5000));
  });
  const text = `certs publish took ${seconds.toFixed(1)} s. The key had committed ${committed} transactions; from 1 s later, ${after.endorsed} of its ${after.tried} were endorsed`;
  assert.ok(committed > 0 && after.tried > 0 && after.endorsed === 0, text);
  return text;
}
