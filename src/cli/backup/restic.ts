/** Runs restic on the operator's machine and on servers. Secrets reach it in its environment, never as arguments. */
import { scryptSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { z } from "zod";
import { type BackupSettings, backup } from "../../config/backup-schema.js";
import type { ConnectionPool } from "../../runtime/connection-pool.js";
import { noLimit, scaled } from "../../runtime/limits.js";
import { Lines } from "../../runtime/lines.js";
import { lastLines, type ProcessResult, type RunOptions, tryRun } from "../../runtime/process.js";
import { rootShell } from "../../runtime/shell.js";
import { commandLine, quote } from "../../runtime/ssh/index.js";
import type { ResticImageSpec } from "../../steps/backup.js";
import { volumeState } from "../../steps/gates/bootstrap-marker.js";
import { stackRepository } from "../../topology/backup.js";
import type { PlannedService } from "../../topology/model/service.js";
import { storedSteps } from "../../topology/model/state.js";
import { UsageError } from "../cli-command.js";
import { callBackend } from "../operations/pulumi.js";
import type { StackRef } from "../operations/stack-ref.js";
import { resourcesOf, type StateExport } from "../operations/state.js";
import { logProgress } from "../output/output.js";
import { findProject, readSettings } from "../project.js";

/** restic retries an unreachable backend for 15 minutes, so the first request gets a deadline. */
const probeSeconds = scaled(30);

/** The exit statuses of restic (its documentation, "Scripting"), and of `docker run` for its own errors. */
const exitStatus = {
  incomplete: 3,
  noRepository: 10,
  locked: 11,
  wrongPassword: 12,
  notStarted: 125,
} as const;

/** What restic prints when it is terminated. The cause is in the lines before. */
const afterTimeout = /signal \w+ received|context canceled|^Is there a repository/;

/** A restic repository with its credentials. */
export class Repository {
  readonly name: string;
  readonly location: string;
  readonly env: Readonly<Record<string, string>>;
  readonly caFile: string | undefined;

  /** @param settings with decrypted secrets and an absolute `caFile` */
  constructor({ repository, password, env, caFile }: BackupSettings, name: string) {
    this.name = name;
    this.location = `${repository.replace(/\/+$/, "")}/${name}`;
    this.caFile = caFile;
    this.env = {
      // The operator's own variables may be those of the Pulumi backend, or of another repository.
      ...("AWS_ACCESS_KEY_ID" in env ? { AWS_SESSION_TOKEN: "" } : {}),
      ...env,
      RESTIC_REPOSITORY_FILE: "",
      RESTIC_PASSWORD_FILE: "",
      RESTIC_PASSWORD_COMMAND: "",
      RESTIC_REPOSITORY: this.location,
      RESTIC_PASSWORD: name === stackRepository ? password : scryptSync(password, name, 32).toString("hex"),
      RESTIC_PROGRESS_FPS: "0.1",
    };
  }

  #attempt(args: readonly string[], options: RunOptions): Promise<ProcessResult> {
    const trust = this.caFile === undefined ? [] : ["--cacert", this.caFile];
    return tryRun(["restic", ...trust, ...args], { ...options, env: this.env });
  }

  /** Runs restic on this machine, and returns its output. @throws UsageError */
  async run(args: readonly string[], options: RunOptions = {}): Promise<string> {
    const result = await this.#attempt(args, options);
    if (result.code !== 0) throw this.failure(`restic ${args[0]}`, result);
    return result.stdout;
  }

  /** @throws UsageError if the backend is unreachable, or the password is wrong */
  async exists(): Promise<boolean> {
    const result = await this.#attempt(["cat", "config", "--no-lock"], { timeoutSeconds: probeSeconds });
    if (result.code !== 0 && result.code !== exitStatus.noRepository) throw this.failure("opening", result);
    return result.code === 0;
  }

  /** Returns the error for a failed run of restic, with a remedy. */
  failure(what: string, { code, stderr }: ProcessResult): UsageError {
    if (stderr.includes("spawn restic ENOENT"))
      return new UsageError("restic is not on the PATH. Install 0.17 or later: https://restic.net");
    const remedies: Readonly<Record<number, string>> = {
      [exitStatus.wrongPassword]: "set backup.password to the password with which the repository was created",
      [exitStatus.notStarted]: "run npx consortium status",
      [exitStatus.locked]:
        "wait for the other command. The lock of a killed command expires after 30 minutes",
    };
    const remedy =
      remedies[code] ?? "check backup.repository, backup.env, the backend's free space and the route to it";
    const said = stderr
      .split("\n")
      .filter((line) => !afterTimeout.test(line))
      .map((line) => {
        const { message, error } = messageIn(line);
        return String(message ?? Object(error).message ?? line);
      });
    return new UsageError(
      `${this.location}: ${what} failed with exit status ${code}\n${lastLines(said.join("\n"), 5)}\nNext: ${remedy}`,
    );
  }
}

