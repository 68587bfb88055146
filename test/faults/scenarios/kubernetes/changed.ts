import { buildFabricImageSet } from "../../../../dev/lab/images/build.js";
import { couchdbImage } from "../../../../dev/lab/images/couchdb/image.js";
import { fabricOrderer } from "../../../../dev/lab/images/fabric-orderer/image.js";
import type { WakeReport } from "../../../../src/operations/power/hibernation.js";
import { applyChange, chaincodeUpgraded } from "../../changes.js";
import { importOnAllNodes, kubectlInNamespace, podNamed } from "../../cluster.js";
import { changeOrdererLogLevel, useArchives, withMycc } from "../../edits.js";
import { type Episode, episodeScenario } from "../../episodes.js";
import { findOrdererLeader } from "../../orderers.js";
import { withoutMsp } from "../../releases.js";
import type { Scenario } from "../../scenario.js";
import { fromBinary } from "../../source.js";
import { podDeleted } from "./lost.js";
import { withRegistry } from "./registry.js";
import { waitForHealthyStatus } from "./status.js";

/** Returns the name and UID of each pod in a quorum, oldest first. */
async function listPods(quorum: string): Promise<string[]> {
  const listed = await kubectlInNamespace(
    `get pods --selector=consortium.quorum=${quorum} --sort-by=.metadata.creationTimestamp --no-headers --output=custom-columns=:.metadata.name,:.metadata.uid`,
  );
  return listed.trim().split("\n");
}

/** Returns the pods of a quorum that `work` replaced, in replacement order. */
async function replacedBy(quorum: string, work: () => Promise<unknown>): Promise<string[]> {
  const before = await listPods(quorum);
  await work();
  return (await listPods(quorum))
    .filter((pod) => !before.includes(pod))
    .map((pod) => `pod/${pod.split(" ")[0]}`);
}

const orderersRolled: Episode = {
  title: "all orderer pods are replaced, the leader last",
  interrupts: true,
  async run({ testEnv, findings }) {
    const leader = podNamed(await findOrdererLeader(testEnv));
    await testEnv.configurePermanently(changeOrdererLogLevel);
    const order = await replacedBy("orderers", () => testEnv.up());
    findings.expect(
      order.length === 3 && order.at(-1) === leader,
      `leader: ${leader}; replacement order: ${order.join(", ")}`,
    );
  },
};

const hibernated: Episode = {
  title: "the network hibernates and wakes",
  interrupts: true,
  async run({ testEnv, findings }) {
    await testEnv.stack.consortium("network", "hibernate", "--yes");
    findings.expect(
      (await kubectlInNamespace("get pods --output=name")) === "",
      "pods are still running although the network is hibernated",
    );
    findings.expect(
      (await testEnv.stack.tryConsortium("status")).code === 3,
      "status does not report the hibernation",
    );
    findings.expect(
      (await testEnv.stack.tryConsortium("drift")).code === 0,
      "the hibernated network has drift",
    );
    const { heights } = await testEnv.stack.consortium<WakeReport>("network", "wake");
    findings.expect(
      heights.length >= 6 && heights.every(({ kept }) => kept),
      "wake did not verify every ledger's height",
    );
    findings.note(
      `heights before and after hibernation: ${heights.map(({ before, now }) => `${before} → ${now}`).join(", ")}`,
    );
  },
};

/** An orderer image that exits immediately because its MSP directory is missing. */
const brokenOrderer = withoutMsp(fabricOrderer, "ORDERER_GENERAL_LOCALMSPDIR");

const rolledBack: Episode = {
  title: "a new orderer image fails to start and is rolled back",
  interrupts: true,
  async run({ testEnv, findings }) {
    const archives = await buildFabricImageSet(
      "broken",
      [brokenOrderer, couchdbImage("3.2.2")],
      findings.logProgress,
    );
    await importOnAllNodes(archives, brokenOrderer.name);
    const touched = await replacedBy("orderers", async () => {
      await testEnv.configure((config) => useArchives(config, archives));
      findings.expectOutput(
        await testEnv.pulumiError("up", "--skip-preview"),
        "panic: Failed to get local msp config",
      );
      await testEnv.configure();
      await testEnv.up();
    });
    findings.expect(touched.length === 1, `the broken image reached ${touched.join(", ")}`);
    findings.expect(
      (await testEnv.stack.tryConsortium("status")).code === 0,
      "the network is unhealthy after the rollback",
    );
  },
};

