import { kubectl, tryKubectl } from "../../../../dev/lab/kubernetes/kubectl.js";
import { runOnMachine } from "../../../../dev/lab/kubernetes/on-machine.js";
import { cutPower } from "../../../../dev/lab/kubernetes/power.js";
import type { StatusReport } from "../../../../src/topology/health/status/report.js";
import { findNode, findVolumePath, healCluster, kubectlInNamespace } from "../../cluster.js";
import { type Episode, episodeScenario } from "../../episodes.js";
import { findOrdererLeader } from "../../orderers.js";
import type { Scenario } from "../../scenario.js";
import { waitForHealthyStatus, waitForStatus } from "./status.js";

/** Deletes the first pod of a role. */
export const podDeleted = (role: string): Episode => ({
  title: `one ${role} pod is deleted`,
  interrupts: true,
  async run({ testEnv }) {
    const [pod] = (
      await kubectlInNamespace(`get pods --selector=consortium.role=${role} --output=name`)
    ).split("\n");
    await kubectlInNamespace(`delete ${pod}`);
    await waitForHealthyStatus(testEnv);
  },
});

/** The second node runs Org5's only remaining peer and that peer's chaincode. */
const drained: Episode = {
  title: "a node is drained, and the drain of a second one is blocked",
  interrupts: true,
  async run({ testEnv, findings }, load) {
    const first = await findNode("bar.org5.example.com");
    const second = await findNode("foo27.org5.example.com");
    await kubectlInNamespace("wait --for=condition=Ready pods --all --timeout=120s");
    await kubectl(["drain", first, "--delete-emptydir-data", "--timeout=180s"]);
    await load.waitForCommits(8, 120);
    const { stderr } = await tryKubectl(["drain", second, "--delete-emptydir-data", "--timeout=15s"]);
    for (const member of ["orderer", "foo27-org5-example-com-0", "foo27-org5-example-com-\\d{4}"])
      findings.expect(
        new RegExp(`pods/"${member}.*disruption budget`).test(stderr),
        `no disruption budget protected ${member}: ${stderr}`,
      );
    // Check this peer's chaincode with `status`, because the load would fail over to the other organisation's peer.
    const { services } = JSON.parse(
      (await testEnv.stack.tryConsortium("status", "*foo27*")).stdout,
    ) as StatusReport;
    findings.expect(
      services.some(({ role, message }) => role === "chaincode" && message === "ready"),
      `Org5 cannot endorse during the second drain: ${JSON.stringify(services)}`,
    );
    await healCluster();
    await waitForHealthyStatus(testEnv);
  },
};

const powerOff: Episode = {
  title: "the leader's node loses power, is marked as unreachable, and then recovers",
  interrupts: true,
  async run({ testEnv }, load) {
    const node = await findNode(await findOrdererLeader(testEnv));
    await cutPower(node);
    await kubectl(["wait", "--for=condition=Ready=Unknown", `node/${node}`, "--timeout=180s"]);
    await load.waitForCommits(8, 120);
    await healCluster();
    await waitForHealthyStatus(testEnv);
  },
};

/** Node maintenance and node failure. */
export const nodeLost: Scenario = episodeScenario(
  {
    name: "kubernetes-node-lost",
    title: "a node is drained; a node loses power",
    holds:
      "applications keep committing, disruption budgets block a second drain, all pods recover automatically, and nothing is lost",
    testEnv: "kubernetes",
  },
  [drained, powerOff],
);

export const emptied: Episode = {
  title: "an orderer's volume is emptied, and its pod does not start until npx consortium recover node runs",
  interrupts: true,
  async run({ testEnv }) {
    const member = "orderer1.example.com";
    const node = await findNode(member);
    const volume = await findVolumePath(member);
    await testEnv.stack.consortium("service", "stop", member, "--yes");
    await runOnMachine(node, `rm -r ${volume}/data`);
    await kubectlInNamespace("scale statefulset/orderer1-example-com --replicas=1");
    await waitForStatus(testEnv, "the alarm volume-emptied", ({ alarms }) => "volume-emptied" in alarms);
    await testEnv.stack.consortium("recover", "node", member, "--yes");
    await waitForHealthyStatus(testEnv);
  },
};
