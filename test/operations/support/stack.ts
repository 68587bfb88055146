import crypto from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect, onTestFinished, vi } from "vitest";
import { stringify } from "yaml";
import * as preflight from "../../../src/actions/preflight/run.js";
import type { StoredQuorumState } from "../../../src/actions/records/bootstrap-marker.js";
import type { RecordStore, SharedEvent } from "../../../src/actions/records/record-store.js";
import * as records from "../../../src/actions/records/servers.js";
import { acceptedIn } from "../../../src/actions/risks.js";
import { createProgram } from "../../../src/cli/program.js";
import type { StackInput } from "../../../src/config/schema.js";
import * as privateData from "../../../src/operations/fabric/private-data-gaps.js";
import * as status from "../../../src/operations/inspect/collect-status.js";
import type { OperationReport } from "../../../src/operations/runner.js";
import { readMode, refuseUnfinishedOperation } from "../../../src/program/journal.js";
import { ConnectionPool } from "../../../src/runtime/connection-pool.js";
import * as processes from "../../../src/runtime/process.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { readStoredJournal, type UpdateMode } from "../../../src/state/journal.js";
import type { StateResource } from "../../../src/state/resources.js";
import type { MissingWrite } from "../../../src/topology/fabric/health/quorums/unreplicated.js";
import type { StatusFinding } from "../../../src/topology/health/status/report.js";
import * as catalogue from "../../../src/topology/plan/images/catalogue.js";
import type { Plan } from "../../../src/topology/plan/model/plan.js";
import { planNetwork } from "../../../src/topology/plan/plan.js";
import * as check from "../../../src/topology/rules/check.js";
import { selecting } from "../../support/cli/cli.js";
import { storedAction, storedStatus } from "../../support/state/stored.js";
import { settingsOf } from "../../support/topology/stack.js";
import { captureOutput, Effects, shortName, useSimulatedTime } from "./effects.js";
import { FakeNodes } from "./nodes.js";
import { stacks } from "./stacks.js";
import { FakeStorage, succeeded } from "./storage.js";

/** Deriving the repositories' passwords would take most of the time. */
function skipKeyDerivation(): void {
  const scrypt = vi.spyOn(crypto, "scryptSync").mockImplementation((_, salt) => Buffer.from(String(salt)));
  syncBuiltinESMExports();
  onTestFinished(() => {
    scrypt.mockRestore();
    syncBuiltinESMExports();
  });
}

const { checkStack } = check;
let lastCheck: { readonly args: unknown; readonly result: check.CheckedStack } | undefined;

/** Every command validates and plans its stack, which is a pure function, and most tests use the same one. */
function reusePlan(): void {
  vi.spyOn(check, "checkStack").mockImplementation((...args) => {
    if (!lastCheck || !isDeepStrictEqual(lastCheck.args, args))
      lastCheck = { args, result: checkStack(...args) };
    return lastCheck.result;
  });
}

const backup = { repository: "rest:https://backup.example.com/dev", password: "sixteen characters" };

/**
 * A deployed stack for one test, which runs the real CLI in this process. Pulumi, restic, the servers and the nodes are
 * fakes that record each change in {@link effects}.
 */
export class FakeStack {
  /** The private data that a peer lacks, by its short name. */
  readonly gaps = new Map<string, MissingWrite[]>();
  readonly effects = new Effects();
  readonly plan: Plan;
  readonly nodes: FakeNodes;
  readonly storage: FakeStorage;
  readonly folder = mkdtempSync(join(tmpdir(), "stack-"));
  readonly file = join(this.folder, "Pulumi.dev.yaml");
  /** The Pulumi state. */
  resources: StateResource[] = [];
  readonly pendingOperations: object[] = [];
  readonly outputs: Record<string, unknown> = {};
  signals: Record<string, number> = {};
  /** The number of updates that are needed until a preview shows no changes. */
  pendingUpdates = 0;
  /** The mode of the latest update. */
  mode: UpdateMode | undefined;
  /** The risks that the latest update has accepted. */
  accepted: readonly string[] = [];
  /** Makes `pulumi cancel` fail with this text. */
  cancelError: string | undefined;
  /** What a preview shows for a volume. */
  volumeStep: "create" | "same" = "create";
  /** The servers' records, by `SERVER NAME`. */
  readonly records = new Map<string, unknown>();
  /** The shared audit log. Undefined if no server can write it. */
  events: SharedEvent[] | undefined = [];
  quorumState: Partial<StoredQuorumState> = {};
  /** How far each server's clock is ahead of the operator's. */
  clocksAheadSeconds: number[] = [];
  secretsProvider: object | undefined;
  /** Whether another operator holds the lease. */
  isLeased = false;
  /** Runs whenever the lease is requested, which is first after the confirmation. */
  onLease: (() => unknown) | undefined;
  /** Whether the state and the servers' records can be read. */
  isOnline = true;
  /** What `status` finds. */
  readonly findings: StatusFinding[] = [];
  /** Restore it to make the image archives missing. */
  readonly images = vi.spyOn(catalogue, "resolveImages").mockReturnValue({ images: [], findings: [] });
  readonly #output = captureOutput();

