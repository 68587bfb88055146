import { onHost } from "../../e2e/support/hosts.js";
import { episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { disks, initialNodes, type Nodes, useNodes } from "./environment.js";
import { chainEpisode, keepDown } from "./episode.js";

const observer = { agency: "auditor", server: "f5", role: "observer" } as const;
const sealer = { ...observer, role: "sealer" } as const;
const onDisk = { ...sealer, weight: 2, dataDirectory: disks[0] };
/** A weight of 2 is less than a third of the total only if a second sealer has it. */
const node0 = { ...initialNodes.node0, weight: 2 };

const apply =
  (changed: Nodes) =>
  async ({ testEnv }: ScenarioContext) => {
    await testEnv.configure(useNodes({ ...initialNodes, ...changed }));
    await testEnv.up("--skip-preview=false");
  };

export const fiscoMembership: Scenario = episodeScenario(
  {
    name: "fisco-membership",
    title:
      "a FISCO BCOS observer is added, promoted, reweighted, moved to another disk and server, and removed",
    holds:
      "no call fails, the chain's membership follows the stack file, the node never runs twice, and adding it restarts no other node",
    testEnv: "fisco",
  },
  [
    chainEpisode("an observer of a new agency is added", ["node5"], apply({ node5: observer })),
    chainEpisode("it is promoted to a sealer", 0, apply({ node5: sealer })),
    chainEpisode("it and node0 get weight 2", 0, apply({ node0, node5: { ...sealer, weight: 2 } })),
    chainEpisode("it moves to another disk", ["node5"], async (stage) => {
      await apply({ node0, node5: onDisk })(stage);
      const files = await onHost(onDisk.server, `find ${onDisk.dataDirectory} -type f`);
      stage.findings.expect(files.trim() !== "", `${onDisk.dataDirectory} holds no ledger`);
    }),
    chainEpisode("it moves to another server", ["node5"], async (stage) => {
      await apply({ node0, node5: { ...onDisk, server: "f6" } })(stage);
      const { node5 } = await stage.testEnv.containers();
      stage.findings.expect(node5?.host === "f6", `node5 is on ${node5?.host}`);
    }),
    chainEpisode("it is removed, and node0 gets weight 1", ["node5"], apply({})),
  ],
);

const { node1 } = initialNodes;
const ledgerOnDisk = `${disks[0]}/*`;

/** Runs a move of node1 that must fail with these words. */
async function failToMove(stage: ScenarioContext, dataDirectory: string, words: string): Promise<void> {
  await stage.testEnv.configure(useNodes({ ...initialNodes, node1: { ...node1, dataDirectory } }));
  stage.findings.expectOutput(await stage.testEnv.pulumiError("up", "--yes"), words);
}

export const fiscoMoveFailed: Scenario = episodeScenario(
  {
    name: "fisco-move-failed",
    title: "moves of a FISCO BCOS sealer fail, and each recommended remedy is applied",
    holds: "no call fails, an incomplete copy is never used, and the node becomes a sealer again",
    testEnv: "fisco",
  },
  [
    chainEpisode("a copy fails its verification, and the update is repeated", ["node1"], async (stage) => {
      const { container } = await stage.testEnv.service("node1");
      const format = "{{range .Mounts}}{{.Source}} {{end}}";
      const mounts = await onHost(node1.server, `docker inspect -f '${format}' ${container}`);
      const link = `${mounts.split(" ").find((path) => path.includes("-data"))}/link`;
      await onHost(node1.server, `ln -s /etc/hostname ${link}`);
      await failToMove(stage, disks[0], "has a link, a special file");
      await onHost(node1.server, `rm ${link}`);
      await stage.testEnv.up();
      const links = await onHost(node1.server, `find ${ledgerOnDisk} -type l`);
      stage.findings.expect(links.trim() === "", `the incomplete copy was kept: ${links}`);
    }),
    chainEpisode("a copy fails, and the change is reverted", ["node1"], async (stage) => {
      await onHost(node1.server, `cd ${ledgerOnDisk} && ln -s /etc/hostname link`);
      await failToMove(stage, disks[1], "has a link, a special file");
      await apply({ node1: { ...node1, dataDirectory: disks[0] } })(stage);
    }),
    chainEpisode("the old disk is lost, and the node resynchronises", ["node1"], async (stage) => {
      await keepDown(stage.testEnv, "node1");
      await onHost(node1.server, `rm -r ${ledgerOnDisk}`);
      await failToMove(stage, disks[1], "if the ledger is lost, set onMove: resync");
      await apply({ node1: { ...node1, dataDirectory: disks[1], onMove: "resync" } })(stage);
    }),
  ],
);
