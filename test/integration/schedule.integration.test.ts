/** The units as the real systemd reads them, and both schedules' commands with the real ssh-agent and Vault. */

import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { checkSigners } from "../../src/actions/networks.js";
import { writeFiles } from "../../src/cli/stack-file/scaffold.js";
import { systemdFiles } from "../../src/cli/stack-file/systemd-units.js";
import type { StackInput } from "../../src/config/schema.js";
import { checkoutPath } from "../../src/runtime/checkout.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { emptyStatus } from "../../src/state/status.js";
import { startVault, type Vault } from "../support/signers.js";
import { generatedNetwork } from "../support/simulated/network.js";
import { fabricPlanOf } from "../support/topology/stack.js";

vi.setConfig({ testTimeout: 180_000 });

const top = realpathSync(mkdtempSync(join(tmpdir(), "consortium-schedule-")));
afterAll(() => rmSync(top, { recursive: true }));

/** Creates a project whose `consortium` is a stub. It prints what it was given, and then runs STUB_COMMAND. */
function createProject(name: string): string {
  const folder = join(top, name);
  writeFiles({
    [join(folder, "node_modules/consortium/bin/consortium.mjs")]: `#!/usr/bin/env node
      import { spawnSync } from "node:child_process";
      console.log(process.argv.slice(2).join(" "));
      process.exitCode = spawnSync(process.env.STUB_COMMAND, { shell: true, stdio: "inherit" }).status;`,
  });
  return folder;
}

/** Returns the settings of a project's units, as `systemd-analyze verify` has parsed them. */
async function verifiedUnits(folder: string) {
  const files = systemdFiles({ folder, name: "ledger" }, "prod");
  writeFiles(files);
  const units = Object.keys(files).filter((file) => !file.endsWith(".gitignore"));
  // As root, it would create a file in this machine's /run/systemd.
  const isolated = ["unshare", "--mount", "sh", "-c", 'mount -t tmpfs none /run && exec "$@"', "sh"];
  const verify = [
    "env",
    ...(process.getuid?.() === 0 ? isolated : []),
    "systemd-analyze",
    "verify",
    "--man=no",
    ...units,
  ] as const;
  // It also loads this machine's units, about which it may warn.
  const { code, stderr } = await tryRun(verify);
  expect([code, stderr.split("\n").filter((line) => line.includes("consortium"))]).toEqual([0, []]);
  const { stdout } = await tryRun(verify, { env: { SYSTEMD_LOG_LEVEL: "debug" } });
  return (setting: string) => new RegExp(`^\\s*${setting}: (.*)$`, "m").exec(stdout)?.[1] ?? "";
}

/** Runs the service's command. The dump quotes it for a shell, and systemd replaces `$$` only when it starts it. */
async function runService(folder: string, env: Readonly<Record<string, string>>) {
  const setting = await verifiedUnits(folder);
  const line = setting("Command Line");
  expect(line.replaceAll("\\$\\$", "")).not.toContain("$");
  const words = (await run(["bash", "-c", `printf '%s\\0' ${line}`])).split("\0").slice(0, -1);
  return tryRun(
    words.map((word) => word.replaceAll("$$", "$")),
    {
      cwd: setting("WorkingDirectory"),
      env: { ...env, PATH: setting("Environment").replace("PATH=", "") },
    },
  );
}

