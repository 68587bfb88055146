import { connectToChain } from "../../support/load/fisco.js";
import { retryUntil } from "../../support/load/load.js";
import { type Episode, episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes, type Nodes, useNodes } from "./environment.js";
import { keepDown, maxGapSeconds } from "./episode.js";
import { requireDeclaredChain } from "./invariants.js";
import { watchChain } from "./watch.js";

/** Runs a command that must fail with these words. */
async function expectFailure(
  { testEnv, findings }: ScenarioContext,
  words: string,
  ...args: string[]
): Promise<void> {
  const { code, stdout, stderr } = await testEnv.stack.consortiumRaw(...args, ...testEnv.stack.stackOptions);
  findings.expect(code === 1, `${args.join(" ")}: exit status ${code}`);
  findings.expectOutput(stdout + stderr, words);
}

/** Previews a change with the placement rules switched off, so that only the simulation can refuse it. */
async function expectRefusal(
  { testEnv, findings }: ScenarioContext,
  nodes: Nodes,
  words: string,
): Promise<void> {
  await testEnv.configure((config) => {
    useNodes(nodes)(config);
    config["consortium:fisco"].acceptNoFaultTolerance = true;
  });
  findings.expectOutput(await testEnv.pulumiError("preview"), words);
  await testEnv.configure();
}

const { node1, ...withoutNode1 } = initialNodes;

const oneDown: Episode = {
  title: "one of four sealers stays down, and a removal and a weight that would break the quorum are refused",
  maxGapSeconds,
  async run(stage, load) {
    await keepDown(stage.testEnv, "node2");
    await load.waitForCommits(10, 60);
    await expectFailure(stage, "degraded but available: 3 of 4 sealers active", "status");
    await expectRefusal(stage, withoutNode1, "an active weight of 2 out of 3, but 3 is required");
    const heavier = { ...initialNodes, node2: { ...initialNodes.node2, weight: 2 } };
    await expectRefusal(stage, heavier, "an active weight of 3 out of 5, but 4 is required");
  },
};

const twoDown: Episode = {
  title: "two of four sealers are down, a restart and a change of weight are refused, and both are started",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    await keepDown(testEnv, "node3");
    const { touched } = await watchChain(testEnv, async () => {
      await expectFailure(stage, "quorum lost", "status");
      await expectFailure(stage, "must agree on a block", "service", "restart", "node0", "--yes");
      await expectRefusal(
        stage,
        { ...initialNodes, node1: { ...node1, weight: 2 } },
        "the chain cannot commit",
      );
    });
    findings.expect(touched.length === 0, `a refused command started or stopped ${touched.join(", ")}`);
    await testEnv.stack.consortium("service", "start", "node2", "node3");
    await testEnv.waitUntilHealthy();
    await requireDeclaredChain(testEnv);
  },
};

/** Keeps node2 down until the view has advanced, which it does on each of its turns, and then stops two more. */
async function leaveOneSealer({ testEnv }: ScenarioContext): Promise<void> {
  await keepDown(testEnv, "node2");
  const connections = connectToChain(await testEnv.chain());
  try {
    await retryUntil(Date.now() + 300_000, async () => {
      const state = await connections.find(({ name }) => name === "node0")?.state();
      if ((state?.view ?? 0) < 20) throw new Error(`node0 is at view ${state?.view}`);
    });
  } finally {
    for (const connection of connections) connection.close();
  }
  for (const name of ["node1", "node3"]) await keepDown(testEnv, name);
}

const remedy = "can adopt; run npx consortium service restart node0";

const twoReturn: Episode = {
  title: "three sealers are killed, two start at view 0, and the remaining one is restarted as advised",
  interrupts: true,
  async run(stage, load) {
    const { testEnv } = stage;
    await leaveOneSealer(stage);
    await expectFailure(stage, remedy, "service", "start", "node1", "node2");
    await expectFailure(stage, remedy, "status");
    await testEnv.stack.consortium("service", "restart", "node0", "--yes");
    await load.waitForCommits(10, 60);
    await testEnv.stack.consortium("service", "start", "node3");
    await testEnv.waitUntilHealthy();
  },
};

const threeReturn: Episode = {
  title: "three sealers are killed and form a quorum without the remaining one, which is then restarted",
  interrupts: true,
  async run(stage) {
    const { testEnv } = stage;
    await leaveOneSealer(stage);
    await testEnv.stack.consortium("service", "start", "node1", "node2", "node3");
    await expectFailure(stage, remedy, "service", "restart", "node1", "--yes");
    await testEnv.stack.consortium("service", "restart", "node0", "--yes");
    await testEnv.waitUntilHealthy();
    await requireDeclaredChain(testEnv);
  },
};

export const fiscoNodeKilled: Scenario = episodeScenario(
  {
    name: "fisco-node-killed",
    title:
      "one and then two of four FISCO BCOS sealers stay down; three restart at view 0 while the fourth keeps its view",
    holds:
      "nothing is lost, status reports the lost quorum, every command that would break it is refused, and the remedies restore consensus",
    testEnv: "fisco",
  },
  [oneDown, twoDown, twoReturn, threeReturn],
);
