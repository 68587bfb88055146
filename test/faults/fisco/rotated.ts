import type { TlsClient } from "../../../src/actions/tls-over.js";
import type { ListedCertificate } from "../../../src/cli/command-extension.js";
import { documented } from "../../support/guides.js";
import { connectToChain } from "../../support/load/fisco.js";
import { runEpisodes } from "../episodes.js";
import { interruptUp } from "../interrupt.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes, useNodes } from "./environment.js";
import { chainEpisode } from "./episode.js";

export const fiscoRotated: Scenario = {
  name: "fisco-rotated",
  title:
    "a sealer, an observer and an SDK get new keys; then the chain's CAs are rotated; each with one kill",
  holds:
    "no call fails; the old node IDs are not members; the old SDK key works until the last phase, and is then refused by every node",
  starts: "network",
  testEnv: "fisco",
  async run(stage) {
    const { testEnv } = stage;
    await testEnv.configurePermanently((config) => {
      config["consortium:data"] = "keep";
    });
    await testEnv.up();
    await rotateKeys(stage);
    await rotateCas(stage, Object.keys(initialNodes));
    const added = { agency: "bank", server: "f5", role: "observer" } as const;
    const addition = chainEpisode("a node is added", ["node5"], async () => {
      await testEnv.configurePermanently(useNodes({ ...initialNodes, node5: added }));
      await testEnv.up();
    });
    await runEpisodes("fisco-added", stage, [addition]);
  },
};

/** Runs the three phases, and kills the second. @param nodes the names of all nodes */
export async function rotateCas(stage: ScenarioContext, nodes: readonly string[]): Promise<void> {
  const { testEnv, findings } = stage;
  const { sdks, nodeIds } = await testEnv.chain();
  for (const expected of ["trust", "reissue", "complete"]) {
    // The repeated call must not skip a phase.
    for (const _call of [1, 2]) {
      const { phase } = await testEnv.stack.consortium<{ phase: string }>("certs", "rotate-ca", "--yes");
      findings.expect(phase === expected, `rotate-ca recorded ${phase}, not ${expected}`);
    }
    const update = chainEpisode(expected, nodes, async () => {
      if (expected === "reissue") {
        const when = (line: string) => /-in-sync updated/.test(line);
        const { at } = await interruptUp(testEnv.stack, { when, delayMs: 0, how: "kill" });
        findings.expect(at !== undefined, "the update was not killed");
        await testEnv.stack.consortium("recover", "update", "--yes");
      }
      await testEnv.up("--skip-preview=false");
    });
    // Each load starts with the current SDK files, like an application that was updated.
    await runEpisodes(`fisco-${expected}`, stage, [update]);
    const answered = await countAnswers(stage, sdks.bank);
    findings.expect(
      answered === (expected === "complete" ? 0 : nodes.length),
      `${answered} nodes answer the old SDK key after ${expected}`,
    );
  }
  const after = await testEnv.chain();
  findings.expect(JSON.stringify(after.nodeIds) === JSON.stringify(nodeIds), "node IDs have changed");
  await testEnv.stack.consortium("drift");
  await testEnv.keepRotations();
}

/** The episode checks that the chain's members are exactly the new IDs. */
async function rotateKeys(stage: ScenarioContext): Promise<void> {
  const { testEnv, findings } = stage;
  const before = await testEnv.chain();
  const names = ["node1", "node4", "sdk@insurer"];
  for (const name of [...names, "node1"])
    await testEnv.stack.consortium(
      ...documented("certificates.md", /^certs rotate node/, { node1: name }),
      "--yes",
    );
  const update = chainEpisode("new keys", ["node1", "node4"], async () => {
    const when = (line: string) => /node[14] (created|replaced|deleted)/.test(line);
    const { at } = await interruptUp(testEnv.stack, { when, delayMs: 0, how: "kill" });
    findings.expect(at !== undefined, "the update was not killed");
    await testEnv.stack.consortium("recover", "update", "--yes");
    await testEnv.up("--skip-preview=false");
  });
  await runEpisodes("fisco-keys", stage, [update]);
  const { nodeIds, sdks } = await testEnv.chain();
  const changed = Object.keys(nodeIds).filter((name) => nodeIds[name] !== before.nodeIds[name]);
  findings.expect(String(changed) === "node1,node4", `these nodes have new IDs: ${changed}`);
  findings.expect(sdks.insurer?.key !== before.sdks.insurer?.key, "the SDK has its old key");
  const listed = await testEnv.stack.consortium<ListedCertificate[]>("certs", "list");
  const retired = listed.filter(({ status }) => status === "retired").map(({ name }) => name);
  findings.expect(
    String([...new Set(retired)].sort()) === String(names),
    `these certificates are retired: ${retired}`,
  );
}

/** Counts the nodes that answer a client that trusts the current CAs and presents this key. */
async function countAnswers({ testEnv }: ScenarioContext, old: TlsClient | undefined): Promise<number> {
  const { plan, sdks } = await testEnv.chain();
  if (!old || !sdks.bank) throw new Error("the agency bank has no SDK certificate");
  const nodes = connectToChain({ plan, sdks: { bank: { ...old, ca: sdks.bank.ca } } });
  const answers = await Promise.allSettled(nodes.map((node) => node.state().finally(() => node.close())));
  return answers.filter(({ status }) => status === "fulfilled").length;
}