describe("systemd", () => {
  test.each(["plain", "two words", "100%h %", "$HOME ${HOME} $$", `it's "quoted"`, "a ; b", "账本 "])(
    "runs maintain in the directory %j",
    async (name) => {
      const folder = createProject(name);
      vi.stubEnv(
        "PATH",
        [folder, "/a\\n\\", ".", "/p/node_modules/.bin", "/usr/bin", "/bin"].join(delimiter),
      );
      const STUB_COMMAND = 'pwd -P; printf "%s\\n" "$PATH"';
      const result = await runService(folder, { STUB_COMMAND }).finally(() => vi.unstubAllEnvs());
      const path = [...new Set([dirname(process.execPath), folder, "/a\\n\\", "/usr/bin", "/bin"])].join(
        delimiter,
      );
      expect(result).toMatchObject({ code: 0, stdout: `maintain --stack prod --yes\n${folder}\n${path}\n` });
    },
  );

  test("the service has the key in SSH_KEY_FILE, and the exit status of maintain", async () => {
    const folder = createProject("key");
    const SSH_KEY_FILE = join(folder, "a key");
    await run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", SSH_KEY_FILE]);
    const { code, stdout } = await runService(folder, { SSH_KEY_FILE, STUB_COMMAND: "ssh-add -L; exit 3" });
    expect([code, stdout]).toEqual([3, expect.stringContaining(readFileSync(`${SSH_KEY_FILE}.pub`, "utf8"))]);
  });

  test("the secrets are only in root's file, and a missed run is caught up", async () => {
    vi.stubEnv("PULUMI_CONFIG_PASSPHRASE", "the passphrase of init");
    const folder = createProject("settings");
    const setting = await verifiedUnits(folder);
    expect(JSON.stringify(systemdFiles({ folder }, "prod"))).not.toContain("the passphrase of init");
    expect(["EnvironmentFile", "User", "Persistent", "Unit"].map(setting)).toEqual([
      "/etc/consortium/ledger-prod.env",
      userInfo().username,
      "yes",
      "consortium-ledger-prod.service",
    ]);
  });

  test("the timer elapses once a day, also when the clocks change", async () => {
    const text = Object.values(systemdFiles({ folder: top }, "prod")).join();
    const calendar = /^OnCalendar=(.*)$/m.exec(text)?.[1] ?? "";
    const printed = await run(
      ["systemd-analyze", "calendar", "--iterations=3", "--base-time=2027-03-27 00:00:00 UTC", calendar],
      { env: { TZ: "Europe/London" } },
    );
    expect(printed.match(/(?<=\(in UTC\): \w+ ).*/g)).toEqual([
      "2027-03-27 02:07:00 UTC",
      "2027-03-28 02:07:00 UTC",
      "2027-03-29 02:07:00 UTC",
    ]);
  });
});