  constructor(input: StackInput = stacks.raft) {
    useSimulatedTime();
    skipKeyDerivation();
    reusePlan();
    onTestFinished(() => rmSync(this.folder, { recursive: true }));
    const settings = Object.entries({ ...input, backup: { ...backup, password: { secure: "v1:secret" } } });
    const config = Object.fromEntries(settings.map(([key, value]) => [`consortium:${key}`, value]));
    writeFileSync(this.file, stringify({ config }, { aliasDuplicateObjects: false }));
    writeFileSync(join(this.folder, "Pulumi.yaml"), "name: consortium\nruntime: nodejs\n");
    const plan = planNetwork(settingsOf(input), { stack: "dev" });
    this.plan = plan;
    this.nodes = new FakeNodes(plan, this.effects);
    this.storage = new FakeStorage(plan, this.effects);
    this.store("consortium-dev", "pulumi:pulumi:Stack", {});
    this.store("network-id", "random:index/randomId:RandomId", { hex: "3f9a" });
    this.store("container", "docker:index/container:Container", {});
    vi.spyOn(processes, "tryRun").mockImplementation(async ([program, ...args], options) => {
      if (program === "pulumi") return this.#pulumi(args, options);
      if (program !== "restic") return { code: 127, stdout: "", stderr: `no fake for ${program}` };
      return this.storage.restic(args, options?.env?.RESTIC_REPOSITORY ?? "", options?.cwd);
    });
    vi.spyOn(records, "serverRecordStore").mockImplementation((_, servers) =>
      this.#recordStore(servers.map(({ name }) => name)),
    );
    vi.spyOn(ConnectionPool.prototype, "runAsRoot").mockImplementation(async ({ name }, _, script) => {
      this.effects.record(
        `${script.includes("docker volume rm") ? "delete volumes" : "run script"} on ${name}`,
      );
      return "";
    });
    vi.spyOn(privateData, "readGaps").mockImplementation(
      async (_, peer) => this.gaps.get(shortName(peer)) ?? [],
    );
    vi.spyOn(preflight, "runPreflights").mockResolvedValue([]);
    vi.spyOn(status, "collectStatus").mockResolvedValue({ findings: this.findings } as never);
  }

  /** The journal's entries in the state, as `KIND:PHASE`. */
  get journal(): string[] {
    return readStoredJournal(this.resources).entries.map(({ kind, phase }) => `${kind}:${phase}`);
  }

  /** Adds a resource to the state, or replaces it. */
  store(name: string, type: string, outputs: Readonly<Record<string, unknown>>): void {
    const urn = `urn:pulumi:dev::consortium::${type}::${name}`;
    this.resources = [
      ...this.resources.filter((one) => one.urn !== urn),
      { urn, type, inputs: outputs, outputs },
    ];
  }

  /** Stores a step that an update has completed. */
  storeStep(step: string, spec: object, result?: object): void {
    const { type, outputs } = storedAction(step, spec, result);
    this.store(step, type, outputs);
  }

  /** Runs a command with `--yes`, unless it lists. Afterwards, {@link effects} has only the changes of this command. */
  async run(line: string, consent = line.endsWith(" list") ? [] : ["--yes"]) {
    this.effects.clear();
    let status = 2;
    const error = await createProgram((code) => {
      status = code;
    })
      .parseAsync([...line.split(" "), ...selecting(this.file), ...consent], { from: "user" })
      .then(() => "", messageOf);
    const output = `${this.#output()}${error}`;
    const report: OperationReport & Record<string, unknown> = JSON.parse(
      /^\{$.*^\}$/ms.exec(output)?.[0] ?? "{}",
    );
    return { status, output, report };
  }

  async expectSuccess(line: string): Promise<string> {
    const { status, output } = await this.run(line);
    expect(status, output).toBe(0);
    return output;
  }

  async expectFailure(line: string, reason: string): Promise<void> {
    const { status, output } = await this.run(line);
    expect(output).toContain(reason);
    expect(status).not.toBe(0);
  }

  /** Expects that a command fails for this reason, and changes nothing. */
  async expectRefusal(line: string, reason: string): Promise<void> {
    await this.expectFailure(line, reason);
    expect(this.effects.all).toEqual([]);
  }

