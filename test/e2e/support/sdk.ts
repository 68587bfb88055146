import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { cachePath } from "../../../src/runtime/checkout.js";
import { tryRun } from "../../../src/runtime/process.js";
import type { LabStack } from "./stack.js";

/**
 * Writes an SDK bundle and runs the sample program from its README with an empty environment. The program resolves
 * packages from the checkout.
 * @returns the address that the program connected to
 */
export async function callWithBundle(stack: LabStack): Promise<string> {
  const folder = cachePath("stacks", stack.name, "sdk");
  await rm(folder, { recursive: true, force: true });
  // The stack's user may not be able to write to the checkout.
  const exported = join(stack.temporary, "sdk");
  await stack.consortium("sdk", "Org1", "--user", "User1", "--out", exported);
  await cp(exported, folder, { recursive: true });
  await rm(exported, { recursive: true });
  const [, program = ""] = /```js\n(.*?)```/s.exec(await readFile(join(folder, "README.md"), "utf8")) ?? [];
  await writeFile(join(folder, "call.mjs"), program);
  const call = () =>
    tryRun(["env", "-i", process.execPath, "call.mjs", "mychannel", "mycc", "invoke", "A", "B", "1"], {
      cwd: folder,
      timeoutSeconds: 60,
    });
  await expect
    .poll(call, { timeout: 90_000 })
    .toMatchObject({ code: 0, stdout: expect.stringContaining("committed") });
  return JSON.parse(await readFile(join(folder, "connection.json"), "utf8")).peers["peer0.org1.example.com"]
    .url;
}
