import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { quotedText } from "../operations/text/lines.js";
import { sanitizeStream } from "../runtime/sanitize-stream.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { startAgent, startServer, type TestAgent, type TestServer } from "../runtime/ssh/test-server.js";
import { createProgram } from "./program.js";
import { writeStackFile } from "./testing.js";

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

const docker = `#!/bin/sh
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

/** `exec` passes output through byte for byte. `dashboard` runs until interrupted and sends server output to a browser. */
const excluded = ["exec", "dashboard"];

/** The arguments of each other command. */
const calls: Readonly<Record<string, (folder: string) => readonly string[]>> = {
  backup: (folder) => ["create", "--dry-run", "--stack", stack, "--file", join(folder, hostile)],
  block: () => ["0"],
  certs: (folder) => ["list", "--stack", stack, "--file", join(folder, hostile)],
  chaincode: (folder) => ["list", "--stack", stack, "--file", join(folder, hostile)],
  channel: (folder) => ["accept", hostile, "--stack", stack, "--file", join(folder, hostile)],
  check: () => [],
  drift: () => [],
  github: () => ["may-tear-down", "--stack", "dev"],
  events: () => [],
  firewall: () => [],
  forget: () => ["up1"],
  hibernate: () => ["--dry-run", "--accept=unread-ledger"],
  images: () => [],
  init: (folder) => ["--out", join(folder, hostile), "--servers", hostile],
  logs: () => ["kafka1"],
  migrate: () => ["raft", "--dry-run"],
  monitoring: (folder) => ["export", folder, "--stack", stack, "--file", join(folder, hostile)],
  org: (folder) => ["import", hostile, "--stack", stack, "--file", join(folder, hostile)],
  plan: () => [],
  proposal: (folder) => ["show", hostile, "--stack", stack, "--file", join(folder, hostile)],
  ps: () => [],
  purge: () => [],
  render: () => [],
  repair: () => [],
  "recover-quorum": () => ["--dry-run", "--from", "orderer0.example.com"],
  replace: () => ["--dry-run", "kafka1"],
  restart: () => ["--dry-run", "kafka1"],
  restore: () => ["--dry-run", hostile],
  sdk: (folder) => ["Org1", "--out", join(folder, "sdk")],
  shell: () => ["Org1", "--user=Admin", "--", "true"],
  start: () => ["--dry-run", "kafka1"],
  stats: () => [],
  status: () => ["kafka1"],
  stop: () => ["--dry-run", "kafka1"],
  tx: () => ["0".repeat(64)],
  validate: (folder) => [join(folder, hostile)],
  verify: () => [],
  volumes: (folder) => ["list", "--stack", stack, "--file", join(folder, hostile)],
  wake: () => [],
  "wefe-package": (folder) => [join(folder, hostile)],
};

/** Commands that print the malicious Docker output. */
const reading = ["drift", "events", "images", "ps", "stats", "status"];

let folder = "";
let file = "";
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
  file = writeStackFile(folder, {
    up1: server.target,
    down1: other.target,
  });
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
    const program = createProgram(() => {});
    const known =
      program.commands.find((one) => one.name() === command)?.options.map(({ long }) => long) ?? [];
    const stackRef = ["--stack", stack, "--file", file].filter((_, nth, all) =>
      known.includes(all[nth - (nth % 2)] ?? ""),
    );
    await program.parseAsync([
      "node",
      "consortium",
      command,
      ...stackRef,
      ...(calls[command]?.(folder) ?? []),
    ]);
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

const commands = createProgram(() => {}).commands.map((command) => command.name());

test("every command is covered", () =>
  expect(Object.keys(calls).sort()).toEqual(commands.filter((name) => !excluded.includes(name)).sort()));

test.each(commands.filter((name) => !excluded.includes(name)))(
  "%s escapes control sequences in server output",
  async (command) => {
    const printed = await printedBy(command);
    expect(printed).not.toBe("");
    if (reading.includes(command)) expect(printed).toContain("\\u001b]52;c;cm0=");
    expect(printed).not.toMatch(/(?![\n\t])[\p{Cc}\p{Cf}]|^\s*::\w|^forged/mu);
  },
  120_000,
);