  async #pulumi(
    args: readonly string[],
    { stdin, env }: processes.RunOptions = {},
  ): Promise<processes.ProcessResult> {
    const [command, subcommand, name = ""] = args;
    const json = (value: unknown) => succeeded(JSON.stringify(value));
    if (command === "up") return this.#up(args, env?.CONSORTIUM_ACCEPT);
    if (["refresh", "cancel", "destroy", "state"].includes(command ?? "")) {
      this.effects.record(`pulumi ${command}`);
      return command === "cancel" && this.cancelError
        ? { code: 255, stdout: "", stderr: this.cancelError }
        : succeeded();
    }
    if (command === "preview" && subcommand === "--json")
      return json({ steps: [{ op: this.volumeStep, newState: { urn: "docker:Volume::ledger" } }] });
    if (command === "preview") return { ...succeeded(), code: this.pendingUpdates > 0 ? 1 : 0 };
    if (command === "whoami") return json({ url: "s3://state" });
    if (command === "config") return json({ objectValue: backup });
    if (subcommand === "output" && name in this.outputs) return json(this.outputs[name]);
    if (subcommand === "export" && this.isOnline)
      return json({
        deployment: {
          resources: this.resources,
          pending_operations: this.pendingOperations,
          secrets_providers: this.secretsProvider,
        },
      });
    if (subcommand !== "import") return { code: 1, stdout: "", stderr: `no fake for ${args.join(" ")}` };
    const { resources } = JSON.parse(String(stdin)).deployment;
    this.effects.record(`import ${readStoredJournal(resources).entries.at(-1)?.phase ?? "state"}`);
    this.resources = resources;
    return succeeded();
  }

  async #up(args: readonly string[], acceptance: string | undefined): Promise<processes.ProcessResult> {
    // Throws like the program if an operation forgets to state its mode.
    const status = storedStatus(this.resources);
    const mode = readMode(status, acceptedIn("dev", acceptance));
    refuseUnfinishedOperation(status, mode);
    this.mode = mode.runner;
    this.accepted = mode.accepted;
    const isForVolumes = this.mode?.scope === "volumes";
    expect(args.includes("--target")).toBe(isForVolumes);
    this.effects.record(isForVolumes ? "create volumes" : args.includes("--refresh") ? "up --refresh" : "up");
    if (!isForVolumes) this.pendingUpdates--;
    return succeeded();
  }

  #recordStore(servers: readonly string[]): RecordStore {
    const holder = {
      id: "other",
      command: "service restart",
      user: "ann",
      host: "laptop",
      time: "2026-01-01T00:00:00Z",
    };
    const store: Partial<RecordStore> = {
      acquireLease: async () => {
        this.onLease?.();
        return servers.map((server) => ({
          server,
          left: [],
          ...(this.isLeased && { held: { seconds: 9, holder } }),
        }));
      },
      releaseLease: async () => {},
      appendEvents: async (events) => {
        if (!this.events) throw new Error("disk full");
        this.events.push(...(events as SharedEvent[]));
      },
      readEvents: async () => ({
        lines: servers.flatMap(
          (server) => this.events?.map((one) => ({ server, line: JSON.stringify(one) })) ?? [],
        ),
        errors: [],
      }),
      signal: async () => {},
      signalReplicas: () => [
        { read: async () => this.signals, write: async (values) => Object.assign(this.signals, values) },
      ],
      sampleClocks: () =>
        this.clocksAheadSeconds.map(
          async (aheadSeconds, at) => [`s${at}`, { aheadSeconds, uncertainSeconds: 0 }] as const,
        ),
      readQuorumState: async () => ({
        kept: new Map(servers.map((server) => [server, { volumes: {}, accepted: [], ...this.quorumState }])),
        unreachable: new Map(),
      }),
      replicas: ({ name }) =>
        servers.map((server) => ({
          name: server,
          read: async () => {
            if (!this.isOnline) throw new Error("no route to host");
            return { network: "3f9a", record: this.records.get(`${server} ${name}`) as never };
          },
          write: async (value) => {
            if (name !== "journal" && name !== "revocations")
              this.effects.record(`${value ? "write" : "delete"} record ${name} on ${server}`);
            this.records.set(`${server} ${name}`, value);
          },
        })),
    };
    return store as RecordStore;
  }
}

/** Returns a stack that has one backup. */
export async function stackWithBackup(input?: StackInput): Promise<FakeStack> {
  const stack = new FakeStack(input);
  await stack.expectSuccess("backup create");
  return stack;
}

/** A row of a table of failures: the situation, the words in the output, and the code that causes the situation. */
export type Situation = readonly [situation: string, reason: string, arrange: (stack: FakeStack) => unknown];
