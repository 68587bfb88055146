/** Runs restic on the operator's machine and beside volumes. Secrets reach it in its environment, never as arguments. */

import { scryptSync } from "node:crypto";
import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, posix, resolve } from "node:path";
import { z } from "zod";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { type BackupSettings, backup } from "../../config/backup-schema.js";
import { readText } from "../../files/read.js";
import { noLimit, scaled } from "../../runtime/limits.js";
import { lastLines, type ProcessResult, type RunOptions, tryRun } from "../../runtime/process.js";
import { outputOf } from "../../runtime/shell.js";
import { commandLine, quote } from "../../runtime/ssh/index.js";
import { stagingDirectory } from "../../runtime/volume-directory.js";
import { traitsOf } from "../../topology/networks.js";
import { quorumOfService, repositoryOf, savedVolumes, stackRepository } from "../../topology/plan/backup.js";
import type { RoleTraits } from "../../topology/plan/model/role-traits.js";
import type { PlannedService, PlannedVolume } from "../../topology/plan/model/service.js";
import { sidecarsOf } from "../../topology/plan/sidecars.js";
import { persistentVolumes } from "../../topology/rules/data-volume.js";
import type { CommandContext } from "../command-context.js";
import { fromFile, RemediableError, UsageError } from "../errors.js";
import { programFolderOf, readSettings } from "../stack/project.js";
import { callBackend } from "../stack/pulumi.js";
import type { StackRef } from "../stack/stack-ref.js";
import { operationsOf } from "../target.js";
import type { ImageSite, Job, JobPass } from "../target-operations.js";
import { ResticOutput } from "./restic-output.js";
import { moveStaged, otherData } from "./staging.js";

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
  readonly #settings: BackupSettings;
  readonly #backend: { hasAnswered: boolean };

  /**
   * @param settings with decrypted secrets and an absolute `caFile`
   * @param backend shared by the repositories of one location
   */
  constructor(settings: BackupSettings, name: string, backend: { hasAnswered: boolean }) {
    const { repository, password, env } = settings;
    this.name = name;
    this.location = `${repository.replace(/\/+$/, "")}/${name}`;
    this.#settings = settings;
    this.#backend = backend;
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
      // restic reads `--time` as local time.
      TZ: "UTC",
    };
  }

  /** Returns restic's command and variables, and the files that must be written to `directory` first, with mode 0600. */
  invocation(directory: string) {
    const { caFile, key, hostKey } = this.#settings;
    const files = {
      ...(caFile && { "ca.pem": fromFile(caFile, () => readText(caFile)) }),
      // OpenSSH rejects a key with CRLF, or without the final newline that `pulumi config set` removes.
      ...(key && { key: `${key.trim().replaceAll("\r", "")}\n` }),
      ...(hostKey && { known_hosts: `backup ${hostKey}\n` }),
    };
    const ssh = [
      ...["IdentitiesOnly=yes", "BatchMode=yes", "StrictHostKeyChecking=yes", "HostKeyAlias=backup"],
      ...["GlobalKnownHostsFile=/dev/null", "UpdateHostKeys=no", "ServerAliveInterval=30"],
      `IdentityFile=${directory}/key`,
      `UserKnownHostsFile=${directory}/known_hosts`,
    ];
    const command: [string, ...string[]] = ["restic"];
    if (caFile) command.push("--cacert", `${directory}/ca.pem`);
    if (hostKey) command.push("--option", `sftp.args=-F /dev/null -o ${ssh.join(" -o ")}`);
    const google = key && !hostKey && { GOOGLE_APPLICATION_CREDENTIALS: `${directory}/key` };
    return { command, files, env: { ...this.env, ...google } };
  }

  async #attempt(args: readonly string[], options: RunOptions): Promise<ProcessResult> {
    await using directory = await mkdtempDisposable(join(tmpdir(), "consortium-restic-"));
    const { command, files, env } = this.invocation(directory.path);
    for (const [name, content] of Object.entries(files))
      await writeFile(join(directory.path, name), content, { mode: 0o600 });
    return await tryRun([...command, ...args], { ...options, env });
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
    this.#backend.hasAnswered = true;
    return result.code === 0;
  }

  /** Like {@link run}, but returns undefined if the repository does not exist. @throws UsageError */
  async runIfExists(args: readonly string[]): Promise<string | undefined> {
    // Each start of restic derives a key for half a second, so only the first request is a separate probe.
    if (!this.#backend.hasAnswered && !(await this.exists())) return undefined;
    const result = await this.#attempt(args, {});
    if (result.code === exitStatus.noRepository) return undefined;
    if (result.code !== 0) throw this.failure(`restic ${args[0]}`, result);
    return result.stdout;
  }

  /** Creates the repository, or removes the locks of killed commands, which restic never does by itself. @throws UsageError */
  async prepare(): Promise<void> {
    if ((await this.runIfExists(["unlock"])) === undefined) await this.run(["init"]);
  }

  /** Returns the error for a failed run of restic, with a remedy. */
  failure(what: string, { code, stderr }: ProcessResult): UsageError {
    const remedies: Readonly<Record<number, string>> = {
      [exitStatus.wrongPassword]: "set backup.password to the password with which the repository was created",
      [exitStatus.notStarted]: "run npx consortium status",
      [exitStatus.locked]:
        "wait for the other command. backup create and backup prune remove a killed command's lock after 30 minutes",
    };
    const credentials = this.location.startsWith("sftp:") ? "backup.key, backup.hostKey" : "its credentials";
    const remedy =
      remedies[code] ??
      `check backup.repository, ${credentials}, the backend's free space and the route to it`;
    const reported = stderr
      .split("\n")
      .filter((line) => !afterTimeout.test(line))
      .map((line) => {
        const { message, error } = parseJsonFields(line);
        return String(message ?? Object(error).message ?? line);
      });
    return new RemediableError(
      `${this.location}: ${what} failed with exit status ${code}\n${lastLines(reported.join("\n"), 5)}`,
      remedy,
    );
  }
}

