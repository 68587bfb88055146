import { downHosts } from "../../../dev/lab/down.js";
import { up as labUp } from "../../../dev/lab/hosts.js";
import { episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { initialNodes, type Nodes, useNodes } from "./environment.js";
import { maxGapSeconds } from "./episode.js";
import { requireDeclaredChain } from "./invariants.js";

const moved = { ...initialNodes, node1: { ...initialNodes.node1, server: "f5" } };
const { node2, ...others } = moved;
const swapped = { ...others, node6: { ...node2, server: "f6" } };

async function loseServer({ testEnv, findings }: ScenarioContext, server: string, nodes: Nodes) {
  await downHosts(testEnv.lab, [server], findings.logProgress);
  await testEnv.configurePermanently(useNodes(nodes));
  await testEnv.stack.consortium("recover", "server", server, "--yes");
  // The teardown inspects every host. This one is empty and no longer in use.
  await labUp(testEnv.lab, {
    names: [server],
    disk: undefined,
    promise: undefined,
    logProgress: findings.logProgress,
  });
}

/** Runs the procedures for a lost server in docs/networks/fisco-3.md. */
export const fiscoServerLost: Scenario = episodeScenario(
  {
    name: "fisco-server-lost",
    title: "two servers of a FISCO BCOS chain are lost permanently, one after the other",
    holds:
      "after `recover server`, a sealer can be rebuilt on another server or replaced by a new one; nothing is lost",
    testEnv: "fisco",
  },
  [
    {
      title: "a sealer is rebuilt on another server",
      maxGapSeconds,
      async run(stage) {
        await loseServer(stage, "f2", moved);
        await stage.testEnv.stack.consortium("recover", "node", "node1", "--accept=pending-changes", "--yes");
        await requireDeclaredChain(stage.testEnv);
      },
    },
    {
      title: "a sealer is removed and a new one is added in the same update",
      maxGapSeconds,
      async run(stage) {
        await loseServer(stage, "f3", swapped);
        await stage.testEnv.up("--skip-preview=false");
        await requireDeclaredChain(stage.testEnv);
      },
    },
  ],
);