const upgraded: Episode = {
  title: "CouchDB is upgraded from 3.2.2 to 3.3.1",
  interrupts: true,
  async run({ testEnv, findings }) {
    const archives = await buildFabricImageSet(
      "couchdb-3.3-cluster",
      [couchdbImage("3.3.1")],
      findings.logProgress,
    );
    await importOnAllNodes(archives, "couchdb");
    await testEnv.configurePermanently((config) => useArchives(config, archives));
    await testEnv.up();
    for (const peer of ["bar", "foo27"])
      findings.expectOutput(
        await kubectlInNamespace(`logs ${peer}-org5-example-com-0 --container=couchdb`),
        "CouchDB 3.3.1",
      );
  },
};

const builtFromSource: Episode = {
  title: "the chaincode is built from source and pushed to a registry; its source is then edited",
  run: ({ testEnv, findings }) =>
    withRegistry(testEnv, async (address) => {
      const repository = `${address}/apps/mycc`;
      const deployed = new Set<string>();
      for (const variant of ["cluster", "cluster-edited"]) {
        await testEnv.configurePermanently(withMycc(fromBinary(variant, { repository })));
        await testEnv.up("--skip-preview=false");
        const images = await kubectlInNamespace(
          "get deployments --output=jsonpath={.items[*].spec.template.spec.containers[0].image}",
        );
        for (const image of images.split(" ")) deployed.add(image);
      }
      findings.expect(
        deployed.size === 2 && [...deployed].every((image) => image.startsWith(repository)),
        `the chaincodes ran ${[...deployed].join(", ")}`,
      );
    }),
};

/** Covers table 2-8 of the Huawei BCS user guide: update and rollback. */
export const imagesChanged: Scenario = episodeScenario(
  {
    name: "kubernetes-upgraded",
    title:
      "an orderer image fails to start and is rolled back; orderers and CouchDB are updated; the chaincode is built from source and upgraded; the network hibernates",
    holds:
      "the rolling update stops at the first member and shows that member's log, the leader is replaced last, and nothing is lost",
    testEnv: "kubernetes",
  },
  [rolledBack, orderersRolled, upgraded, builtFromSource, applyChange(chaincodeUpgraded), hibernated],
);

const onKafka = episodeScenario(
  {
    name: "kubernetes-kafka",
    title: "ZooKeeper, Kafka and orderer pods are deleted; the stack is destroyed with its data retained",
    holds: "nothing is lost, the network is restored from its PVCs, and purge leaves nothing",
    testEnv: "kubernetesKafka",
  },
  ["zookeeper", "kafka", "orderer"].map(podDeleted),
);

/** The teardown runs after the load, because the load balancers get new addresses. */
export const kafkaInPods: Scenario = {
  ...onKafka,
  async run(stage) {
    const { testEnv, findings } = stage;
    await onKafka.run(stage);
    const before = await testEnv.stack.tryConsortium("ledger", "verify");
    findings.expectOutput(await testEnv.pulumiError("destroy", "--yes"), "protected");
    findings.expectOutput(
      await testEnv.pulumiError("destroy", "--yes", "--skip-preview"),
      "No service was stopped",
    );
    await testEnv.destroyUnprotected();
    findings.expect(
      (await kubectlInNamespace("get statefulsets,secrets --output=name")) === "",
      "the teardown left workloads or keys",
    );
    await testEnv.up();
    await waitForHealthyStatus(testEnv);
    const after = await testEnv.stack.tryConsortium("ledger", "verify");
    findings.expect(
      after.code === 0 && after.stdout === before.stdout,
      `verify printed ${before.stdout} before the teardown and ${after.stdout} after it`,
    );
    await testEnv.reset();
  },
};