/** A stack's backup settings, and its repositories by name. */
export interface BackupStore {
  readonly settings: BackupSettings;
  repository(name: string): Repository;
}

/** Decrypts the backup settings of a stack. @throws UsageError if there are none, or Pulumi cannot decrypt them */
export async function openStore(stackRef: StackRef): Promise<BackupStore> {
  if (stackRef.applied?.origin === "program")
    throw new UsageError(
      "backups need the settings in a stack file, so use Consortium.fromStackFile; see docs/guides/import.md",
    );
  if (stackRef.applied?.origin === "another file")
    throw new UsageError(
      "the secrets of consortium:backup are in another stack file. Pass it with --config-file",
    );
  if ((readSettings(stackRef).raw.backup ?? "none") === "none")
    throw new UsageError(`${stackRef.file} has no consortium:backup.repository; see docs/guides/backup.md`);
  await requireRestic();
  const args = ["config", "get", "consortium:backup", "--json", "--config-file", stackRef.file];
  const { code, stdout, stderr } = await callBackend(args, stackRef);
  if (code !== 0)
    throw new UsageError(
      `cannot decrypt consortium:backup\n${lastLines(stderr, 5)}\nNext: check the passphrase or the access to the key service. If pulumi stack init has removed secretsprovider from the stack file, restore that file`,
    );
  const { value, objectValue = JSON.parse(value) } = JSON.parse(stdout);
  const parsed = backup.safeParse(objectValue);
  if (!parsed.success)
    throw new UsageError(
      parsed.error.issues
        .map(({ path, message }) => `${["backup", ...path].join(".")}: ${message}`)
        .join("\n"),
    );
  const { caFile } = parsed.data;
  const directory = programFolderOf(stackRef.folder);
  return storeOf({ ...parsed.data, caFile: caFile && resolve(directory, caFile) });
}

/** Older releases have no {@link exitStatus} for a missing repository. @throws UsageError */
async function requireRestic(): Promise<void> {
  const { code, stdout } = await tryRun(["restic", "version"]);
  const [version, minor] = /^restic 0\.(\d+)\S*/.exec(stdout) ?? [];
  if (code === 0 && !(Number(minor) < 17)) return;
  const found = version ? `${version} is too old` : "restic is not on the PATH";
  throw new UsageError(`${found}. Install 0.17 or later: https://restic.net`);
}

/** @param settings with decrypted secrets and an absolute `caFile` */
export function storeOf(settings: BackupSettings): BackupStore {
  const known = new Map<string, Repository>();
  const backend = { hasAnswered: false };
  return {
    settings,
    repository(name) {
      const repository = known.get(name) ?? new Repository(settings, name, backend);
      known.set(name, repository);
      return repository;
    },
  };
}

/** A restic snapshot ID. */
export const snapshotId = z.string().regex(/^[0-9a-f]{64}$/);

const backupSummary = z.object({
  snapshot_id: snapshotId,
  total_bytes_processed: z.int().min(0),
  data_added: z.int().min(0),
});

/** The directory of the credential files in restic's container, which is deleted after the job. */
const jobFiles = "/tmp";

/** The options of one run of restic beside a volume. */
interface JobOptions {
  readonly signal?: AbortSignal;
  /** Default: no limit. */
  readonly timeoutSeconds?: number;
}

