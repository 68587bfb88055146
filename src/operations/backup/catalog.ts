/** Lists, reads, verifies and prunes backups. Nothing here needs a server. */

import { availableParallelism, devNull } from "node:os";
import { z } from "zod";
import { inParallel } from "../../runtime/in-parallel.js";
import { logProgress, logWarning } from "../../runtime/scope.js";
import { stackRepository } from "../../topology/plan/backup.js";
import { RemediableError, UsageError } from "../errors.js";
import { commandHooks } from "../networks.js";
import { firstLine } from "../text/lines.js";
import { type BackupStore, type Repository, snapshotId } from "./restic.js";
import { savedFiles } from "./saved-files.js";

const manifest = z.object({
  /** Format 2 has added `secretsProvider` and `isVerified`. */
  format: z.literal([1, 2]),
  id: z.string(),
  stack: z.string(),
  network: z.string(),
  /** The project directory, relative to `files/` in the same snapshot. */
  project: z.string(),
  /** The value of `pulumi stack init --secrets-provider` with which the state and the stack file can be decrypted. */
  secretsProvider: z.string().optional(),
  /** Set if that snapshot has the audit log. */
  hasAuditLog: z.boolean().optional(),
  /** When the certificates that applications hold expire. Each key becomes a file name on the servers. */
  exports: z.record(z.string().regex(/^\w[\w.-]*$/), z.number()).optional(),
  snapshots: z.array(
    z.object({
      repository: z.string(),
      id: snapshotId,
      bytes: z.number(),
      /** The services that are restored from this snapshot. */
      services: z.array(z.object({ name: z.string(), server: z.string() })),
      /** The service whose built image it holds instead. */
      imageOf: z.string().optional(),
      /** The only directory of the first volume that is restored. Set by `restore --from`, and never stored. */
      only: z.string().optional(),
      /** The ledgers whose entry in `blocks` it contains. */
      ledgers: z.array(z.string()).optional(),
      /** Set if what no other snapshot has was sound when it was saved: a quorum's hash chains, or a node's own data. */
      isVerified: z.boolean().optional(),
    }),
  ),
  /** The sources and packages of the project that it lacks. */
  missingFiles: z.array(z.object({ name: z.string(), reason: z.string() })).default([]),
  /** The services whose data it lacks. */
  gaps: z.array(z.object({ name: z.string(), server: z.string(), reason: z.string() })).default([]),
  /** For each ledger, a block that the backup contains. It may also contain later ones. */
  blocks: z.array(z.object({ type: z.string(), ledger: z.string(), number: z.int(), hash: z.string() })),
});

/** The description of a backup. It is written last, and a backup exists only if it has one. */
export type Manifest = z.output<typeof manifest>;

/** Returns what a backup lacks. If there is anything, the backup is partial. */
export const omissionsOf = ({ gaps, missingFiles }: Manifest) => [...gaps, ...missingFiles];

/** A backup as the stack repository lists it. */
export interface ListedBackup {
  /** The start time by the servers' clocks, in UTC, e.g. `20261227T203000Z`. */
  readonly id: string;
  readonly network: string;
  /** The size of the saved volumes before deduplication and compression. */
  readonly bytes: number;
  readonly isPartial: boolean;
  /** The snapshot that holds the manifest. */
  readonly snapshot: string;
}

/**
 * Returns the ID of a new backup, and its time for `restic backup --time`, by which the retention policy orders it. It
 * follows the latest backup even if a wrong clock has dated that, because a refusal would prevent all backups.
 */
export function nextBackup(nowMs: number, latestId = ""): { readonly id: string; readonly time: string } {
  const latestMs = Date.parse(latestId.replace(/^(....)(..)(..T..)(..)/, "$1-$2-$3:$4:")) || 0;
  if (latestMs > nowMs)
    logWarning(`backup ${latestId} is dated in the future, so the ID of this one is not its time`);
  const time = new Date(Math.max(nowMs, latestMs + 1000)).toISOString().slice(0, 19);
  return { id: `${time.replace(/[-:]/g, "")}Z`, time: time.replace("T", " ") };
}

/** Returns the options of `restic backup` that assign a snapshot to a backup. */
export function snapshotOptions({
  stack,
  network,
  id,
}: Pick<Manifest, "stack" | "network" | "id">): string[] {
  return ["--host", stack, "--tag", `network:${network}`, "--tag", `backup:${id}`];
}

const listed = z.array(z.object({ id: snapshotId, tags: z.array(z.string()).default([]) }));

/** Returns the snapshots that backups of a stack created. Other snapshots are never listed or deleted. */
async function snapshotsIn(repository: Repository, stack: string): Promise<ListedBackup[]> {
  const printed = await repository.runIfExists(["snapshots", "--json", "--no-lock", "--host", stack]);
  return listed.parse(JSON.parse(printed ?? "[]")).flatMap(({ id: snapshot, tags }) => {
    const tag = (name: string) => tags.find((one) => one.startsWith(`${name}:`))?.slice(name.length + 1);
    const id = tag("backup");
    const network = tag("network");
    return id && network
      ? { id, network, bytes: Number(tag("bytes") ?? 0), isPartial: tags.includes("partial"), snapshot }
      : [];
  });
}

