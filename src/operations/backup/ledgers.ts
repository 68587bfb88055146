/** The heights and block hashes by which a backup is ordered and a restore is verified. */

import { deadlineSeconds } from "../../actions/gates/member.js";
import { observe } from "../../actions/gates/observe.js";
import { WaitError, waitUntil } from "../../actions/gates/wait.js";
import { conditionOf } from "../../runtime/condition.js";
import { scaled } from "../../runtime/limits.js";
import { poll } from "../../runtime/poll.js";
import { logProgress } from "../../runtime/scope.js";
import type { HeightsByService } from "../../topology/health/heights.js";
import { heightsOf, highest, laggingLedgers } from "../../topology/health/quorum/heights.js";
import type { Heights } from "../../topology/health/quorum/rules.js";
import { networkTypes } from "../../topology/networks.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { type CommandContext, quorumWithClient } from "../command-context.js";
import { ledgersOf } from "../inspect/heights.js";
import { commandHooks } from "../networks.js";
import type { StackRef } from "../stack/stack-ref.js";
import { listText } from "../text/lines.js";
import type { Manifest } from "./catalog.js";
import type { PlannedStage } from "./plan.js";

/**
 * Waits until these members respond and have their required heights.
 * @returns the heights of these members, including those that have joined no ledger
 * @throws Error
 */
export async function waitForHeights(
  context: CommandContext,
  required: HeightsByService,
): Promise<HeightsByService> {
  const observed: Record<string, Heights> = {};
  await waitUntil({
    deadlineSeconds,
    logProgress: (line) => logProgress(`waiting ${line}`),
    async probe() {
      const unmet = await Promise.all(
        ledgersOf(context.plan)
          .filter(({ members }) => members.some(({ name }) => name in required))
          .map(async (quorum) => {
            const health = await observe(quorumWithClient(quorum, context), context.runtime);
            return quorum.members
              .filter(({ name }) => name in required)
              .flatMap(({ name }) => {
                const { container, problem, replay } = health.members[name] ?? {};
                if (problem !== undefined || container?.status !== "running")
                  return { member: name, ...conditionOf(replay ?? problem ?? "is not running") };
                observed[name] = heightsOf(health, name);
                return laggingLedgers(health, name, observed[name], required[name] ?? {});
              });
          }),
      );
      return { unmet: unmet.flat(), restarts: {} };
    },
  }).catch((error: unknown) => {
    if (!(error instanceof WaitError)) throw error;
    const lagging = error.unmet.map(({ member, condition }) => `${member}: ${condition}`);
    throw new Error(listText("nodes do not catch up; see npx consortium status", lagging));
  });
  return observed;
}

type SavedBlock = Manifest["blocks"][number];

function readBlock(
  stackRef: StackRef,
  { type, ledger }: Pick<SavedBlock, "type" | "ledger">,
  number: number | undefined,
) {
  return commandHooks.find(({ key }) => key === type)?.backup.blockIn(stackRef, ledger, number);
}

/** Returns the hash of a block. Returns undefined if the block does not exist, or `unmanaged`. */
export async function readBlockHash(
  stackRef: StackRef,
  saved: Omit<SavedBlock, "hash">,
): Promise<string | undefined> {
  const block = await readBlock(stackRef, saved, saved.number);
  return block === "unmanaged" ? block : block?.hash;
}

/** The latest block of a ledger on a surviving node, and the configuration blocks that a backup lacks. */
export interface SurvivingLedger {
  readonly latest: number;
  readonly configs: readonly number[];
  /** Whether it has the backup's last block. An earlier restore may have started another history. */
  readonly continuesBackup: boolean;
}

/** Queries the nodes that still run. Omits the ledgers for which none responds. */
export async function survivingLedgers(stackRef: StackRef, blocks: readonly SavedBlock[]) {
  const found: Record<string, SurvivingLedger> = {};
  for (const saved of blocks) {
    const read = async (number: number | undefined) => {
      const block = await readBlock(stackRef, saved, number);
      if (typeof block !== "object") throw new Error("no such block");
      return block;
    };
    try {
      const latest = await read(undefined);
      const configs: number[] = [];
      // The numbers must decrease, because they come from a server.
      for (let at = latest.lastConfig ?? 0; at > saved.number && at < (configs[0] ?? latest.number + 1);) {
        configs.unshift(at);
        at = (await read(at - 1)).lastConfig ?? 0;
      }
      const continuesBackup = latest.number >= saved.number && (await read(saved.number)).hash === saved.hash;
      found[saved.ledger] = { latest: latest.number, configs, continuesBackup };
    } catch {}
  }
  return found;
}

/** Describes for each ledger what a restore of the whole network loses. */
export function describeLoss(
  blocks: readonly Pick<SavedBlock, "ledger" | "number">[],
  surviving: Readonly<Record<string, SurvivingLedger>>,
): string[] {
  return blocks.map(({ ledger, number }) => {
    const has = `${ledger}: the backup has at least blocks 0 to ${number}`;
    const { latest, configs, continuesBackup } = surviving[ledger] ?? {};
    if (latest === undefined)
      return `${has}; which later blocks and configuration changes are lost is unknown`;
    if (!continuesBackup)
      return `${has}; the node that responds ${latest < number ? "is behind or has" : "has"} another history, so any of its blocks up to ${latest} may be lost`;
    if (latest === number) return `${has}; the node that responds has no later block`;
    const changes = configs?.length ? `, with the configuration changes in blocks ${configs.join(", ")}` : "";
    return `${has}; at most blocks ${number + 1} to ${latest} would be lost${changes}`;
  });
}

/** Returns the highest heights of these services. */
export function highestAmong(services: readonly PlannedService[], heights: HeightsByService): Heights {
  return services.map(({ name }) => heights[name] ?? {}).reduce(highest, {});
}

/** Returns the last block of each ledger among these members. */
export async function lastBlocks(
  stackRef: StackRef,
  saved: readonly PlannedService[],
  heights: HeightsByService,
) {
  const blocks: Manifest["blocks"] = [];
  for (const { key: type, roles } of networkTypes) {
    const own = saved.filter(({ role }) => role in roles);
    for (const [ledger, height] of Object.entries(highestAmong(own, heights))) {
      const block = { type, ledger, number: Math.max(0, height - 1) };
      // The node that answers may be a few blocks behind.
      const hash = await poll(
        { pauseMs: 1000 },
        () => readBlockHash(stackRef, block),
        (found, elapsedMs) => found !== undefined || elapsedMs > scaled(60) * 1000,
      );
      if (hash === undefined)
        throw new Error(`${ledger}: a node lacks block ${block.number}; see npx consortium status`);
      if (hash !== "unmanaged") blocks.push({ ...block, hash });
    }
  }
  return blocks;
}

/** Waits until a stage's services have every block that was saved before. Otherwise, a restore would fork the chain. */
export async function catchUp(
  context: CommandContext,
  { services, stopping }: PlannedStage,
  earlier: readonly PlannedStage[],
  initial: HeightsByService,
): Promise<void> {
  const saved = earlier.flatMap((stage) => stage.stopping);
  // These services are running again, so their heights are at least those of their snapshots.
  const now = await waitForHeights(
    context,
    Object.fromEntries(saved.map(({ name }) => [name, initial[name] ?? {}])),
  );
  const reached = highestAmong(saved, now);
  const ledgers = Object.keys(highest(highestAmong(services, initial), highestAmong(services, now)));
  const required = Object.fromEntries(ledgers.map((ledger) => [ledger, reached[ledger] ?? 1]));
  await waitForHeights(context, Object.fromEntries(stopping.map(({ name }) => [name, required])));
}