/** The stack on whose volumes jobs run. */
export interface JobSite extends Pick<CommandContext, "plan">, ImageSite {
  readonly store: BackupStore;
}

/** Runs restic beside a service's volumes, so that the data goes directly to the repository. */
export class VolumeJob {
  readonly service: PlannedService;
  readonly repository: Repository;
  readonly #pass: JobPass;
  readonly #job: Job;
  /** The service's volumes, followed by those of its sidecars. */
  readonly #volumes: readonly PlannedVolume[];
  readonly #liveFiles: readonly NonNullable<RoleTraits["liveFiles"]>[];
  /** The volumes that must not be empty. Outside a quorum, a service may not have written anything yet. */
  readonly #required: readonly PlannedVolume[];

  private constructor(service: PlannedService, { plan, store }: JobSite, pass: JobPass, job: Job) {
    this.service = service;
    this.repository = store.repository(repositoryOf(plan, service));
    this.#required = quorumOfService(plan, service) ? persistentVolumes(service) : [];
    this.#pass = pass;
    this.#job = job;
    this.#volumes = savedVolumes(plan, service);
    this.#liveFiles = sidecarsOf(service, plan.services).flatMap(
      ({ role }) => traitsOf(role).liveFiles ?? [],
    );
  }

  /**
   * Opens a job for each service, and closes them after `work`. They are opened one after another, so that pods that
   * must not share a node see each other.
   * @throws Error
   */
  static async during<T>(
    services: readonly PlannedService[],
    pass: JobPass,
    site: JobSite,
    work: (jobs: readonly VolumeJob[]) => Promise<T>,
  ): Promise<T> {
    const { plan, connections, state } = site;
    const operations = await operationsOf(plan).backup();
    for (const server of new Set(services.map((one) => one.server)))
      await operations.deliverImage?.(server, site);
    const jobs: VolumeJob[] = [];
    const close = () => Promise.all(jobs.map((job) => job.close()));
    try {
      for (const service of services) {
        const job = await operations.openJob(
          { ...service, volumes: savedVolumes(plan, service) },
          pass,
          state,
          connections,
        );
        jobs.push(new VolumeJob(service, site, pass, job));
      }
      const result = await work(jobs);
      await close();
      return result;
    } catch (error) {
      await close().catch(() => {});
      throw error;
    }
  }

  /** Releases the volumes, so that the service can start on any node. */
  close(): Promise<void> {
    return this.#job.close();
  }

  /** Checks that the repository can be opened from there. @throws Error */
  async probe(): Promise<void> {
    const command = `timeout ${probeSeconds} ${this.#restic("cat", "config", "--no-lock")}`;
    const result = await this.#run([command], { timeoutSeconds: 2 * probeSeconds });
    if (result.code !== 0) throw this.repository.failure(`opening it from ${this.service.server}`, result);
  }

  /** Saves the service's volumes as the directories `0`, `1` and so on. @throws Error */
  async save(args: readonly string[], options: JobOptions) {
    const { name, role, volumes } = this.service;
    const paths = this.#volumes.map((_, index) => String(index));
    const checks = this.#required.map(
      (volume) =>
        `ls -A ${volumes.indexOf(volume)} | grep -q . || { echo ${quote(`volume ${volume.name} has no data`)} >&2; exit ${exitStatus.notStarted}; }`,
    );
    const command = this.#restic(
      "backup",
      "--json",
      ...args,
      ...this.#liveFiles.flatMap(({ temporary }) => temporary).map((one) => `--exclude=${one}`),
      ...(traitsOf(role).unsaved ?? []).map((one) => `--exclude=${one}`),
      ...paths,
    );
    const listing = `ls -lAR --full-time ${[...volumes.keys()].join(" ")}`;
    // A service that starts writes files, even if it has stopped again by the end.
    const unchanged = [
      `before=$(${listing}) || exit`,
      untilStable(
        command,
        this.#liveFiles.map(({ data }) => data),
      ),
      `[ "$before" = "$(${listing})" ] || { echo "the files changed while they were saved" >&2; exit ${exitStatus.notStarted}; }`,
    ];
    const result = await this.#run(
      [...checks, ...(this.#pass === "stopped" ? unchanged : [`exec ${command}`])],
      options,
    );
    const summary = backupSummary.safeParse(result.summary).data;
    // A running service may delete files while they are read.
    const isComplete =
      result.code === 0 || (this.#pass === "running" && result.code === exitStatus.incomplete);
    if (!summary || !isComplete) throw this.repository.failure(`saving ${name}`, result);
    return { id: summary.snapshot_id, bytes: summary.total_bytes_processed, addedBytes: summary.data_added };
  }

  /** Returns the free bytes on the file systems of the volumes, and the bytes that the volumes already hold. @throws Error */
  async measure() {
    const script = "du -sk . | cut -f 1; df -Pk [0-9]* | tail -n +2";
    return parseSpace(await this.#shell("measuring the disk", script));
  }

  /**
   * Writes a snapshot into the volumes' staging directories. A repeated call downloads only what is missing.
   * @throws Error if a volume has other data
   */
  async restore({
    id: snapshot,
    only = "",
  }: {
    readonly id: string;
    readonly only?: string | undefined;
  }): Promise<void> {
    const volumes = this.#volumes;
    for (const [index, volume] of volumes.entries()) {
      const found = await this.#otherData(index);
      if (found !== "")
        throw new Error(
          `${volume.name} has other data (${JSON.stringify(found)}), which a restore never overwrites. Move it out of the volume`,
        );
    }
    for (const index of volumes.keys()) {
      await this.#download(
        snapshot,
        "--include",
        index === 0 ? posix.join("/0", only) : `/${index}`,
        "--target",
        `${index}/${stagingDirectory}`,
      );
    }
  }

  /** Writes a snapshot's first volume to where `copyVolume` finds and verifies it. @throws Error */
  async stage(snapshot: string): Promise<void> {
    await this.#download(`${snapshot}:/0`, "--target", `0/${stagingDirectory}`);
  }

  async #download(...args: string[]): Promise<void> {
    const result = await this.#run(
      [`exec ${this.#restic("restore", ...args, "--delete", "--no-lock", "--json")}`],
      {},
    );
    if (result.code !== 0) throw this.repository.failure(`restoring ${this.service.name}`, result);
  }

  /** Moves the restored data out of the staging directories. @throws Error */
  async complete(): Promise<void> {
    const root = this.#job.isRoot ? "restore owner" : "keep owner";
    for (const [index, { name }] of this.#volumes.entries())
      await this.#shell("completing a volume", `cd ${index}\n${moveStaged(name, index, root)}`);
  }

  /** Whether the service has no data, or a volume that must have data is empty. @throws Error */
  async isEmpty(): Promise<boolean> {
    const { volumes } = this.service;
    const empty: PlannedVolume[] = [];
    for (const [index, volume] of volumes.entries())
      if ((await this.#otherData(index)) === "") empty.push(volume);
    return empty.length === volumes.length || empty.some((one) => this.#required.includes(one));
  }

  #otherData(index: number): Promise<string> {
    return this.#shell("inspecting a volume", `cd ${index}; ${otherData}`);
  }

  async #shell(what: string, script: string): Promise<string> {
    const result = await this.#job.run(`set -e; ${script}`, { timeoutSeconds: noLimit });
    return outputOf(this.service.server, what, result).trim();
  }

  /** Standard input is the job's script, so restic must not read it. */
  #restic(...args: string[]): string {
    return `${commandLine([...this.repository.invocation(jobFiles).command, ...args])} </dev/null`;
  }

  async #run(commands: readonly string[], { signal, timeoutSeconds = noLimit }: JobOptions) {
    const { env, files } = this.repository.invocation(jobFiles);
    const script = [
      ...Object.entries(env).map(([key, value]) => `export ${key}=${quote(value)}`),
      ...Object.entries(files).map(
        ([name, content]) => `(umask 077; printf %s ${quote(content)} >${jobFiles}/${name})`,
      ),
      ...commands,
    ];
    using output = new ResticOutput(this.service.name);
    const result = await this.#job.run(script.join("\n"), {
      onStdout: output.onStdout,
      onStderr: output.onStderr,
      timeoutSeconds,
      ...(signal && { signal }),
    });
    return { ...result, stderr: output.stderr, summary: output.summary };
  }
}

/**
 * Returns shell code that repeats a command until no file with such a name was replaced during it. restic silently omits a
 * file that a compaction is just replacing. The compactions end, because the sidecar gets no more writes.
 */
export function untilStable(command: string, patterns: readonly string[]): string {
  const once = `${command} & trap 'kill $!; wait' TERM; wait $! || exit`;
  if (patterns.length === 0) return once;
  const inodes = `$(ls -iAR | grep ${patterns.map((one) => `-e ${quote(one)}`).join(" ")})`;
  return `while :; do files=${inodes}; ${once}; [ "$files" != "${inodes}" ] || break; done`;
}

/** Parses the KiB that `du` prints, followed by rows of `df -Pk`. */
export function parseSpace(printed: string) {
  const [used, ...rows] = printed.trim().split("\n");
  const columns = rows.map((row) => row.split(/\s+/));
  const free = new Map(columns.map(([device = "", , , available]) => [device, Number(available) * 1024]));
  return { usedBytes: Number(used) * 1024, free };
}
