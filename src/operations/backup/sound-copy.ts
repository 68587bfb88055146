/** Checks a stage's snapshots, and has another member saved if they are damaged. */

import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { logWarning } from "../../runtime/scope.js";
import { networkTypes } from "../../topology/networks.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { commandHooks } from "../networks.js";
import { type Manifest, missingBlocks } from "./catalog.js";
import { namesOf, type PlannedStage } from "./plan.js";
import type { BackupStore, Repository } from "./restic.js";
import { savedFiles } from "./saved-files.js";

type Snapshot = Manifest["snapshots"][number];

interface Evidence {
  readonly store: BackupStore;
  readonly blocks: Manifest["blocks"];
  /** The network's latest backup, whose verified files are not read again. */
  readonly previous: Manifest | undefined;
}

/**
 * Returns a stage's snapshots, or why it has none that a node can start from. All members of a quorum are restored from
 * the one that is saved, so its whole chain must be sound. If no member's is, the first that can start is better than none.
 * @param first the snapshots of the stage's first choice
 */
export async function soundCopy(
  evidence: Evidence,
  stage: PlannedStage,
  first: readonly Snapshot[],
  save: (member: PlannedService) => Promise<Snapshot[]>,
): Promise<readonly Snapshot[] | string> {
  let problem = "";
  let usable: readonly Snapshot[] | undefined;
  for (const fallback of [undefined, ...stage.fallbacks]) {
    const snapshots = fallback ? await save(fallback) : [...first];
    const [missing] = await missingBlocks(evidence.store, { snapshots, blocks: evidence.blocks });
    if (missing === undefined && stage.method !== "one member") return snapshots;
    const damage = missing ?? (await damageIn(evidence, snapshots))[0];
    if (damage === undefined) return snapshots.map((one) => ({ ...one, isVerified: true }));
    if (missing === undefined) usable ??= snapshots;
    problem = damage;
    const members = fallback ? [fallback] : stage.stopping;
    const what = missing ?? `the ledger of ${namesOf(members)} is damaged: ${damage}`;
    logWarning(`${what}. Check ${members.map(({ server }) => server).join(", ")}, which saved it`);
  }
  if (usable) logWarning("no member has a sound ledger, so the backup has a damaged one");
  return usable ?? problem;
}

async function damageIn(evidence: Evidence, snapshots: readonly Snapshot[]): Promise<string[]> {
  const problems: string[] = [];
  for (const snapshot of snapshots) {
    const opened = await open(evidence, snapshot, snapshot.services[0]?.name);
    for (const { backup } of commandHooks)
      problems.push(...((await backup.verifySavedChains?.(...opened)) ?? []));
  }
  return problems;
}

/**
 * Checks the data of a running node that blocks cannot rebuild. The node would notice damage only at its next start, which
 * then fails or drops that data, so it must not be stopped.
 * @param snapshot was saved while it ran. Files may have changed meanwhile, so only what `saveAgain` confirms counts
 * @returns undefined if its type has no such check
 */
export async function checkOwnData(
  evidence: Omit<Evidence, "blocks">,
  { name, role }: PlannedService,
  snapshot: Pick<Snapshot, "repository" | "id">,
  saveAgain: () => Promise<string>,
): Promise<{ readonly damage?: string } | undefined> {
  const type = networkTypes.find(({ roles }) => role in roles);
  const check = commandHooks.find(({ key }) => key === type?.key)?.backup.damagedData;
  if (!check) return undefined;
  const damageOf = async (id: string) => check(...(await open(evidence, { ...snapshot, id }, name)));
  const found = await damageOf(snapshot.id);
  if (found === undefined || found !== (await damageOf(await saveAgain()))) return {};
  return {
    damage: `its data is damaged (${found}), so it might not start again. To fetch that data from the other nodes, run npx consortium recover node ${name} --with-data`,
  };
}

/** Returns the files of a snapshot, and those that the previous backup has verified. */
async function open(
  { store, previous }: Omit<Evidence, "blocks">,
  { repository: name, id }: Pick<Snapshot, "repository" | "id">,
  service: string | undefined,
) {
  const repository = store.repository(name);
  const files = await savedFiles(repository, id);
  const earlier = previous?.snapshots.find(
    (one) => one.isVerified && one.repository === name && one.services.some(({ name }) => name === service),
  );
  const verified = earlier ? await unchangedFiles(repository, [earlier.id, id], files.paths) : [];
  return [files, new Set(verified)] as const;
}

/** Returns those paths that have the same content in both snapshots, and none if the earlier one is gone. */
async function unchangedFiles(
  repository: Repository,
  ids: readonly [string, string],
  paths: readonly string[],
): Promise<string[]> {
  const printed = await repository.run(["diff", "--json", "--no-lock", ...ids]).catch(() => "");
  const messages = printed.split("\n").map(parseJsonFields);
  if (!messages.some(({ message_type }) => message_type === "statistics")) return [];
  const changed = new Set(messages.map(({ path }) => path));
  return paths.filter((path) => !changed.has(path));
}
