import type { Load } from "../support/load/load.js";
import { between, countOutcomes, longestGap } from "../support/load/record.js";
import type { Scenario, ScenarioContext } from "./scenario.js";
import { summaryText } from "./test-environment.js";
import { underLoad } from "./under-load.js";

/** One of several events that run in sequence under the same load. */
export interface Episode {
  /** Description for the report. */
  readonly title: string;
  /** Allows calls to fail, e.g. because a leader stops. By default, each failed call is a problem. */
  readonly interrupts?: true;
  /** The longest gap between commits that is not a problem. Default: no limit. */
  readonly maxGapSeconds?: number;
  /** Runs the episode. An exception aborts the scenario. */
  run(stage: ScenarioContext, load: Load): Promise<void>;
}

/** Returns a scenario that runs episodes in sequence under the same load. */
export function episodeScenario(
  scenario: Omit<Scenario, "starts" | "run">,
  episodes: readonly Episode[],
): Scenario {
  return { ...scenario, starts: "network", run: (stage) => runEpisodes(scenario.name, stage, episodes) };
}

/** Runs episodes under load and reports metrics for each. Afterwards `pulumi up` must have no changes. */
export async function runEpisodes(
  name: string,
  stage: ScenarioContext,
  episodes: readonly Episode[],
): Promise<void> {
  const { testEnv, findings } = stage;
  const done: (Episode & { readonly begun: number; readonly ended: number })[] = [];
  const record = await underLoad(name, stage, async (load) => {
    for (const episode of episodes) {
      findings.logProgress(episode.title);
      const begun = done.at(-1)?.ended ?? Date.now();
      await episode.run(stage, load);
      await load.waitForCommits(4, 180);
      done.push({ ...episode, begun, ended: Date.now() });
      // Let the pending calls commit first, because the next episode may stop the leader.
      await load.waitForCommits(8, 180);
    }
  });
  const rows = done.map(({ title, interrupts, maxGapSeconds = Infinity, begun, ended }) => {
    const part = between(record, begun, ended);
    const failed = part.transactions.filter(({ outcome }) => outcome !== "committed");
    findings.expect(
      interrupts ?? failed.length === 0,
      `${title}: ${failed.length} calls failed; the first error was: ${failed[0]?.reason}`,
    );
    const gap = longestGap(part) / 1000;
    findings.expect(gap <= maxGapSeconds, `${title}: no commit for ${gap} s; ${maxGapSeconds} s are allowed`);
    const sentAgain = part.transactions.filter(({ resends }) => resends).length;
    const figures = [
      Math.round((ended - begun) / 1000),
      countOutcomes(part.transactions).committed,
      failed.length,
      sentAgain,
    ];
    return [title, ...figures.map(String), gap.toFixed(1)];
  });
  const header = ["episode", "seconds", "committed", "failed", "resent", "longest gap, s"];
  for (const row of [header, ...rows]) findings.logProgress(row.join(" | "));
  findings.detail({ title: "Episodes", header, rows });
  if (done.length < episodes.length) throw new Error("the remaining episodes were not run");
  findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
}
