/** The lab's cluster enforces no NetworkPolicy, so only their own specs isolate the copies here. */

import type { V1Pod } from "@kubernetes/client-node";
import { tryKubectl } from "../../../../dev/lab/kubernetes/kubectl.js";
import type { RehearsedBackup } from "../../../../src/operations/backup/rehearsal-results.js";
import { poll } from "../../../../src/runtime/poll.js";
import { reachablePodPorts } from "../../../e2e/support/cluster-exposure.js";
import { documented } from "../../../support/guides.js";
import { kubectlInNamespace } from "../../cluster.js";
import { addNotes, writeNote } from "../../private-notes.js";
import type { Scenario, ScenarioContext } from "../../scenario.js";
import { underLoad } from "../../under-load.js";
import { withBackups } from "../backup-steps.js";

const objects = () =>
  kubectlInNamespace("get pods,pvc,jobs,networkpolicies --output=jsonpath={.items[*].metadata.uid}");

/** Checks that the copy of a peer accepts no connection, and reaches an orderer neither by name nor by address. */
async function expectIsolated({ findings }: ScenarioContext, name: string): Promise<void> {
  const pod = JSON.parse(await kubectlInNamespace(`get pod/${name} --output=json`)) as V1Pod;
  const inPod = async (target: string, script: string) => {
    const words = ["--namespace=fabric", "exec", target, "--container=peer", "--", "sh", "-c", script];
    const { stdout, stderr } = await tryKubectl(words);
    return stdout + stderr;
  };
  const sockets = await poll(
    { pauseMs: 500 },
    () => inPod(name, "busybox netstat -tan"),
    (found, elapsedMs) => found.includes("127.0.0.1:7051") || elapsedMs > 30_000,
  );
  findings.expectOutput(sockets, "127.0.0.1:7051");
  findings.expect(!sockets.includes(pod.status?.podIP ?? ""), `the copy uses its address:\n${sockets}`);
  const open = await reachablePodPorts(pod);
  findings.expect(open.length === 0, `the copy accepts connections on ${open.join(", ")}`);

  const address = await kubectlInNamespace(
    "get service/orderer0-example-com --output=jsonpath={.spec.clusterIP}",
  );
  const fetch = `peer channel fetch 0 /dev/null -c mychannel -o ${address}:7050 --tls --cafile $CORE_PEER_TLS_ROOTCERT_FILE`;
  const verbose = `FABRIC_LOGGING_SPEC=grpc=debug ${fetch}`;
  // The deployed peer gets as far as the orderer's certificate.
  findings.expectOutput(await inPod("bar-org5-example-com-0", verbose), "x509");
  findings.expectOutput(await inPod(name, verbose), "127.0.0.1:1: connect: connection refused");
  const lookup = "busybox nslookup orderer0-example-com.fabric.svc.cluster.local";
  findings.expectOutput(await inPod("bar-org5-example-com-0", lookup), address);
  findings.expect(!(await inPod(name, lookup)).includes(address), "the copy resolves an orderer's name");
}

/** Kills a rehearsal as soon as it has created the pod that runs a node, instead of `sleep`. */
async function killDuringCopy({ testEnv }: ScenarioContext, name: string): Promise<void> {
  const child = testEnv.stack.spawnConsortium("backup", "rehearse", "--yes");
  for (const stream of [child.stdout, child.stderr]) stream?.resume();
  await poll(
    { pauseMs: 200 },
    () =>
      kubectlInNamespace(`get pod/${name} --ignore-not-found --output=jsonpath={.spec.containers[0].args}`),
    (args) => args !== "" || child.exitCode !== null,
  );
  child.kill("SIGKILL");
  await kubectlInNamespace(`wait --for=condition=Ready pod/${name} --timeout=60s`);
}

async function expectPassed({ testEnv: { stack }, findings }: ScenarioContext): Promise<void> {
  const latest = (await stack.consortium<RehearsedBackup[]>("backup", "list")).at(-1);
  findings.expect(latest?.rehearsal?.result === "passed", `backup list shows ${JSON.stringify(latest)}`);
}

export const podsRehearsed: Scenario = {
  name: "kubernetes-rehearsed",
  title: "a backup is rehearsed under load; a rehearsal is killed; a quota leaves no room for a copy",
  holds:
    "the first passes, and changes no pod; a copy is isolated without NetworkPolicies; nothing is left; the lack of room records no result",
  starts: "network",
  testEnv: "kubernetes",
  run: (stage) =>
    withBackups(stage, async () => {
      const { testEnv, findings } = stage;
      const { stack } = testEnv;
      await addNotes(testEnv);
      await writeNote(testEnv);
      await underLoad("kubernetes-rehearsed", stage, async () => {
        await stack.consortium("backup", "create", "--yes");
        const before = await objects();
        const expectNothingLeft = async (seconds: number) => {
          const isDone = (found: string, elapsedMs: number) => found === before || elapsedMs > seconds * 1000;
          const found = await poll({ pauseMs: 2000 }, objects, isDone);
          findings.expect(found === before, await kubectlInNamespace("get pods,pvc,jobs,networkpolicies"));
        };
        const begun = Date.now();
        await stack.consortium(...documented("backup.md", /^backup rehearse/));
        findings.note(`the rehearsal took ${Math.round((Date.now() - begun) / 1000)} s`);
        await expectNothingLeft(0);

        await killDuringCopy(stage, "bar-org5-example-com-rehearsal-0");
        await expectIsolated(stage, "bar-org5-example-com-rehearsal-0");
        await expectNothingLeft(180);

        await kubectlInNamespace("create quota full --hard=pods=1");
        await kubectlInNamespace("wait --for=jsonpath={.status.used.pods} quota/full --timeout=60s");
        const { stdout, stderr } = await stack.tryConsortium("backup", "rehearse", "--yes");
        await kubectlInNamespace("delete quota full");
        findings.expectOutput(stdout + stderr, "exceeded quota");
        await expectNothingLeft(60);
      });
      await expectPassed(stage);
    }),
};

export const kafkaPodsRehearsed: Scenario = {
  name: "kubernetes-kafka-rehearsed",
  title: "a backup of a network on Kafka is rehearsed",
  holds: "every saved broker, ZooKeeper server, orderer and peer is checked, and the backup passes",
  starts: "network",
  testEnv: "kubernetesKafka",
  run: (stage) =>
    withBackups(stage, async () => {
      const { stack } = stage.testEnv;
      await stack.consortium("backup", "create", "--yes");
      const begun = Date.now();
      await stack.consortium("backup", "rehearse", "--yes");
      stage.findings.note(`the rehearsal took ${Math.round((Date.now() - begun) / 1000)} s`);
      await expectPassed(stage);
    }),
};