describe("after every token of Vault has expired", () => {
  let vault: Vault;
  /** What an operator stores: the output of the documented commands, and the address. */
  let login: Record<string, string>;
  let expired: string;
  const signer = checkoutPath("assets/signers/vault.sh");
  const STUB_COMMAND = `'${signer}' transit org1 public ca && openssl rand 32 | '${signer}' transit org1 sign ca >/dev/null`;

  beforeAll(async () => {
    vault = await startVault();
    const guide = readFileSync(checkoutPath("docs/guides/signer.md"), "utf8");
    const [keys, role] = guide.match(/(?<=```\n) +vault (secrets|auth) enable \w+\n[^`]+/g) ?? [];
    // The test's server has the transit engine. For now, whatever can expire lasts 2 s instead of 32 days.
    const script = `${keys}${role}`
      .replace("vault secrets enable transit", "")
      .replace("vault auth enable", "$& -max-lease-ttl=2s -default-lease-ttl=2s");
    const printed = await run(["bash", "-ec", script], { env: vault.adminEnv });
    login = {
      VAULT_ADDR: vault.env.VAULT_ADDR ?? "",
      ...Object.fromEntries(printed.match(/^VAULT_\w+=.+/gm)?.map((line) => line.split("=")) ?? []),
    };
    const create = ["vault", "token", "create", "-policy=org1-signer", "-ttl=2s", "-field=token"];
    expired = await run(create, { env: vault.adminEnv });
    await sleep(3000);
    await vault.write("sys/auth/approle/tune", { max_lease_ttl: "768h" });
  }, 600_000);
  afterAll(() => vault.close());

  test("the service signs with the AppRole, whose secret ID is in no command line", async () => {
    const folder = createProject("vault");
    const calls = join(folder, "calls");
    writeFileSync(
      join(folder, "vault"),
      `#!/bin/sh\necho "$@" >>'${calls}'\nPATH=\${PATH#*'${folder}':} exec vault "$@"\n`,
      { mode: 0o755 },
    );
    const env = { ...login, VAULT_TOKEN: expired, STUB_COMMAND: `PATH='${folder}':$PATH; ${STUB_COMMAND}` };
    expect(await runService(folder, env)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("PUBLIC KEY"),
    });
    expect(readFileSync(calls, "utf8")).toContain("auth/approle/login");
    expect(readFileSync(calls, "utf8")).not.toContain(login.VAULT_SECRET_ID);
  });

  test("the GitHub job signs with the AppRole, and has the exit status of maintain", async () => {
    const folder = createProject("github");
    const { jobs } = parse(
      readFileSync(checkoutPath("assets/templates/github/workflows/maintain.yml"), "utf8"),
    );
    const step = jobs.maintain.steps.find(({ name }: { name?: string }) => name === "maintain");
    // GitHub replaces a variable or a secret that is not set by the empty string.
    const env = Object.entries<string>(step.env).map(([name, value]) => [
      name,
      login[/\.(\w+)/.exec(value)?.[1] ?? ""] ?? "",
    ]);
    const npx = `npx() { node "node_modules/$1/bin/$1.mjs" "\${@:2}"; }`;
    const { code, stdout } = await tryRun(["bash", "-ec", `${npx}\n${step.run}`], {
      cwd: folder,
      env: { ...Object.fromEntries(env), STACK: "prod", STUB_COMMAND: `${STUB_COMMAND} && exit 3` },
    });
    expect(code).toBe(3);
    expect(stdout).toMatch(
      /^::stop-commands::(\w+)\nmaintain --stack prod --yes\n-+BEGIN PUBLIC KEY.*\n::\1::\n$/s,
    );
  });

  test.each([
    { what: "an expired token", env: () => [`VAULT_TOKEN=${expired}`], reason: "invalid token" },
    {
      what: "a withdrawn secret ID",
      env: () => [`VAULT_ROLE_ID=${login.VAULT_ROLE_ID}`, "VAULT_SECRET_ID=other"],
      reason: "invalid role or secret ID",
    },
  ])("$what gives one error for its organisation, and the remedy works", async ({ env, reason }) => {
    await vault.createKeys("other", "ca", "tlsca", "admin");
    const check = (variables: string[]) => {
      const command = (name: string, ...set: string[]) => [
        "env",
        `VAULT_ADDR=${login.VAULT_ADDR}`,
        ...set,
        signer,
        "transit",
        name,
      ];
      const settings = generatedNetwork({ servers: 5, organizations: 2, channels: 1 });
      const { Org0 = {}, Org1 = {} } = settings.fabric.organizations;
      Object.assign(Org0, {
        signer: { command: command("other", `VAULT_TOKEN=${vault.env.VAULT_TOKEN}`), timeout: "2m" },
      });
      Object.assign(Org1, { signer: { command: command("org1", ...variables), timeout: "2m" } });
      return checkSigners(fabricPlanOf(settings as StackInput, "prod"), emptyStatus);
    };
    const { findings, unavailable } = await check(env());
    expect(findings).toMatchObject([
      {
        organization: "Org1",
        path: "fabric.organizations.Org1.signer",
        message: expect.stringMatching(`^the signer has an expired or invalid login .*${reason}`),
        remedy:
          "replace its credentials in the environment. For a login that does not expire, see docs/guides/signer.md#log-in-without-a-person",
      },
    ]);
    expect(findings[0]?.message).not.toContain(expired);
    expect(unavailable.filter((name) => !name.includes("org1"))).toEqual([]);
    expect(await check(Object.entries(login).map((pair) => pair.join("=")))).toEqual({
      findings: [],
      unavailable: [],
    });
  });
});