/** Returns a stack's backups, oldest first. @throws UsageError */
export async function listBackups(store: BackupStore, stack: string): Promise<ListedBackup[]> {
  const found = await snapshotsIn(store.repository(stackRepository), stack);
  return found.sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Returns the backups of the same network that followed this one, newest first. */
export async function laterBackups(store: BackupStore, { stack, network, id }: Manifest) {
  return (await listBackups(store, stack)).filter((one) => one.network === network && one.id > id).reverse();
}

/** Finds a backup and reads its manifest. @param id an ID, or `latest` for the latest complete backup @throws UsageError */
export async function readBackup(store: BackupStore, stack: string, id: string) {
  const all = await listBackups(store, stack);
  const found = all.findLast((one) => (id === "latest" ? !one.isPartial : one.id === id));
  const last = all.at(-1);
  if (id === "latest" && found && last && last !== found)
    logWarning(
      `latest is ${found.id}. The partial backup ${last.id} may have later blocks; to use it, pass its ID`,
    );
  if (found) return { snapshot: found.snapshot, manifest: await readManifest(store, found) };
  throw new UsageError(
    all.length === 0
      ? `${store.settings.repository} has no backup of stack ${stack}`
      : `stack ${stack} has no ${id === "latest" ? "complete backup" : `backup ${id}`}; see npx consortium backup list`,
  );
}

/** Returns a file of a backup's snapshot in the stack repository. */
export function readSavedFile(store: BackupStore, snapshot: string, path: string): Promise<string> {
  return store.repository(stackRepository).run(["dump", "--no-lock", snapshot, path]);
}

/** Reads the manifest of a listed backup. @throws UsageError if its format is unknown */
export async function readManifest(store: BackupStore, { id, snapshot }: ListedBackup): Promise<Manifest> {
  const parsed = manifest.safeParse(JSON.parse(await readSavedFile(store, snapshot, "/manifest.json")));
  if (parsed.success) return parsed.data;
  throw new UsageError(`backup ${id} has an unknown format; use the release of consortium that created it`);
}

/** Returns the names of the repositories with the backups' data. */
export const repositoriesOf = (manifests: readonly Manifest[]) => [
  ...new Set(manifests.flatMap(({ snapshots }) => snapshots.map(({ repository }) => repository))),
];

/** Returns a line for each repository that lacks snapshots of the backup. @throws UsageError if one cannot be read */
export async function missingSnapshots(store: BackupStore, backup: Manifest): Promise<string[]> {
  const lines = await inParallel(availableParallelism(), repositoriesOf([backup]), async (name) => {
    const repository = store.repository(name);
    const present = await snapshotsIn(repository, backup.stack);
    const missing = backup.snapshots
      .filter((one) => one.repository === name && present.every(({ snapshot }) => snapshot !== one.id))
      .flatMap(({ services, imageOf }) => imageOf ?? services.map((one) => one.name));
    return missing.length > 0 ? [`${repository.location} lacks the data of ${missing.join(", ")}`] : [];
  });
  return lines.flat();
}

/**
 * Returns a line for each of the manifest's blocks that a snapshot lacks. This machine reads them, and only the files that
 * hold them. Skips formats that cannot be read offline, of which a backup saves every replica.
 */
export async function missingBlocks(
  store: BackupStore,
  { snapshots, blocks }: Pick<Manifest, "snapshots" | "blocks">,
): Promise<string[]> {
  const lines: string[] = [];
  for (const { repository, id, services, ledgers = [] } of snapshots) {
    for (const { type, ledger, number, hash } of blocks.filter((one) => ledgers.includes(one.ledger))) {
      const read = commandHooks.find(({ key }) => key === type)?.backup.savedBlockHash;
      if (!read) continue;
      const files = await savedFiles(store.repository(repository), id);
      const found = await read(files, ledger, number).catch(firstLine);
      if (found !== hash)
        lines.push(
          `the snapshot of ${services.map(({ name }) => name).join(", ")} lacks block ${number} of ${ledger}${found ? ` (found: ${found})` : ""}`,
        );
    }
  }
  return lines;
}

/** Checks the hash chains in each snapshot that has ledgers, and returns a line for each that is broken. */
export async function brokenChains(store: BackupStore, { snapshots, blocks }: Manifest): Promise<string[]> {
  const lines: string[] = [];
  for (const type of new Set(blocks.map((one) => one.type))) {
    const verify = commandHooks.find(({ key }) => key === type)?.backup.verifySavedChains;
    if (!verify) {
      logWarning(
        `the hash chain of the ${type} network is not checked, because only a node can read its format`,
      );
      continue;
    }
    for (const { repository, id, services } of snapshots.filter(({ imageOf }) => !imageOf)) {
      const names = services.map(({ name }) => name).join(", ");
      logProgress(`checking the ledgers of ${names}`);
      const problems = await verify(await savedFiles(store.repository(repository), id), new Set());
      lines.push(...problems.map((problem) => `the snapshot of ${names}: ${problem}`));
    }
  }
  return lines;
}

/** How much `restic check` reads. `data` downloads and decrypts everything in a repository. */
type CheckDepth = "structure" | "data";

/** Runs `restic check`, and returns the problems. */
export async function checkRepositories(store: BackupStore, names: readonly string[], depth: CheckDepth) {
  const problems: string[] = [];
  for (const name of names) {
    logProgress(`checking the ${depth} of the repository ${name}`);
    const args = ["check", "--no-lock", ...(depth === "data" ? ["--read-data"] : [])];
    await store
      .repository(name)
      .run(args)
      .catch((error: unknown) => {
        if (!(error instanceof UsageError)) throw error;
        problems.push(error instanceof RemediableError ? error.problem : error.message);
      });
  }
  return problems;
}

/**
 * Returns why a snapshot cannot be downloaded, or undefined if it is sound. restic has the same exit status for a failed
 * connection, and a repository's damage may affect only other snapshots, so both its own data and the check must fail.
 */
export async function damageOf(
  store: BackupStore,
  backup: Manifest,
  snapshot: Manifest["snapshots"][number],
): Promise<string | undefined> {
  const [missing] = await missingSnapshots(store, { ...backup, snapshots: [snapshot] });
  if (missing) return missing;
  logProgress(
    `reading the snapshot of ${snapshot.services.map(({ name }) => name).join(", ")} on this machine`,
  );
  return store
    .repository(snapshot.repository)
    .run(["dump", "--no-lock", snapshot.id, "/", "--target", devNull])
    .then(
      () => undefined,
      async () => (await checkRepositories(store, [snapshot.repository], "data"))[0],
    );
}

/** Checks the repositories that a backup uses, and returns their problems. */
export async function verifyBackup(store: BackupStore, backup: Manifest, depth: CheckDepth) {
  const missing = await missingSnapshots(store, backup);
  if (missing.length > 0) return missing;
  const damage = await checkRepositories(store, [stackRepository, ...repositoriesOf([backup])], depth);
  return damage.length > 0 ? damage : missingBlocks(store, backup);
}

const forgotten = z.array(z.object({ remove: listed.nullable() })).nullable();

/** Applies the retention policy to the complete backups of each network. A partial one expires with the next complete one. Changes nothing. */
export async function planPrune(store: BackupStore, stack: string) {
  const all = await listBackups(store, stack);
  const policy = Object.entries(store.settings.retention).map(([unit, count]) => `--keep-${unit}=${count}`);
  const expired = all
    .filter(
      ({ isPartial, network, id }) =>
        isPartial && all.some((one) => !one.isPartial && one.network === network && one.id > id),
    )
    .map(({ snapshot }) => snapshot);
  for (const network of new Set(all.map((one) => one.network))) {
    const selection = ["--host", stack, "--tag", `network:${network},complete`, "--group-by", "host"];
    const printed = await store
      .repository(stackRepository)
      .run(["forget", "--dry-run", "--no-lock", "--json", ...selection, ...policy]);
    const groups = forgotten.parse(JSON.parse(printed || "null")) ?? [];
    expired.push(...groups.flatMap(({ remove }) => remove ?? []).map(({ id }) => id));
  }
  return {
    kept: all.filter(({ snapshot }) => !expired.includes(snapshot)),
    removed: all.filter(({ snapshot }) => expired.includes(snapshot)),
  };
}

/** Deletes backups, and all data that no remaining backup needs. The manifests go first, so every listed backup has its data. */
export async function prune(
  store: BackupStore,
  stack: string,
  { kept, removed }: Readonly<Record<"kept" | "removed", readonly ListedBackup[]>>,
): Promise<void> {
  const manifests: Manifest[] = [];
  for (const backup of [...kept, ...removed]) manifests.push(await readManifest(store, backup));
  // An older backup may be the last one that can be restored.
  for (const latest of new Map(
    manifests
      .slice(0, kept.length)
      .filter((one) => omissionsOf(one).length === 0)
      .map((one) => [one.network, one]),
  ).values()) {
    const [missing] = await missingSnapshots(store, latest);
    if (missing)
      throw new UsageError(`backup ${latest.id} is incomplete, so nothing was deleted: ${missing}`);
  }
  const needed = manifests.slice(0, kept.length).flatMap(({ snapshots }) => snapshots.map(({ id }) => id));
  const planned = [...kept, ...removed];
  // A backup that is running, or that finished during the confirmation prompt, has a later ID.
  const isUnused = ({ id, network, snapshot }: ListedBackup) =>
    !needed.includes(snapshot) && planned.some((one) => one.network === network && one.id >= id);
  for (const name of [stackRepository, ...repositoriesOf(manifests)]) {
    const repository = store.repository(name);
    const unused =
      name === stackRepository ? removed : (await snapshotsIn(repository, stack)).filter(isUnused);
    logProgress(`pruning the repository ${name}`);
    // Removes only stale locks.
    await repository.run(["unlock"]);
    if (unused.length > 0) await repository.run(["forget", ...unused.map(({ snapshot }) => snapshot)]);
    await repository.run(["prune"]);
  }
}
