import type { Load } from "../test/load/load.js";
import { between, countOutcomes, longestGap } from "../test/load/record.js";
import { summaryText } from "./bed.js";
import type { Stage, Trial } from "./trial.js";
import { underLoad } from "./under-load.js";

/** One of several things that happen to a network under one load. */
export interface Episode {
  /** What happens, for the table. */
  readonly title: string;
  /** Calls may fail meanwhile, e.g. because a leader goes. Default: each failed call is a problem. */
  readonly interrupts?: true;
  /** What it throws ends the trial. */
  run(stage: Stage, load: Load): Promise<void>;
}

/** A trial in which episodes follow each other under one load. */
export function inEpisodes(trial: Omit<Trial, "starts" | "run">, episodes: readonly Episode[]): Trial {
  return { ...trial, starts: "network", run: (stage) => runEpisodes(trial.name, stage, episodes) };
}

/** Runs episodes under one load and tells the figures of each. Afterwards `pulumi up` must have nothing to do. */
export async function runEpisodes(name: string, stage: Stage, episodes: readonly Episode[]): Promise<void> {
  const { bed, findings } = stage;
  const done: (Episode & { readonly begun: number; readonly ended: number })[] = [];
  const record = await underLoad(name, stage, async (load) => {
    for (const episode of episodes) {
      findings.say(episode.title);
      const begun = done.at(-1)?.ended ?? Date.now();
      await episode.run(stage, load);
      await load.commits(4, 180);
      done.push({ ...episode, begun, ended: Date.now() });
      // Its last calls still wait for their block, and the next episode may take the leader away.
      await load.commits(8, 180);
    }
  });
  const rows = done.map(({ title, interrupts, begun, ended }) => {
    const part = between(record, begun, ended);
    const failed = part.transactions.filter(({ outcome }) => outcome !== "committed");
    findings.expect(
      interrupts ?? failed.length === 0,
      `${title}: ${failed.length} calls failed, first ${failed[0]?.reason}`,
    );
    const sentAgain = part.transactions.filter(({ overtaken }) => overtaken).length;
    const figures = [
      Math.round((ended - begun) / 1000),
      countOutcomes(part.transactions).committed,
      failed.length,
      sentAgain,
    ];
    return [title, ...figures.map(String), (longestGap(part) / 1000).toFixed(1)];
  });
  const header = ["what happened", "seconds", "committed", "failed", "sent again", "longest gap, s"];
  for (const row of [header, ...rows]) findings.say(row.join(" | "));
  findings.detail({ title: "One after the other", header, rows });
  if (done.length < episodes.length) throw new Error("what follows was not run");
  findings.rerun(summaryText((await bed.up("--expect-no-changes")).text));
}