/** A stack's backup settings, and its repositories by name. */
export interface BackupStore {
  readonly settings: BackupSettings;
  repository(name: string): Repository;
}

/** Decrypts the backup settings of a stack. @throws UsageError if there are none, or Pulumi cannot decrypt them */
export async function openStore(place: StackRef): Promise<BackupStore> {
  if (place.component)
    throw new UsageError("backups of a Consortium component are not supported; see docs/guides/backup.md");
  if (readSettings(place.file).raw.backup === undefined)
    throw new UsageError(`${place.file} has no consortium:backup; see docs/guides/backup.md`);
  const args = ["config", "get", "consortium:backup", "--json", "--config-file", place.file];
  const { code, stdout, stderr } = await callBackend(args, place);
  if (code !== 0) throw new UsageError(`cannot decrypt consortium:backup\n${lastLines(stderr, 5)}`);
  const { value, objectValue = JSON.parse(value) } = JSON.parse(stdout);
  const parsed = backup.safeParse(objectValue);
  if (!parsed.success)
    throw new UsageError(
      parsed.error.issues
        .map(({ path, message }) => `${["backup", ...path].join(".")}: ${message}`)
        .join("\n"),
    );
  const { caFile } = parsed.data;
  const directory = findProject(place.folder)?.programFolder ?? place.folder;
  return storeOf({ ...parsed.data, caFile: caFile && resolve(directory, caFile) });
}

/** @param settings with decrypted secrets and an absolute `caFile` */
export function storeOf(settings: BackupSettings): BackupStore {
  const known = new Map<string, Repository>();
  return {
    settings,
    repository(name) {
      const repository = known.get(name) ?? new Repository(settings, name);
      known.set(name, repository);
      return repository;
    },
  };
}

/** Parses a line of `restic --json`. Returns an empty object for any other line. */
function messageIn(line: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(line));
  } catch {
    return {};
  }
}

/** A restic snapshot ID. */
export const snapshotId = z.string().regex(/^[0-9a-f]{64}$/);

const backupSummary = z.object({
  snapshot_id: snapshotId,
  total_bytes_processed: z.int().min(0),
  data_added: z.int().min(0),
});

/** The options of one run of restic on a server. */
interface JobOptions {
  readonly signal?: AbortSignal;
  /** Default: no limit. */
  readonly timeoutSeconds?: number;
}

/** Runs restic in a container on a service's server, so that the data goes directly to the repository. */
export class VolumeJob {
  readonly service: PlannedService;
  readonly repository: Repository;
  readonly #image: ResticImageSpec;
  readonly #connections: Pick<ConnectionPool, "to">;

  /** @throws UsageError if the state has no restic image for the service's server */
  constructor(
    service: PlannedService,
    repository: Repository,
    state: StateExport,
    connections: Pick<ConnectionPool, "to">,
  ) {
    const image = storedSteps<ResticImageSpec>(resourcesOf(state), "restic-image").find(
      ({ spec }) => spec.server.name === service.server,
    );
    if (!image) throw new UsageError(`${service.server} has no restic image yet; run pulumi up`);
    this.service = service;
    this.repository = repository;
    this.#image = image.spec;
    this.#connections = connections;
  }

