import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Command } from "commander";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { BrokerServer } from "../runtime/ssh/broker.js";
import { referenceStack } from "../topology/testing/stack.js";
import { createProgram } from "./program.js";
import { FakeServers } from "./testing/ensemble.js";

/* Runs the commands in this process against fake servers. Pulumi, the state and Docker's listings are stubs. */

const { writes } = vi.hoisted(() => ({ writes: [] as string[] }));
vi.mock("../runtime/process.js", async (original) => ({
  ...(await original<object>()),
  async tryRun(words: readonly string[]) {
    if (!["output", "export"].includes(words[2] ?? "")) writes.push(words.join(" "));
    const channels = [{ name: "mychannel", chaincodes: [{ name: "mycc" }] }];
    return { code: 0, stdout: JSON.stringify({ stack: "dev", organizations: [], channels }), stderr: "" };
  },
}));
vi.mock("./operations/current-state.js", () => {
  const servers = [{ name: "lost", ssh: { host: "127.0.0.1", port: 1, user: "root", hostKey: "" } }];
  const inputs = { delete: "run teardown", environment: { CONSORTIUM_STEP: JSON.stringify({ servers }) } };
  const resources = [
    { urn: "::network-id", type: "random:index/randomId:RandomId", outputs: { hex: "3f9a" } },
    { urn: "::teardown", type: "command:local:Command", inputs },
  ];
  return { readCurrentState: async () => ({ deployment: { resources } }) };
});
vi.mock("../runtime/ssh/index.js", async (original) => {
  const ssh = await original<typeof import("../runtime/ssh/index.js")>();
  const unreachable = Object.assign(Object.create(ssh.SshError.prototype), { failure: "unreachable" });
  const dial: typeof ssh.dial = (target, ...rest) =>
    target.port === 1 ? Promise.reject(unreachable) : ssh.dial(target, ...rest);
  return { ...ssh, dial };
});
vi.mock("./operations/labelled.js", () => ({
  listStackContainers: async () => [],
  listStackBridges: async () => [],
  listStackVolumes: async () => [{ server: "k1", name: "dev-kafka1-data", network: "3f9a" }],
  removeLabelled: async (kind: string) => writes.push(`remove ${kind}`),
}));

let folder = "";
let servers: FakeServers;
let broker: BrokerServer;
const stackFile = () => join(folder, "Pulumi.dev.yaml");
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "runner-"));
  const config = Object.entries(referenceStack()).map(([key, value]) => [`consortium:${key}`, value]);
  writeFileSync(stackFile(), JSON.stringify({ config: Object.fromEntries(config) }));
  servers = new FakeServers();
  servers.containers.set("kafka1", { status: "exited" });
  servers.record = JSON.stringify({
    network: "3f9a",
    since: "2026-01-02T00:00:00.000Z",
    by: "anna@desk",
    heights: {},
  });
  broker = await servers.serve();
  vi.stubEnv("CONSORTIUM_SSH_BROKER", broker.path);
  writes.length = 0;
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await broker.close();
  rmSync(folder, { recursive: true });
});

