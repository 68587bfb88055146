import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { referenceStack } from "../../../test/support/topology/stack.js";
import { readCurrentState } from "./current-state.js";
import { openStack } from "./open.js";

test.each([
  { firstExport: "echo {}", outcome: "read" },
  { firstExport: "exit 1", outcome: expect.stringContaining("Run the command again") },
])(
  "a change needs a plan that was computed with the state: $firstExport",
  async ({ firstExport, outcome }) => {
    const folder = mkdtempSync(join(tmpdir(), "current-state-"));
    onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(folder, { recursive: true });
    });
    mkdirSync(join(folder, "bin"));
    vi.stubEnv("PATH", `${join(folder, "bin")}:${process.env.PATH}`);
    const pulumi = (script: string) =>
      writeFileSync(join(folder, "bin/pulumi"), `#!/bin/sh\n${script}`, { mode: 0o755 });
    const stackRef = { stack: "dev", label: "dev", file: join(folder, "Pulumi.dev.yaml"), folder };
    const config = Object.entries(referenceStack()).map(([key, value]) => [`consortium:${key}`, value]);
    writeFileSync(stackRef.file, JSON.stringify({ config: Object.fromEntries(config) }));
    pulumi(firstExport);
    const { plan } = await openStack(stackRef).desired();
    pulumi("echo {}");
    expect(await readCurrentState(stackRef, plan).then(() => "read", String)).toEqual(outcome);
  },
);
