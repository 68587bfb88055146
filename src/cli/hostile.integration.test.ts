import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { leafCommands, writeStackFile } from "../../test/support/cli/cli.js";
import {
  startAgent,
  startServer,
  type TestAgent,
  type TestServer,
} from "../../test/support/runtime/ssh-server.js";
import { quotedText } from "../operations/text/lines.js";
import { sanitizeStream } from "../runtime/sanitize-stream.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { createProgram } from "./program.js";

/*
 * Runs every command against a server whose Docker output contains terminal escape sequences (title, clipboard), a
 * text direction override, a CI runner command and a forged table row.
 */

const hostile = "x\u001b]52;c;cm0=\u0007\u009b2J\u202e\r\n::add-mask::x\nforged  running";
const quoted = JSON.stringify(hostile);
const inspectedContainer = {
  Name: `/dev-${hostile}`,
  State: {
    Status: hostile,
    Running: false,
    OOMKilled: false,
    ExitCode: 1,
    Error: hostile,
    StartedAt: hostile,
  },
  RestartCount: 0,
  Image: hostile,
  Config: { Labels: { "consortium.role": hostile, "consortium.service": hostile } },
};

/** `drift` contacts only the servers in a state that has a network. For other commands, Pulumi is hostile too. */
const networkId = { urn: "::network-id", type: "random:index/randomId:RandomId", outputs: { hex: "3f9a" } };
const volume = {
  urn: "::data",
  type: "docker:index/volume:Volume",
  provider: "urn:pulumi:hostile::consortium::pulumi:providers:docker::up1-docker::id",
  inputs: { name: "data" },
};
const state = JSON.stringify({ deployment: { resources: [networkId, volume] } });

const docker = `#!/bin/sh
[ "$1 $2 $TESTED_COMMAND" != "stack export drift" ] || { echo '${state}'; exit; }
case "$1 $2" in
  "version --format") echo 24.0.7 ;;
  "ps -a") echo f1 ;;
  "container inspect") cat <<'END'
container ${JSON.stringify(inspectedContainer)}
END
  ;;
  *) printf '%b' ${"'"}${quoted.slice(1, -1).replaceAll("\\u001b", "\\033").replaceAll("\\u0007", "\\007")}${"'"} >&2; exit 1 ;;
esac
`;

/** A name that no real network uses, because these commands query the Docker daemon of the test machine. */
const stack = "hostile";

/**
 * `service exec` passes output through byte for byte. `dashboard` runs until interrupted and sends server output to a
 * browser. Completion contacts no server.
 */
const excluded = ["service exec", "dashboard", "completion", "complete"];

/** These contact a registry or GitHub, and no server. */
const external = /^images (pin|export)|^github (preview|drift)/;

/** The arguments of the commands that need any, apart from the stack and `--dry-run`. */
const calls: Readonly<Record<string, (folder: string) => readonly string[]>> = {
  "chaincode invoke": () => ["mycc", hostile],
  "chaincode query": () => ["mycc", hostile],
  "images wefe-package": (folder) => [join(folder, hostile)],
  init: () => ["--force", "--servers", hostile],
  "ledger block": () => ["0"],
  "ledger tx": () => ["0".repeat(64)],
  logs: () => ["kafka1"],
  "monitoring export": (folder) => [folder],
  "network hibernate": () => ["--accept=unread-ledger"],
  "network migrate": () => ["raft"],
  // The test's servers are this machine, so this must never be --reboot.
  patch: () => ["--run=true"],
  "recover node": () => ["kafka1"],
  "recover quorum": () => ["--from", "orderer0.example.com"],
  "recover server": () => ["up1"],
  sdk: (folder) => ["Org1", "--out", join(folder, "sdk")],
  "service restart": () => ["kafka1"],
  "service start": () => ["kafka1"],
  "service stop": () => ["kafka1"],
  shell: () => ["Org1", "--user=Admin", "--", "true"],
  status: () => ["kafka1"],
  validate: (folder) => ["--cwd", join(folder, hostile)],
};

/** Commands that print the malicious Docker output. */
const reading = ["drift", "audit", "images list", "service list", "service stats", "status"];

let folder = "";
let agent: TestAgent;
let server: TestServer;
let other: TestServer;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "hostile-"));
  mkdirSync(join(folder, "bin"));
  for (const name of ["docker", "pulumi"]) writeFileSync(join(folder, "bin", name), docker, { mode: 0o755 });
  agent = await startAgent();
  vi.stubEnv("PATH", `${join(folder, "bin")}:${process.env.PATH}`);
  vi.stubEnv("SSH_AUTH_SOCK", agent.socket);
  server = await startServer({ authorized: agent.publicKey });
  other = await startServer({ authorized: agent.publicKey });
  const file = writeStackFile(folder, {
    up1: server.target,
    down1: other.target,
  });
  renameSync(file, join(folder, `Pulumi.${stack}.yaml`));
  const event = { time: hostile, user: hostile, host: hostile, stack, command: hostile, arguments: {} };
  mkdirSync(join(folder, ".consortium"));
  writeFileSync(
    join(folder, ".consortium/events.jsonl"),
    `${JSON.stringify({ ...event, result: hostile, seconds: 1 })}\n`,
  );
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await server.close();
  await other.close();
  await agent.close();
  rmSync(folder, { recursive: true });
});

/** Runs a command as the CLI does and returns its output. */
async function printedBy(command: string): Promise<string> {
  vi.stubEnv("TESTED_COMMAND", command);
  let printed = "";
  const streams = [process.stdout, process.stderr].map((stream) => {
    const spy = vi.spyOn(stream, "write").mockImplementation((chunk) => {
      printed += chunk;
      return true;
    });
    const { write } = stream;
    sanitizeStream(stream);
    return { stream, spy, write };
  });
  try {
    const known = commands.get(command)?.options.map(({ long }) => long) ?? [];
    const options = [["--stack", stack], ["--cwd", folder], ["--dry-run"]].filter(([flag]) =>
      known.includes(flag),
    );
    const required = commands.get(command)?.registeredArguments.filter((one) => one.required) ?? [];
    const args = calls[command]?.(folder) ?? required.map(() => hostile);
    await createProgram(() => {}).parseAsync([...command.split(" "), ...options.flat(), ...args], {
      from: "user",
    });
  } catch (error) {
    process.stderr.write(`consortium: ${quotedText(messageOf(error))}\n`);
  } finally {
    for (const { stream, spy, write } of streams) {
      stream.write = write;
      spy.mockRestore();
    }
  }
  return printed;
}

const commands = leafCommands(createProgram(() => {}));

test.each([...commands.keys()].filter((name) => !excluded.includes(name) && !external.test(name)))(
  "%s escapes control sequences in server output",
  async (command) => {
    const printed = await printedBy(command);
    expect(printed).not.toBe("");
    if (reading.includes(command)) expect(printed).toContain("\\u001b]52;c;cm0=");
    expect(printed).not.toMatch(/(?![\n\t])[\p{Cc}\p{Cf}]|^\s*::\w|^forged/mu);
  },
  120_000,
);
