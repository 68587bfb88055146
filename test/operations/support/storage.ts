import { readFileSync } from "node:fs";
import { join } from "node:path";
import { vi } from "vitest";
import { fabricCommandHooks } from "../../../src/operations/fabric/command-hooks.js";
import * as servers from "../../../src/operations/servers/backup.js";
import type { Job, JobPass, ProbedLocation } from "../../../src/operations/target-operations.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";
import type { ProcessResult } from "../../../src/runtime/process.js";
import type { ServiceHandle } from "../../../src/runtime/runtime.js";
import * as volumes from "../../../src/runtime/volume.js";
import type { Plan } from "../../../src/topology/plan/model/plan.js";
import { type Effects, shortName } from "./effects.js";

/** Returns the result of a successful process. */
export const succeeded = (stdout = ""): ProcessResult => ({ code: 0, stdout, stderr: "" });

interface Snapshot {
  readonly id: string;
  readonly repository: string;
  readonly tags: readonly string[];
  /** The service and the pass, e.g. `stopped peer0`, or `manifest`. */
  readonly source: string;
  readonly files?: Readonly<Record<string, string>>;
}

/** Replaces the volumes, restic and its repositories. */
export class FakeStorage {
  snapshots: Snapshot[] = [];
  /** The depth at which `restic check` finds damage. */
  damage: "structure" | "data" | undefined;
  /** Whether the servers can open the repositories. */
  isReachable = true;
  failsDownloads = false;
  /** Whether the operator's machine cannot read a snapshot's data either. */
  hasUnreadableSnapshots = false;
  /** The servers that have lost the restic image, and whether its source is available. */
  readonly pruned = { servers: new Set<string>(), isDeliverable: true };
  freeKiB = 2_000_000;
  /** The content of each service's volumes: `live`, or the source of a restored snapshot. Empty ones have no entry. */
  readonly contents = new Map<string, string>();
  /** The data that a restore has set aside. */
  readonly previous = new Map<string, string>();
  /** The services whose snapshots have no blocks. */
  readonly junk = new Set<string>();
  /** The services whose snapshots have a damaged old block. */
  readonly brokenChains = new Set<string>();
  /** How many more snapshots of a peer have a damaged private data store. */
  readonly damagedStores = new Map<string, number>();
  /** The transactions whose private data the restored nodes lack. */
  readonly lostWrites = vi.spyOn(fabricCommandHooks.backup, "lostWrites").mockResolvedValue([]);
  /** The command of each copy that a rehearsal has started. */
  readonly copyCommands: (readonly string[])[] = [];
  copyExitCode = 0;
  resticVersion = "0.18.0";
  readonly staged = new Map<string, string>();
  /** Servers that ran the network, and that the stack file no longer has. */
  readonly formerServers: ProbedLocation[] = [];
  /** The machine of each server that was exchanged. */
  readonly machines = new Map<string, string>();
  readonly #effects: Effects;

  constructor(plan: Plan, effects: Effects) {
    this.#effects = effects;
    for (const { name } of plan.services) this.contents.set(shortName(name), "live");
    const hasData = (server: string) =>
      plan.services.some((one) => one.server === server && this.contents.has(shortName(one.name)));
    vi.spyOn(servers, "serverBackup").mockReturnValue({
      deliverImage: async (server) => {
        if (this.pruned.servers.has(server) && !this.pruned.isDeliverable)
          throw new Error("the restic image cannot be delivered");
        if (this.pruned.servers.delete(server)) effects.record(`deliver restic to ${server}`);
      },
      openJob: async ({ name, container, server }, pass) => {
        if (this.pruned.servers.has(server)) throw new Error("the restic image has just been removed");
        return this.#job(container === "copy" ? `copy of ${shortName(name)}` : shortName(name), pass);
      },
      withSandbox: ({ services }, _site, work) =>
        work({
          // Like a database, they have no port of a quorum's member.
          copies: services.map((one) => ({ ...one, container: "copy", ports: [] })),
          start: async ({ name, command }) => {
            this.copyCommands.push(command);
            effects.record(`start copy of ${shortName(name)}`);
          },
          to: async () =>
            ({ state: async () => ({ status: "exited", exitCode: this.copyExitCode }) }) as ServiceHandle,
        }).finally(() => {
          for (const { name } of services) this.contents.delete(`copy of ${shortName(name)}`);
        }),
      removeJob: async ({ name }) => effects.record(`end job ${shortName(name)}`),
      probe: async () => [
        ...this.formerServers,
        ...plan.servers.map(({ name }): ProbedLocation => {
          return {
            name,
            host: name,
            machine: this.machines.get(name) ?? name,
            planned: true,
            found: hasData(name) ? "data" : "nothing",
          };
        }),
      ],
      withSelfRestart: (_services, context, work) => work(context),
      previousData: {
        exists: async () => this.previous.size > 0,
        setAside: async () => this.#move("set aside", this.contents, this.previous),
        moveBack: async () => this.#move("move back", this.previous, this.contents),
        remove: async () => this.#move("delete previous", this.previous, new Map()),
      },
      discard: async () => {
        effects.record("discard");
        this.contents.clear();
      },
      forgetAll: ({ deployment }) => ({
        deployment: { resources: deployment?.resources?.filter(({ type }) => !/^docker:/.test(type)) ?? [] },
      }),
    });
    vi.spyOn(fabricCommandHooks.backup, "rehearsal").mockImplementation(
      async (_, { plan }) =>
        plan.networks.fabric && {
          covers: ({ role }) => ["orderer", "peer"].includes(role),
          commandOf: () => ["alone"],
          check: ({ copy, start }) =>
            start().then(() => (this.junk.has(shortName(copy.name)) ? ["has no blocks"] : [])),
          conclude: async () => ({ problems: [], unchecked: [] }),
        },
    );
    vi.spyOn(volumes, "volumeExists").mockResolvedValue(true);
    vi.spyOn(fabricCommandHooks.backup, "savedBlockHash").mockImplementation(
      async ({ paths: [service = ""] }, ledger, number) =>
        this.junk.has(service) ? undefined : `hash-${ledger}-${number}`,
    );
    vi.spyOn(fabricCommandHooks.backup, "verifySavedChains").mockImplementation(
      async ({ paths: [service = ""] }) =>
        this.brokenChains.has(service) ? ["channel trade: block 2 is missing or damaged"] : [],
    );
    vi.spyOn(fabricCommandHooks.backup, "damagedData").mockImplementation(
      async ({ paths: [service = ""] }) => {
        const left = this.damagedStores.get(service) ?? 0;
        this.damagedStores.set(service, left - 1);
        return left > 0 ? "pvtdataStore/000002.log: wrong checksum at byte 0" : undefined;
      },
    );
    vi.spyOn(volumes, "withVolumes").mockImplementation((_connections, _access, work) =>
      work(
        async ({ name }) =>
          async (script) =>
            Buffer.from(this.#shell(shortName(name), script)),
      ),
    );
  }

  #move(effect: string, from: Map<string, string>, to: Map<string, string>): void {
    this.#effects.record(effect);
    for (const [name, content] of from) to.set(name, content);
    from.clear();
  }

