import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { specialSecretSig, specialSigKey } from "@pulumi/pulumi/runtime/rpc.js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { toolEnvironment } from "../../dev/tools/environment.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { writeStackFile } from "../support/cli/cli.js";
import { referenceStack } from "../support/topology/stack.js";

const cwd = mkdtempSync(join(tmpdir(), "passphrase-"));
const env = {
  ...process.env,
  ...toolEnvironment(),
  PULUMI_BACKEND_URL: `file://${cwd}`,
  PULUMI_CONFIG_PASSPHRASE: undefined,
  PULUMI_CONFIG_PASSPHRASE_FILE: undefined,
  SHELL: "/bin/sh",
  CLI: checkoutPath("consortium"),
};

beforeAll(() => {
  const [up1, down1] = Object.values(referenceStack().servers ?? {}).map(({ hostKey }, nth) => ({
    hostKey,
    port: nth + 1,
  }));
  if (up1 && down1) writeStackFile(cwd, { up1, down1 });
  writeFileSync(join(cwd, "Pulumi.yaml"), "name: consortium\nruntime: nodejs\n");
  const pulumi = (args: string[], input = "") =>
    execFileSync("pulumi", ["stack", ...args], {
      cwd,
      env: { ...env, PULUMI_CONFIG_PASSPHRASE: "canary-right" },
      input,
      stdio: "pipe",
    });
  pulumi(["init", "dev"]);
  const state = JSON.parse(String(pulumi(["export"])));
  const type = "pulumi:pulumi:Stack";
  const outputs = { key: { [specialSigKey]: specialSecretSig, plaintext: "1" } };
  state.deployment.resources = [
    { urn: `urn:pulumi:dev::consortium::${type}::consortium-dev`, type, outputs },
  ];
  pulumi(["import"], JSON.stringify(state));
});
afterAll(() => rmSync(cwd, { recursive: true }));

/** Pulumi finds the output missing only after it has decrypted the state. */
const decrypted = "run pulumi up first";

test.each([
  { typed: ["canary-wrong\r", "canary-right\r"], input: "", ends: decrypted },
  { typed: ["canary-a\r", "canary-a\r", "canary-a\r"], input: "", ends: "incorrect passphrase" },
  { typed: ["\u0004"], input: "", ends: "passphrase must be set" },
  { typed: [], input: "</dev/null", ends: "passphrase must be set" },
])(
  "after $typed.length prompts for the passphrase, a command prints $ends",
  async ({ typed, input, ends }) => {
    const line = `"$CLI" chaincode list --stack dev ${input}`;
    const terminal = spawn("script", ["-qec", line, "/dev/null"], { cwd, env });
    let printed = "";
    let prompts = 0;
    terminal.stdout.on("data", (chunk) => {
      printed += chunk;
      if (/(PASSPHRASE\)|Try again): $/.test(printed)) terminal.stdin.write(typed[prompts++] ?? "\u0003");
    });
    await once(terminal, "close");
    expect(printed).toContain(ends);
    expect(printed).not.toContain("canary");
    expect([prompts, printed.includes(decrypted)]).toEqual([typed.length, ends === decrypted]);
  },
);
