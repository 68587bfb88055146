/** The words of `status` and `backup` on which operators act, compared with what the network does. */

import type { RehearsedBackup } from "../../../src/operations/backup/rehearsal-results.js";
import type { Load } from "../../support/load/load.js";
import type { Findings } from "../result.js";
import { execute, type StackCommands } from "./overlap-commands.js";

/** An application first waits for the peer that has failed, and then tries the others. */
const commitSeconds = 60;

async function availabilityIn(stack: StackCommands): Promise<string> {
  const { channels = [] } = (await execute(stack, "npx consortium status")).report;
  return [...new Set(channels.map(({ state }) => state))].join(" and ") || "not reported";
}

/**
 * Requires that the applications commit if `status` says available.
 * @param commands `running` if a command may stop nodes after `status` has seen them
 * @returns what `status` said
 */
export async function expectTrueAvailability(
  stack: StackCommands,
  load: Pick<Load, "waitForCommits">,
  findings: Findings,
  commands: "ended" | "running",
): Promise<string> {
  const state = await availabilityIn(stack);
  if (state !== "available") return state;
  // The first may be the late status of a transaction from before the fault.
  const failure = await load.waitForCommits(2, commitSeconds).catch((error: Error) => error);
  if (!failure) return "available, and transactions commit";
  const later = commands === "running" ? await availabilityIn(stack) : state;
  findings.expect(later !== "available", `status says available, but ${failure.message}`);
  return `available, then ${later}, and ${failure.message}`;
}

/**
 * Requires that each complete backup passes its rehearsal. The list also has those whose command was killed.
 * @returns the result of each backup that had none yet
 */
export async function rehearseBackups(stack: StackCommands, findings: Findings): Promise<string[]> {
  const listed = JSON.parse((await execute(stack, "npx consortium backup list")).stdout) as RehearsedBackup[];
  const results: string[] = [];
  for (const { id } of listed.filter(({ isPartial, rehearsal }) => !isPartial && !rehearsal)) {
    const { code, text, report } = await execute(stack, `npx consortium backup rehearse ${id}`);
    findings.expect(code === 0, `backup ${id} is complete, but fails its rehearsal:\n${text.slice(-1500)}`);
    const unchecked = String(report.unchecked ?? "");
    results.push(`${id} ${code === 0 ? "passed" : "failed"}${unchecked && `, not checked: ${unchecked}`}`);
  }
  return results;
}
