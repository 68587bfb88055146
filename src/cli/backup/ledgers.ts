/** The heights and block hashes by which a backup is ordered and a restore is verified. */
import { deadlineSeconds } from "../../steps/gates/member.js";
import { observe } from "../../steps/gates/observe.js";
import { WaitError, waitUntil } from "../../steps/gates/wait.js";
import type { HeightsByService } from "../../topology/heights.js";
import { heightsOf, laggingLedgers } from "../../topology/quorum/heights.js";
import type { Heights } from "../../topology/quorum/rules.js";
import { ledgerReaders } from "../networks.js";
import { type CommandContext, quorumWithClient } from "../operations/command-context.js";
import { ledgersOf } from "../operations/hibernation.js";
import type { StackRef } from "../operations/stack-ref.js";
import { listText, logProgress } from "../output/output.js";
import type { Manifest } from "./catalog.js";

/**
 * Waits until every member with a ledger responds and has its required heights.
 * @returns the heights of all members, including those that have joined no ledger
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
        ledgersOf(context.plan).map(async (quorum) => {
          const health = await observe(quorumWithClient(quorum, context), context.runtime);
          return quorum.members.flatMap(({ name }) => {
            const { container, problem } = health.members[name] ?? {};
            if (problem !== undefined || container?.status !== "running")
              return { member: name, condition: problem ?? "is not running" };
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

/** Returns the hash of a block. Returns undefined if the block does not exist, or `unmanaged`. */
export async function readBlockHash(
  place: StackRef,
  { type, ledger, number }: Omit<Manifest["blocks"][number], "hash">,
): Promise<string | undefined> {
  const block = await ledgerReaders.find(({ key }) => key === type)?.blockIn(place, ledger, number);
  return block === "unmanaged" ? block : block?.hash;
}
