import {
  applied,
  batchChanged,
  type Change,
  chaincodeUpgraded,
  channelAdded,
  consenterAdded,
  consenterRemoved,
  organizationAdded,
  organizationRemoved,
  peerAdded,
} from "../changes.js";
import { changing, cutUp } from "../cut-run.js";
import { otherLogLevel } from "../edits.js";
import { runEpisodes } from "../episodes.js";
import type { Stage, Trial } from "../trial.js";

const cuts = 20;
/** A cut comes up to so many milliseconds after a resource's beginning. */
const longestDelayMs = 600;

/** Long changes come last: they take the cuts that a short one was too quick for. */
const changes: readonly Change[] = [
  batchChanged,
  organizationAdded,
  organizationRemoved,
  consenterAdded(4),
  consenterRemoved(3),
  channelAdded,
  { title: "all orderers get new containers", edit: otherLogLevel, interrupts: true },
  peerAdded,
  chaincodeUpgraded,
];

/** Each change is cut off two or three times, at moments drawn over its whole length, before a run may finish it. */
export const raftChangesCut: Trial = {
  name: "raft-changes-cut",
  title: `\`kill -9\` or Ctrl-C at ${cuts} moments of these changes, under load`,
  holds: "the next run goes on, after a kill with `./consortium repair --yes` before it; nothing is lost",
  starts: "network",
  bed: "raft",
  async run(stage) {
    const { bed, chance, findings } = stage;
    const rows: string[][] = [];
    const episodes = changes.map((change, index) =>
      applied(change, async () => {
        const due = Math.ceil((cuts * (index + 1)) / changes.length) - rows.length;
        const share = (await bed.toBeChanged()) / due;
        for (let count = 0; count < due; count += 1) {
          const how = rows.length % 2 === 0 ? "kill" : "ctrl-c";
          const at = await cutAt(stage, how, Math.ceil(chance() * share));
          if (at === undefined) return;
          rows.push([change.title, how, at]);
          findings.say(`${how} at ${at}`);
        }
      }),
    );
    await runEpisodes("raft-changes-cut", stage, episodes);
    findings.expect(rows.length === cuts, `only ${rows.length} cuts`);
    findings.detail({ title: "The cuts", header: ["change", "how", "during"], rows });
  },
};

/**
 * Cuts a run off when it has begun so many resources.
 * @returns the last of them; undefined when the run was done before
 * @throws Error when the run fails by itself
 */
async function cutAt(
  { bed, chance }: Stage,
  how: "kill" | "ctrl-c",
  resources: number,
): Promise<string | undefined> {
  const begun = new Set<string>();
  const when = (line: string) => {
    const resource = changing(line);
    return resource !== undefined && begun.add(resource).size >= resources;
  };
  const { at, code, text } = await cutUp(bed.stack, { how, when, delayMs: chance() * longestDelayMs });
  if (code === 0) return undefined;
  if (at === undefined) throw new Error(`pulumi up: exit status ${code}\n${text.slice(-2000)}`);
  if (how === "kill") await bed.stack.consortium("repair", "--yes");
  return changing(at);
}
