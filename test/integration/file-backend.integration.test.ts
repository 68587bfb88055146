import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { toolEnvironment } from "../../dev/tools/environment.js";
import { runPulumi } from "../../src/operations/stack/pulumi.js";
import { tryRun } from "../../src/runtime/process.js";

test.each(["file://FOLDER/state", "file://./state?no_tmp_dir=true"])(
  "the state in %s is unchanged and readable after a kill has left its attributes file empty",
  async (url) => {
    const folder = mkdtempSync(join(tmpdir(), "backend-"));
    onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(folder, { recursive: true });
    });
    for (const [name, value] of Object.entries(toolEnvironment())) vi.stubEnv(name, value);
    vi.stubEnv("PULUMI_BACKEND_URL", url.replace("FOLDER", folder));
    vi.stubEnv("PULUMI_CONFIG_PASSPHRASE", "test");
    mkdirSync(join(folder, "state"));
    writeFileSync(join(folder, "Pulumi.yaml"), "name: consortium\nruntime: nodejs\n");
    await runPulumi(["stack", "init", "dev"], { folder });
    const before = await runPulumi(["stack", "export"], { folder });

    truncateSync(join(folder, "state/.pulumi/stacks/consortium/dev.json.attrs"));
    const { stderr } = await tryRun(["pulumi", "stack", "export"], { cwd: folder });
    expect(stderr).toContain("failed to load checkpoint: EOF");
    expect(await runPulumi(["stack", "export"], { folder })).toBe(before);
  },
);