async function run(line: string) {
  const [name = "", ...args] = line.split(" ");
  const target =
    name === "init" ? ["--out", join(folder, "Pulumi.new.yaml")] : ["--stack", "dev", "--file", stackFile()];
  const result = { status: -1, stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((text) => {
      result[stream] += text;
      return true;
    }),
  );
  try {
    await createProgram((status) => {
      result.status = status;
    }).parseAsync([name, ...target, ...args], { from: "user" });
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  return result;
}

/** Returns a snapshot of everything that a command could change, including the audit log. */
function snapshot() {
  const files = readdirSync(folder);
  return structuredClone({
    docker: servers.told,
    record: servers.record,
    writes,
    files,
    stack: readFileSync(stackFile(), "utf8"),
  });
}

function helpOf(command: Command): string {
  let help = "";
  command
    .configureOutput({
      writeOut: (text) => {
        help += text;
      },
    })
    .outputHelp();
  return help;
}

const commands = new Map(
  createProgram(() => {}).commands.flatMap((command) =>
    command.commands.length === 0
      ? [[command.name(), command] as const]
      : command.commands.map((one) => [`${command.name()} ${one.name()}`, one] as const),
  ),
);

/** Read-only commands. `plan` and `firewall --out` write only their generated files. */
const readOnly =
  "wefe-package,certs list,validate,check,plan,firewall,status,ps,logs,stats,images,drift,events,env".split(
    ",",
  );

const chaincode = "mycc-mychannel-bar.org5.example.com";

/** A dry run of each mutating command. Undefined if the command needs ledgers or certificates, which the fakes lack. */
const mutating: Record<string, { args: string; shows: string; prompts?: true } | undefined> = {
  init: { args: "--servers 4", shows: "consortium:fabric" },
  "certs revoke": undefined,
  verify: { args: "--write", shows: "transfer 1 from A to B" },
  sdk: undefined,
  exec: { args: "kafka2 -- true", shows: "run true in kafka2" },
  restart: { args: chaincode, shows: chaincode, prompts: true },
  stop: { args: chaincode, shows: `stop ${chaincode}`, prompts: true },
  start: { args: "kafka1", shows: "to be started: kafka1" },
  hibernate: { args: "--force", shows: "record these heights and stop", prompts: true },
  wake: { args: "", shows: "stack dev: start zookeeper1" },
  migrate: undefined,
  "recover-quorum": undefined,
  repair: { args: "", shows: "release the state lock", prompts: true },
  replace: undefined,
  forget: { args: "lost", shows: "remove these resources from the state", prompts: true },
  purge: { args: "", shows: "remove volume dev-kafka1-data on k1", prompts: true },
};

test.each([...commands.keys()].filter((name) => !readOnly.includes(name)))(
  "%s has --dry-run, --yes and --json, and changes nothing in a dry run or without confirmation",
  async (name) => {
    expect(Object.keys(mutating)).toContain(name);
    expect(commands.get(name)?.options.map(({ long }) => long)).toEqual(
      expect.arrayContaining(["--dry-run", "--yes", "--json"]),
    );
    const example = mutating[name];
    if (!example) return;
    const line = `${name} ${example.args}`.trim();
    const before = snapshot();
    const text = await run(`${name} --dry-run ${example.args}`.trim());
    expect(text.stdout + text.stderr).toContain(example.shows);
    const json = await run(`${name} --dry-run --yes --json ${example.args}`.trim());
    expect([text.status, json.status, JSON.parse(json.stdout)]).toEqual([0, 0, expect.any(Object)]);
    if (example.prompts)
      expect(await run(line)).toMatchObject({ status: 1, stderr: expect.stringContaining("Pass --yes") });
    expect(snapshot()).toEqual(before);
  },
  120_000,
);

test.each([
  { line: `stop ${chaincode} --yes`, status: 0, event: { verb: "stop", result: "done" } },
  {
    line: "purge --yes",
    status: 0,
    event: { verb: "purge", arguments: { removed: ["k1/dev-kafka1-data"] } },
  },
  // These two commands need no confirmation. Both exit with 1, because the fake Docker cannot start the Kafka broker.
  { line: "start kafka1", status: 1, event: { verb: "start", result: "exit status 1" } },
  { line: "wake", status: 1, event: { verb: "wake", result: "exit status 1" } },
])(
  "$line applies its change, prints one JSON document and writes to the audit log",
  async ({ line, status, event }) => {
    servers.elect("LFF");
    servers.refused.add("kafka1");
    const result = await run(`${line} --json`);
    expect([result.status, JSON.parse(result.stdout)]).toMatchObject([status, { stack: "dev" }]);
    expect([...servers.told, ...writes]).not.toEqual([]);
    expect(JSON.parse(readFileSync(join(folder, ".consortium/events.jsonl"), "utf8"))).toMatchObject(event);
  },
  120_000,
);

test("exec does not parse the options that belong to the command it runs", async () => {
  await expect(run("exec kafka2 tool prune --yes")).rejects.toThrow("put -- before the program");
});

test("wake --force retains the hibernation record when it cannot acquire the lease", async () => {
  const { record } = servers;
  const context = await import("./operations/command-context.js");
  vi.spyOn(context, "withQuorumLock").mockRejectedValueOnce(new Error("the lease is held"));
  expect(await run("wake --force")).toMatchObject({ status: 1, stdout: expect.stringContaining("is held") });
  expect(servers.record).toBe(record);
});

describe("the help", () => {
  const specific = [
    "init",
    "wefe-package",
    "certs list",
    "certs revoke",
    "verify",
    "sdk",
    "migrate",
    "recover-quorum",
  ];

  test("for generic commands mentions network types only in its examples", () => {
    for (const [name, command] of commands)
      if (!specific.includes(name))
        expect(helpOf(command).replace(/^ {2}\.\/consortium .*$/gm, ""), name).not.toMatch(
          /fabric|kafka|zookeeper|\braft|couchdb|fisco|wefe/i,
        );
  });

  test("for `events` lists the audited commands", () => {
    const [events] = [...commands.values()].filter((one) => one.name() === "events").map(helpOf);
    expect(events).toContain("\n  certs revoke\n  verify --write\n  sdk\n  exec\n  restart\n");
  });
});