  /** Runs restic on the operator's machine. */
  restic([command, ...args]: readonly string[], repository: string, cwd = ""): ProcessResult {
    const own = this.snapshots.filter((one) => one.repository === repository);
    if (command === "version") return succeeded(`restic ${this.resticVersion} compiled with go1.24`);
    if (command === "snapshots") return succeeded(JSON.stringify(own));
    if (command === "ls")
      return succeeded(
        JSON.stringify({ type: "file", path: own.find(({ id }) => id === args[2])?.source.split(" ")[1] }),
      );
    if (command === "prune") this.#effects.record("prune");
    if (command === "dump" && args[2] === "/" && this.hasUnreadableSnapshots)
      return { code: 1, stdout: "", stderr: "a blob cannot be read" };
    if (command === "dump") return succeeded(own.find(({ id }) => id === args[1])?.files?.[args[2] ?? ""]);
    const isDamaged = this.damage === "structure" || (this.damage === "data" && args.includes("--read-data"));
    if (command === "check" && isDamaged) return { code: 1, stdout: "", stderr: "a pack is damaged" };
    if (args.includes("--stdin")) this.#save({ repository, source: "rehearsal" }, args.join(" "));
    else if (command === "backup") {
      const read = (path: string) => [path, readFileSync(join(cwd, path), "utf8")];
      const files = Object.fromEntries(["/manifest.json", "/state.json", "/audit.jsonl"].map(read));
      this.#save({ repository, source: "manifest", files }, args.join(" "));
    }
    return succeeded();
  }

  #save(snapshot: Omit<Snapshot, "id" | "tags">, command: string): string {
    this.#effects.record(`save ${snapshot.source}`);
    const id = sha256(`${snapshot.source} ${this.snapshots.length}`);
    this.snapshots.push({
      ...snapshot,
      id,
      tags: command.match(/(network|backup|rehearsal):\w+|partial|(partly-)?passed|failed/g) ?? [],
    });
    return id;
  }

  #job(name: string, pass: JobPass): Job {
    const run: Job["run"] = async (script, { onStdout, onStderr, signal }) => {
      const failed = (message: string) => {
        onStderr?.(Buffer.from(message));
        return { code: 1, stdout: "", stderr: "" };
      };
      const [, command, argument] = /\brestic (\w+) (\S+)/.exec(script) ?? [];
      if (command === undefined) return succeeded(this.#shell(name, script));
      if (!this.isReachable) return failed("no route to the repository");
      if (command === "backup") {
        const repository = /RESTIC_REPOSITORY='?([^'\n]+)/.exec(script)?.[1] ?? "";
        const id = this.#save({ repository, source: `${pass} ${name}` }, script);
        const summary = {
          message_type: "summary",
          snapshot_id: id,
          total_bytes_processed: 4096,
          data_added: 1,
        };
        onStdout?.(Buffer.from(`${JSON.stringify(summary)}\n`));
      } else if (command === "restore") {
        if (this.failsDownloads) return failed("the download has failed");
        this.#effects.record(`download ${name}`);
        this.staged.set(name, this.snapshots.find(({ id }) => id === argument)?.source ?? "");
      }
      signal?.throwIfAborted();
      return succeeded();
    };
    return { isRoot: true, run, close: async () => {} };
  }

  #shell(name: string, script: string): string {
    const staged = this.staged.get(name);
    if (script.includes("df -Pk")) return `${this.contents.has(name) ? 4 : 0}\n/dev/sda 0 0 ${this.freeKiB}`;
    if (script.includes("entries=$(ls -A)")) return this.contents.get(name) ?? "";
    if (staged === undefined) return "";
    if (script.includes("echo staged")) return "staged";
    if (script.includes("mv ")) {
      this.#effects.record(`move ${name}`);
      this.contents.set(name, staged);
    }
    if (script.includes("rm -rf")) this.staged.delete(name);
    return "";
  }
}