  /** Checks that the server can open the repository. @throws Error */
  async probe(): Promise<void> {
    const seconds = String(probeSeconds);
    const result = await this.#run("none", ["timeout", seconds, "restic", "cat", "config", "--no-lock"], {
      timeoutSeconds: 2 * probeSeconds,
    });
    if (result.code !== 0) throw this.repository.failure(`opening it from ${this.service.server}`, result);
  }

  /**
   * Saves the service's volumes as the directories `0`, `1` and so on.
   * @param service a running service may delete files while they are read
   * @throws Error
   */
  async save(service: "running" | "stopped", args: readonly string[], options: JobOptions) {
    const paths = this.service.volumes.map((_, index) => String(index));
    const result = await this.#run("ro", ["restic", "backup", "--json", ...args, ...paths], options);
    const summary = backupSummary.safeParse(result.summary).data;
    const isComplete = result.code === 0 || (service === "running" && result.code === exitStatus.incomplete);
    if (!summary || !isComplete) throw this.repository.failure(`saving ${this.service.name}`, result);
    return { id: summary.snapshot_id, bytes: summary.total_bytes_processed, addedBytes: summary.data_added };
  }

  /** Makes the service's volumes equal to a snapshot. A repeated call downloads only what is missing. @throws Error */
  async restore(snapshot: string): Promise<void> {
    const command = ["restic", "restore", snapshot, "--target", ".", "--delete", "--no-lock", "--json"];
    const result = await this.#run("rw", command, {});
    if (result.code !== 0) throw this.repository.failure(`restoring ${this.service.name}`, result);
  }

  /** Returns the commands that end an earlier job. SIGTERM lets restic release its lock. */
  get #removal(): string {
    const name = quote(`${this.service.container}-restic`);
    return `docker stop -t 5 ${name} >/dev/null 2>&1 || true; docker rm -f ${name} >/dev/null 2>&1 || true`;
  }

  async #run(
    access: "none" | "ro" | "rw",
    command: readonly string[],
    { signal, timeoutSeconds = noLimit }: JobOptions,
  ) {
    const { name, container } = this.service;
    const volumes = access === "none" ? [] : this.service.volumes;
    const { server, image } = this.#image;
    const { env, caFile } = this.repository;
    // restic finds the previous snapshot of a service by this path.
    const directory = `/volumes/${name}`;
    const capabilities =
      access === "rw" ? ["CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID"] : ["DAC_READ_SEARCH"];
    const run = [
      ...["docker", "run", "--rm", "--interactive", `--name=${container}-restic`, "--network=host"],
      ...["--log-driver=none", "--security-opt=no-new-privileges", "--cap-drop=ALL", "--user=0"],
      // If the server runs out of memory, the kernel kills restic instead of a node.
      "--oom-score-adj=1000",
      ...capabilities.map((one) => `--cap-add=${one}`),
      ...volumes.map((volume, index) => `--volume=${volume.name}:${directory}/${index}:${access}`),
      ...[`--workdir=${directory}`, "--entrypoint=sh", image, "-s"],
    ];
    const inContainer = [
      ...Object.entries(env).map(([key, value]) => `export ${key}=${quote(value)}`),
      ...(caFile
        ? [
            `printf %s ${quote(readFileSync(caFile, "utf8"))} >/tmp/ca.pem`,
            "export RESTIC_CACERT=/tmp/ca.pem",
          ]
        : []),
      `exec ${commandLine(command)} </dev/null`,
    ];
    const fail = (message: string) => `{ echo ${quote(message)} >&2; exit ${exitStatus.notStarted}; }`;
    const stdin = [
      "set -eu",
      this.#removal,
      `docker image inspect ${quote(image)} >/dev/null || ${fail("the restic image was removed; run pulumi up --refresh")}`,
      ...volumes.flatMap(({ name: volume, directory: path }) =>
        access === "ro"
          ? // Docker would create a missing volume.
            `[ "$(${volumeState(volume)})" = data ] || ${fail(`volume ${volume} has no data`)}`
          : [
              `docker volume inspect ${quote(volume)} >/dev/null || ${fail(`volume ${volume} is missing`)}`,
              `users=$(docker ps --all --quiet --filter ${quote(`volume=${volume}`)})`,
              `[ -z "$users" ] || ${fail(`a container uses volume ${volume}`)}`,
              // The parent must exist, because it is the mount point of a disk.
              ...(path
                ? [`[ -d ${quote(path)} ] || mkdir -m 0700 ${quote(path)} || ${fail("mount the data disk")}`]
                : []),
            ],
      ),
      // printf is built into the shell, so the secrets are in no process list and no container configuration.
      `printf '%s\\n' ${quote(inContainer.join("\n"))} | ${commandLine(run)}`,
      "",
    ].join("\n");

    const lines = new Lines();
    let summary: unknown;
    const onStdout = (chunk: Buffer) => {
      for (const message of lines.push(String(chunk)).map(messageIn)) {
        if (message.message_type === "summary") summary = message;
        else if (Number(message.seconds_elapsed) >= 10)
          logProgress(`${name}: ${Math.floor(Number(message.percent_done ?? 0) * 100)} %`);
      }
    };
    const connection = await this.#connections.to(server);
    const shell = rootShell(server.ssh.user);
    try {
      const result = await connection.exec(shell, {
        stdin,
        onStdout,
        timeoutSeconds,
        ...(signal && { signal }),
      });
      signal?.throwIfAborted();
      return { ...result, summary };
    } catch (error) {
      await connection.exec(shell, { stdin: `${this.#removal}\n` }).catch(() => {});
      throw error;
    }
  }
}
