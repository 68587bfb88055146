import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Load } from "../support/load/load.js";
import { countOutcomes, type LoadRecord, longestGap } from "../support/load/record.js";
import type { ScenarioContext } from "./scenario.js";
import { artifactDirectory, type TestEnvironment } from "./test-environment.js";

/** Commits required from each application before and after the fault. */
const commits = 4;
/** Timeout for those commits. */
const commitSeconds = 180;
/** Timeout for nodes to catch up with the committed transactions. */
const catchUpSeconds = 180;

/**
 * Runs `work` while applications use the network. The applications must commit transactions before and after `work`.
 * Every ledger is then compared with their records, even if `work` throws, which is recorded as a problem.
 * @param name the scenario name, used as the record's file name
 * @returns the applications' records
 */
export async function underLoad(
  name: string,
  {
    testEnv,
    findings,
  }: { readonly testEnv: Pick<TestEnvironment, "loadTarget"> } & Pick<ScenarioContext, "findings">,
  work: (load: Load) => Promise<void>,
): Promise<LoadRecord> {
  const load = await Load.start(`${name}-${Date.now().toString(36)}`, testEnv.loadTarget());
  try {
    await load.waitForCommits(commits, commitSeconds);
    try {
      await work(load);
      await load.waitForCommits(commits, commitSeconds);
    } catch (error) {
      findings.problem(error instanceof Error ? error.message : String(error));
    }
    const record = await load.stop();
    await writeFile(join(artifactDirectory, `${name}.csv`), csvOf(record));
    const audit = await load.audit(record, catchUpSeconds);
    for (const account of audit.differing) findings.problem(`the ledgers disagree on account ${account}`);
    for (const account of audit.unexplained)
      findings.problem(`account ${account} is in a ledger although its transaction was rejected`);
    const { committed, refused, invalid } = countOutcomes(record.transactions);
    findings.load({
      committed,
      refused,
      invalid,
      lost: audit.lost.length,
      unknownPresent: audit.unknownPresent,
      unknownAbsent: audit.unknownAbsent,
      gapSeconds: Math.round(longestGap(record) / 10) / 100,
      seconds: Math.round((record.ended - record.begun) / 1000),
    });
    return record;
  } finally {
    load.close();
  }
}

function csvOf({ begun, transactions }: LoadRecord): string {
  const rows = transactions.map((one) =>
    [
      one.client,
      one.account,
      one.amount,
      one.id ?? "",
      one.begun - begun,
      one.ended - begun,
      one.outcome,
      JSON.stringify(one.reason ?? ""),
    ].join(","),
  );
  return `${["client,account,amount,transaction,begun_ms,ended_ms,outcome,reason", ...rows].join("\n")}\n`;
}
