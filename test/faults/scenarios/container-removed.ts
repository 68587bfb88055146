import type { DriftReport } from "../../../src/cli/commands/drift.js";
import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import type { EnvironmentName } from "../environments.js";
import type { Scenario } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

function containersRemoved(
  name: string,
  on: EnvironmentName,
  services: readonly string[],
  words: string,
): Scenario {
  return {
    name,
    title: `the containers of ${words} are removed manually under load`,
    holds:
      "drift reports both containers; up --refresh recreates them with their data, without rejoining channels or reinstalling chaincode",
    starts: "network",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      await underLoad(name, stage, async (load) => {
        const before = await testEnv.containers();
        const removed = await Promise.all(services.map((service) => testEnv.service(service)));
        for (const { server, container } of removed)
          await onHost(server, `docker rm -fv ${container} >/dev/null`);
        const { code, stdout, stderr } = await testEnv.stack.tryConsortium("drift");
        findings.expect(code === 1, `drift: exit status ${code} ${stderr.slice(-400)}`);
        if (code !== 2) {
          const { drift } = JSON.parse(stdout) as DriftReport;
          for (const { container } of removed)
            findings.expect(
              drift.some((one) => one.kind === "container" && one.name === container),
              `drift does not report ${container}`,
            );
          const reported = drift.map(
            ({ server, kind, name: what, found }) => `${server} ${kind} ${what}: ${found}`,
          );
          findings.note(`drift reports: ${reported.join("; ")}`);
        }
        await load.waitForCommits(1, 120);
        const { text } = await testEnv.up("--refresh");
        const created = changedContainers(before, await testEnv.containers());
        findings.expect(created.join() === services.toSorted().join(), `recreated: ${created.join(", ")}`);
        findings.expect(
          !/mychannel-(join|channel|mycc-install)\S* (creating|updating)/.test(text),
          "a peer rejoined the channel or a chaincode was reinstalled",
        );
        findings.rerun(`${summaryText(text)}; recreated: ${created.join(", ")}`);
        await testEnv.waitUntilHealthy();
        const after = await testEnv.stack.tryConsortium("drift");
        findings.expect(after.code === 0, `drift afterwards: ${after.stdout.slice(0, 800)}`);
      });
      await testEnv.up("--expect-no-changes");
    },
  };
}

export const containerRemoved: Scenario = containersRemoved(
  "container-removed",
  "kafka",
  ["kafka3", "bar.org5.example.com"],
  "a broker and a peer",
);
export const raftContainerRemoved: Scenario = containersRemoved(
  "raft-container-removed",
  "raft",
  ["orderer1.example.com", "bar.org5.example.com"],
  "a Raft orderer and a peer",
);
