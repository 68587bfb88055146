import type { TlsClient } from "../../../src/steps/tls-over.js";
import { connectToChain } from "../../support/load/fisco.js";
import { runEpisodes } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes } from "./environment.js";
import { chainEpisode } from "./episode.js";

export const fiscoRotated: Scenario = {
  name: "fisco-rotated",
  title: "the CAs of a FISCO BCOS chain are rotated, with one kill",
  holds: "no call fails; the old SDK key works until the last phase, and is then refused by every node",
  starts: "network",
  testEnv: "fisco",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently((config) => {
      config["consortium:data"] = "keep";
    });
    await testEnv.up();
    const { sdks, nodeIds } = await testEnv.chain();
    for (const expected of ["trust", "reissue", "complete"]) {
      // The repeated call must not skip a phase.
      for (const _call of [1, 2]) {
        const { phase } = await testEnv.stack.consortium<{ phase: string }>("certs", "rotate-ca", "--yes");
        findings.expect(phase === expected, `rotate-ca recorded ${phase}, not ${expected}`);
      }
      const update = chainEpisode(expected, Object.keys(initialNodes), async () => {
        if (expected === "reissue") {
          const when = (line: string) => /-in-sync updated/.test(line);
          const { at } = await interruptUp(testEnv.stack, { when, delayMs: 0, how: "kill" });
          findings.expect(at !== undefined, "the update was not killed");
          await testEnv.stack.consortium("repair", "--yes");
        }
        await testEnv.up("--skip-preview=false");
      });
      // Each load starts with the current SDK files, like an application that was updated.
      await runEpisodes(`fisco-${expected}`, stage, [update]);
      const answered = await countAnswers(stage, sdks.bank);
      findings.expect(
        answered === (expected === "complete" ? 0 : 5),
        `${answered} nodes answer the old SDK key after ${expected}`,
      );
    }
    const after = await testEnv.chain();
    findings.expect(JSON.stringify(after.nodeIds) === JSON.stringify(nodeIds), "node IDs have changed");
    await testEnv.stack.consortium("drift");
  },
};

/** Counts the nodes that answer a client that trusts the current CAs and presents this key. */
async function countAnswers({ testEnv }: ScenarioContext, old: TlsClient | undefined): Promise<number> {
  const { plan, sdks } = await testEnv.chain();
  if (!old || !sdks.bank) throw new Error("the agency bank has no SDK certificate");
  const nodes = connectToChain({ plan, sdks: { bank: { ...old, ca: sdks.bank.ca } } });
  const answers = await Promise.allSettled(nodes.map((node) => node.state().finally(() => node.close())));
  return answers.filter(({ status }) => status === "fulfilled").length;
}
