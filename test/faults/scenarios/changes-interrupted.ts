import {
  applyChange,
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
import { changeOrdererLogLevel } from "../edits.js";
import { runEpisodes } from "../episodes.js";
import { changingResource, interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";

const interruptionCount = 20;
/** Maximum delay between the start of a resource operation and the interruption. */
const longestDelayMs = 600;

/** Slow changes come last, so that they can take the interruptions that a quick change finished too early for. */
const changes: readonly Change[] = [
  batchChanged,
  organizationAdded,
  organizationRemoved,
  consenterAdded(4),
  consenterRemoved(3),
  channelAdded,
  { title: "all orderer containers are replaced", edit: changeOrdererLogLevel, interrupts: true },
  peerAdded,
  chaincodeUpgraded,
];

/** Interrupts each change two or three times, at random points across its duration, before letting it finish. */
export const raftChangesInterrupted: Scenario = {
  name: "raft-changes-cut",
  title: `configuration changes are interrupted with \`kill -9\` or Ctrl-C at ${interruptionCount} points under load`,
  holds:
    "the next update resumes the change (after a kill, `npx consortium recover update --yes` runs first); nothing is lost",
  starts: "network",
  testEnv: "raft",
  async run(stage) {
    const { testEnv, chance, findings } = stage;
    const rows: string[][] = [];
    const episodes = changes.map((change, index) =>
      applyChange(change, async () => {
        const due = Math.ceil((interruptionCount * (index + 1)) / changes.length) - rows.length;
        const share = (await testEnv.countPendingChanges()) / due;
        for (let count = 0; count < due; count += 1) {
          const how = rows.length % 2 === 0 ? "kill" : "ctrl-c";
          const at = await interruptAt(stage, how, Math.ceil(chance() * share));
          if (at === undefined) return;
          rows.push([change.title, how, at]);
          findings.logProgress(`${how} at ${at}`);
        }
      }),
    );
    await runEpisodes("raft-changes-cut", stage, episodes);
    findings.expect(rows.length === interruptionCount, `only ${rows.length} interruptions occurred`);
    findings.detail({ title: "Interruptions", header: ["change", "method", "during"], rows });
  },
};

/**
 * Interrupts an update once it has started the given number of resource operations.
 * @returns the last resource, or undefined if the update finished earlier
 * @throws Error if the update fails without being interrupted
 */
async function interruptAt(
  { testEnv, chance }: ScenarioContext,
  how: "kill" | "ctrl-c",
  resources: number,
): Promise<string | undefined> {
  const begun = new Set<string>();
  const when = (line: string) => {
    const resource = changingResource(line);
    return resource !== undefined && begun.add(resource).size >= resources;
  };
  const { at, code, text } = await interruptUp(testEnv.stack, {
    how,
    when,
    delayMs: chance() * longestDelayMs,
  });
  if (code === 0) return undefined;
  if (at === undefined) throw new Error(`pulumi up: exit status ${code}\n${text.slice(-2000)}`);
  if (how === "kill") await testEnv.stack.consortium("recover", "update", "--yes");
  return changingResource(at);
}
