/** A managed cluster drains one node after another, and heeds only the disruption budgets. */

import { setTimeout as sleep } from "node:timers/promises";
import { kubectl } from "../../../../dev/lab/kubernetes/kubectl.js";
import { runOnMachine } from "../../../../dev/lab/kubernetes/on-machine.js";
import { observe } from "../../../../src/actions/gates/observe.js";
import { quorumWithClient } from "../../../../src/operations/command-context.js";
import { isUp } from "../../../../src/topology/health/quorum/health.js";
import { findNode, kubectlInNamespace, podNamed } from "../../cluster.js";
import type { EnvironmentName } from "../../environments.js";
import type { Scenario, ScenarioContext } from "../../scenario.js";
import { underLoad } from "../../under-load.js";
import { waitForHealthyStatus } from "./status.js";

/** How long the first member that returns is kept from the others. */
const isolatedSeconds = 60;

/** A probe of a busy node may time out, so a member counts as missing only after this many. */
const samplesInARow = 3;

const field = (member: string, path: string) =>
  kubectlInNamespace(`get ${podNamed(member)} --output=jsonpath={${path}}`);

const waitUntilReady = () => kubectlInNamespace("wait --for=condition=Ready pods --all --timeout=400s");

/** Volumes are local, so a node's members return when it does. */
async function drain(node: string): Promise<void> {
  await kubectl(["drain", node, "--delete-emptydir-data", "--timeout=500s"], { timeoutSeconds: 600 });
  await kubectl(["uncordon", node]);
}

/** Runs `work`, and fails if two members of a quorum are ever missing from it together. */
function whileWatchingQuorums({ testEnv, findings }: ScenarioContext, work: () => Promise<void>) {
  return testEnv.withContext(async (context) => {
    let isDone = false;
    const watches = context.plan.quorums.map(async (planned) => {
      const quorum = quorumWithClient(planned, context);
      let samples = 0;
      for (let inARow = 0; !isDone; samples++) {
        const health = await observe(quorum, context.runtime);
        const idle = health.rules.idle?.(quorum, health);
        const missing = quorum.members.filter((one) => !isUp(one, health) || idle?.has(one.name));
        inARow = missing.length > 1 ? inARow + 1 : 0;
        findings.expect(inARow !== samplesInARow, `${missing.map(({ name }) => name)} were missing together`);
        await sleep(2000);
      }
      return `${quorum.name} ${samples}`;
    });
    await work().finally(() => {
      isDone = true;
    });
    findings.note(`probes of the quorums during the drains: ${(await Promise.all(watches)).join(", ")}`);
  });
}

/** @param slow the role whose first member is kept from catching up, and the port on which it would */
function nodesDrained(name: string, on: EnvironmentName, slow: { role: string; port: number }): Scenario {
  return {
    name,
    title: `all nodes are drained in turn under load, while the first ${slow.role} that returns cannot catch up for ${isolatedSeconds} s; all members but one are stopped; all pods start from cold`,
    holds:
      "no quorum misses two members; no transaction is lost; a member stays ready without the others; all pods become ready",
    starts: "network",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      const { services } = await testEnv.plan();
      const [first = "", second = "", ...rest] = services.flatMap((one) =>
        one.role === slow.role ? one.name : [],
      );
      const leading = [await findNode(first), await findNode(second)] as const;
      const all = await kubectl(["get", "nodes", "--output=jsonpath={.items[*].metadata.name}"]);
      const pods = `${await field(first, ".status.podIP")}/24`;
      // The exporter still reaches the member, so only the member's lag can keep it from becoming ready.
      const rule = (action: string) =>
        runOnMachine(
          leading[0],
          `iptables -${action} FORWARD -s ${pods} -p tcp --dport ${slow.port} -j REJECT`,
        );
      await waitUntilReady();

      await underLoad(name, stage, () =>
        whileWatchingQuorums(stage, async () => {
          const begun = Date.now();
          const uid = await field(second, ".metadata.uid");
          await drain(leading[0]);
          await rule("I");
          const heal = async () => {
            await sleep(isolatedSeconds * 1000);
            const isKept = (await field(second, ".metadata.uid")) === uid;
            const hasStarted = (await field(first, ".status.phase")) === "Running";
            await rule("D");
            findings.expect(isKept && hasStarted, `${second} was evicted before ${first} had caught up`);
          };
          await Promise.all([drain(leading[1]), heal()]);
          for (const node of all.split(" ").filter((one) => !leading.includes(one))) await drain(node);
          await waitUntilReady();
          findings.note(`the drains took ${Math.round((Date.now() - begun) / 1000)} s`);
        }),
      );

      await waitUntilReady();
      await testEnv.stack.consortium("service", "stop", second, ...rest, "--accept=outage", "--yes");
      await sleep(30_000);
      const ready = await field(first, ".status.containerStatuses[0].ready");
      findings.expect(ready === "true", `${first} is not ready without the others`);

      await kubectlInNamespace("scale statefulsets,deployments --all --replicas=0");
      await kubectlInNamespace("wait --for=delete pods --all --timeout=300s");
      const begun = Date.now();
      await kubectlInNamespace("scale statefulsets,deployments --all --replicas=1");
      await sleep(5000);
      await waitUntilReady();
      findings.note(`from cold, all pods were ready after ${Math.round((Date.now() - begun) / 1000)} s`);
      await waitForHealthyStatus(testEnv);
      await testEnv.stack.consortium("ledger", "verify", "--write", "--org", "Org1");
    },
  };
}

export const drainScenarios: readonly Scenario[] = [
  nodesDrained("kubernetes-drained", "kubernetesRaft", { role: "orderer", port: 7050 }),
  nodesDrained("kubernetes-kafka-drained", "kubernetesKafka", { role: "kafka", port: 9092 }),
];
