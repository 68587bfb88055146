import { messageOf } from "../../runtime/ssh/errors.js";
import { restoreMarkerIn, savedServices } from "../../topology/backup.js";
import { type Manifest, readBackup, readSavedFile, verifyBackup } from "../backup/catalog.js";
import { openStore } from "../backup/restic.js";
import {
  probeServers,
  type Restore,
  restoreNetwork,
  restoreRefusals,
  verifyRestore,
} from "../backup/restore.js";
import { UsageError } from "../cli-command.js";
import type { Change, CliCommand, Outcome } from "../command.js";
import { refuseStaleComparison } from "../operations/current-state.js";
import { exportState, importState, loadPlan } from "../operations/stack-ref.js";
import { networkOf, resourcesOf, type StateExport } from "../operations/state.js";
import { joinLines, listText } from "../output/output.js";

const details = `
Restores a network whose servers are lost. First, set the address and hostKey of each server to those of its replacement.
The command does the following:

  1. Checks the backup, and that no server has data of the stack.
  2. Replaces the Pulumi state with the one in the backup.
  3. Prepares the servers, and restores the volumes directly from the repository.
  4. Runs pulumi up, which also applies the revocations and other changes in the current stack file.
  5. Compares the block hashes with those in the backup.

Transactions after the backup are lost. If the command is interrupted, run it again. If Pulumi was killed, run
npx consortium repair first. See docs/guides/disaster-recovery.md.

Examples:
  npx consortium restore latest --stack prod --dry-run
  npx consortium restore latest --stack prod --fenced
  npx consortium restore 20261227T020000Z --stack prod --state

Exit status:
  0  the backup was restored
  1  a precondition failed, or the restored network is not healthy
  2  the repository could not be read, or a step failed`;

/** The `--json` output. */
export interface RestoreReport {
  readonly stack: string;
  readonly backup: string;
  readonly blocks: Manifest["blocks"];
  readonly refused: readonly string[];
  readonly done: boolean;
  /** What the verification of the restored network found. */
  readonly problems?: readonly string[];
}

export const restore: CliCommand<{ readonly state?: true; readonly fenced?: true }> = {
  name: "restore",
  summary: "Restore a backup onto new servers",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .argument("<backup>", "backup ID, or latest")
      .option("--state", "restore only the Pulumi state, into an empty stack")
      .option("--fenced", "confirm that no other machine that ran this network will ever start again"),
  dryRun: "check the backup and the servers without changing anything",
  json: "print the result as JSON {stack, backup, blocks, refused, done, problems}; progress goes to stderr",
  async run({ place, options, show }, id: string) {
    const plan = await loadPlan(place);
    const store = await openStore(place);
    const current = await exportState(place);
    const marker = restoreMarkerIn(resourcesOf(current));
    const { snapshot, manifest } = await readBackup(
      store,
      plan.stack,
      id === "latest" ? (marker?.backup ?? id) : id,
    );
    const saved = JSON.parse(await readSavedFile(store, snapshot, "/state.json")) as StateExport;
    const run: Restore = { place, store, manifest, saved, current, plan };
    const report: RestoreReport = {
      stack: place.stack,
      backup: manifest.id,
      blocks: manifest.blocks,
      refused: [],
      done: false,
    };
    const refuse = (refused: readonly string[]): Outcome => ({
      report: { ...report, refused },
      notice: joinLines(
        listText(`stack ${place.stack}: cannot restore ${manifest.id}; nothing was changed`, refused),
      ),
      status: 1,
    });
    const network = networkOf(current);
    if (network !== undefined && network !== manifest.network)
      return refuse([
        `the backup is of network ${manifest.network}, but the state has network ${network}. Select another backup, or use an empty backend`,
      ]);
    if (options.state) {
      if (network !== undefined)
        return refuse(["the stack has a state. To restore the state, use an empty backend"]);
      show(`stack ${place.stack}: import the state of backup ${manifest.id}\n`);
      return { report, change: stateChange(run, report) };
    }

    const servers = await probeServers(run);
    const request = {
      manifest,
      services: savedServices(plan),
      servers,
      marker,
      fenced: options.fenced === true,
    };
    const refused = restoreRefusals(request);
    show(intentText(run));
    if (refused.length === 0) refused.push(...(await verifyBackup(store, manifest, "structure")));
    if (refused.length > 0) return refuse(refused);
    const change: Change = {
      confirm: { question: "Type the stack's name to restore it:", answer: place.label },
      audit: { backup: manifest.id },
      async apply() {
        await restoreNetwork(run).catch((error: unknown) => {
          throw new UsageError(
            `${messageOf(error)}\nThe restore is not finished. Fix the cause and run the command again.`,
          );
        });
        const problems = await verifyRestore(place, manifest);
        const text =
          problems.length > 0
            ? listText(`backup ${manifest.id} was restored, but the network is not healthy:`, problems)
            : `backup ${manifest.id} is restored; compared block hashes: ${manifest.blocks.length}, all equal`;
        return {
          report: { ...report, done: true, problems },
          text: `${text}\n`,
          status: problems.length > 0 ? 1 : 0,
        };
      },
    };
    return { report, change };
  },
};

function stateChange({ place, saved, plan, manifest }: Restore, report: RestoreReport): Change {
  return {
    confirm: false,
    audit: { backup: manifest.id, state: true },
    async apply() {
      await importState(place, saved);
      const stale = await refuseStaleComparison(plan, saved).then(() => undefined, messageOf);
      const done = { report: { ...report, done: true }, text: "the state is restored\n" };
      return stale === undefined ? done : { ...done, notice: `${stale}\n`, status: 1 };
    },
  };
}

function intentText({ place, manifest, plan }: Restore): string {
  return joinLines(
    listText(`stack ${place.stack}: restore backup ${manifest.id}`, [
      `onto ${plan.servers.map(({ name, address }) => `${name} (${address})`).join(", ")}`,
      ...manifest.blocks.map(
        ({ ledger, number }) => `${ledger}: the backup has at least blocks 0 to ${number}`,
      ),
      "later blocks and channel updates are lost; which ones is unknown, because no node of the old network is queried",
    ]),
  );
}
