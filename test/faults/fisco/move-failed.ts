import { onHost } from "../../e2e/support/hosts.js";
import { episodeScenario } from "../episodes.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { disks, initialNodes, type Nodes, useNodes } from "./environment.js";
import { chainEpisode, keepDown } from "./episode.js";

const apply =
  (changed: Nodes) =>
  async ({ testEnv }: ScenarioContext) => {
    await testEnv.configure(useNodes({ ...initialNodes, ...changed }));
    await testEnv.up("--skip-preview=false");
  };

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
