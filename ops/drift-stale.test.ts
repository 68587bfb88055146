import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { serveBroker } from "../hosts/ssh/broker.js";
import type { ExecOptions } from "../hosts/ssh/index.js";
import type { SshPool } from "../hosts/ssh/pool.js";
import { manualStack } from "../topology/testing/stack.js";
import { callVerb } from "./testing.js";

test("drift reports a stale state instead of remedies", async () => {
  const folder = mkdtempSync(join(tmpdir(), "drift-stale-"));
  const file = join(folder, "Pulumi.dev.yaml");
  const config = Object.entries(manualStack()).map(([key, value]) => [`consortium:${key}`, value]);
  writeFileSync(file, JSON.stringify({ config: Object.fromEntries(config) }));
  const resources = [
    { urn: "::fabric-id", type: "random:index/randomId:RandomId", outputs: { hex: "3f9a" } },
  ];
  const state = JSON.stringify({ deployment: { resources } });
  writeFileSync(join(folder, "pulumi"), `#!/bin/sh\necho '${state}'`, { mode: 0o755 });
  const stdout = 'network 3f9a\nrecord {"serial":2,"timeMs":0}\n';
  const exec = async (_command: string, options: ExecOptions) => {
    options.onStdout?.(Buffer.from(stdout));
    return { code: 0, stdout, stderr: "" };
  };
  const broker = await serveBroker({ connection: async () => ({ exec }) } as unknown as SshPool);
  onTestFinished(async () => {
    await broker.close();
    rmSync(folder, { recursive: true });
  });

  const { ended, printed } = callVerb(["drift", "--file", file], {
    CONSORTIUM_SSH_BROKER: broker.path,
    PATH: `${folder}:${process.env.PATH}`,
  });
  expect([await ended, printed]).toEqual([2, { stdout: "", stderr: expect.stringContaining("is stale") }]);
}, 120_000);
