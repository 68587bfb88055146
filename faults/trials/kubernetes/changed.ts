import { fabricImagesWith } from "../../../lab/images/build.js";
import { couchdbImage } from "../../../lab/images/couchdb/image.js";
import { fabricOrderer } from "../../../lab/images/fabric-orderer/image.js";
import type { LabImage } from "../../../lab/images/image.js";
import type { WakeReport } from "../../../ops/wake.js";
import {
  applied,
  batchChanged,
  chaincodeUpgraded,
  channelAdded,
  organizationAdded,
  organizationRemoved,
  peerAdded,
} from "../../changes.js";
import { importEverywhere, inNamespace, podNamed } from "../../cluster.js";
import { organizationOf, otherLogLevel, useArchives } from "../../edits.js";
import { type Episode, inEpisodes } from "../../episodes.js";
import { leadingOrderer } from "../../orderers.js";
import type { Trial } from "../../trial.js";
import { podDeleted } from "./lost.js";
import { untilGood } from "./status.js";

/** Returns the name and UID of each pod in a quorum, oldest first. */
async function podsOf(quorum: string): Promise<string[]> {
  const listed = await inNamespace(
    `get pods --selector=consortium.quorum=${quorum} --sort-by=.metadata.creationTimestamp --no-headers --output=custom-columns=:.metadata.name,:.metadata.uid`,
  );
  return listed.trim().split("\n");
}

/** Returns the pods of a quorum that `work` replaced, in replacement order. */
async function replacedBy(quorum: string, work: () => Promise<unknown>): Promise<string[]> {
  const before = await podsOf(quorum);
  await work();
  return (await podsOf(quorum))
    .filter((pod) => !before.includes(pod))
    .map((pod) => `pod/${pod.split(" ")[0]}`);
}

const orderersRolled: Episode = {
  title: "all orderer pods are replaced, the leader last",
  interrupts: true,
  async run({ bed, findings }) {
    const leader = podNamed(await leadingOrderer(bed));
    await bed.change(otherLogLevel);
    const order = await replacedBy("orderers", () => bed.up());
    findings.expect(
      order.length === 3 && order.at(-1) === leader,
      `leader: ${leader}; replacement order: ${order.join(", ")}`,
    );
  },
};

const peersRolled: Episode = {
  title: "both peer pods of an organisation are replaced",
  interrupts: true,
  async run({ bed, findings }) {
    const placed = { server: "cluster", logLevel: "gossip=warn:info" };
    await bed.change((config) => {
      organizationOf(config, "Org5").peers = { bar: placed, foo27: { ...placed } };
    });
    findings.expect(
      (await replacedBy("peers-org5", () => bed.up())).length === 2,
      "expected both peers to be replaced",
    );
  },
};

const hibernated: Episode = {
  title: "the network hibernates and wakes",
  interrupts: true,
  async run({ bed, findings }) {
    await bed.stack.consortium("hibernate", "--yes");
    findings.expect((await inNamespace("get pods --output=name")) === "", "pods run in a hibernated network");
    findings.expect((await bed.stack.ask("status")).code === 3, "status does not report the hibernation");
    findings.expect((await bed.stack.ask("drift")).code === 0, "the hibernated network has drift");
    const { heights } = await bed.stack.consortium<WakeReport>("wake");
    findings.expect(
      heights.length >= 6 && heights.every(({ kept }) => kept),
      "wake did not verify every ledger's height",
    );
    findings.note(
      `heights before and after hibernation: ${heights.map(({ before, now }) => `${before} → ${now}`).join(", ")}`,
    );
  },
};

/** Operations that replace every pod. */
export const podsRolled: Trial = inEpisodes(
  {
    name: "kubernetes-rolled",
    title: "orderer and peer pods are replaced; the network hibernates and wakes",
    holds: "the leader is replaced last, every height is retained, and nothing is lost",
    bed: "kubernetes",
  },
  [orderersRolled, peersRolled, hibernated],
);

/** Exits immediately because its MSP directory is missing. */
const brokenOrderer: LabImage = {
  ...fabricOrderer,
  version: "broken",
  async content(onLine) {
    const { config, layers } = await fabricOrderer.content(onLine);
    return {
      layers,
      config: { ...config, command: ["env", "ORDERER_GENERAL_LOCALMSPDIR=/nowhere", "orderer"] },
    };
  },
};

const rolledBack: Episode = {
  title: "a new orderer image fails to start and is rolled back",
  interrupts: true,
  async run({ bed, findings }) {
    const archives = await fabricImagesWith("broken", [brokenOrderer, couchdbImage("3.2.2")], findings.say);
    await importEverywhere(archives, brokenOrderer.name);
    const touched = await replacedBy("orderers", async () => {
      await bed.configure((config) => useArchives(config, archives));
      findings.expectSaid(await bed.refusal("up", "--skip-preview"), "panic: Failed to get local msp config");
      await bed.configure();
      await bed.up();
    });
    findings.expect(touched.length === 1, `the broken image reached ${touched.join(", ")}`);
    findings.expect((await bed.stack.ask("status")).code === 0, "the network is unhealthy after the rollback");
  },
};

const upgraded: Episode = {
  title: "CouchDB is upgraded from 3.2.2 to 3.3.1",
  interrupts: true,
  async run({ bed, findings }) {
    const archives = await fabricImagesWith("couchdb-3.3", [couchdbImage("3.3.1")], findings.say);
    await importEverywhere(archives, "couchdb");
    await bed.change((config) => useArchives(config, archives));
    await bed.up();
    for (const peer of ["bar", "foo27"])
      findings.expectSaid(
        await inNamespace(`logs ${peer}-org5-example-com-0 --container=couchdb`),
        "CouchDB 3.3.1",
      );
  },
};

/** Covers table 2-8 of the Huawei BCS user guide: update and rollback. */
export const imagesChanged: Trial = inEpisodes(
  {
    name: "kubernetes-upgraded",
    title: "an image fails and is rolled back; another one is upgraded",
    holds: "the rolling update stops at the first member and shows its log, and nothing is lost",
    bed: "kubernetes",
  },
  [rolledBack, upgraded],
);

/** The same edits as on servers. */
export const clusterChanged: Trial = inEpisodes(
  {
    name: "kubernetes-changed",
    title: "organisations, peers, channels, batch size and chaincode change under load",
    holds: "nothing is lost, every orderer shows each change, and no call fails",
    bed: "kubernetes",
  },
  [organizationAdded, organizationRemoved, peerAdded, channelAdded, batchChanged, chaincodeUpgraded].map(
    (change) => applied(change),
  ),
);

const brokersRolled: Episode = {
  title: "all broker pods are replaced",
  interrupts: true,
  async run({ bed, findings }) {
    await bed.change((config) => {
      config["consortium:fabric"].ordering.kafkaProperties = { "num.io.threads": 4 };
    });
    findings.expect(
      (await replacedBy("kafka", () => bed.up())).length === 4,
      "not all brokers were replaced",
    );
  },
};

const onKafka = inEpisodes(
  {
    name: "kubernetes-kafka",
    title:
      "ZooKeeper, Kafka and orderer pods are deleted or replaced; the stack is destroyed with its data retained",
    holds: "nothing is lost, the network is restored from its claims, and purge leaves nothing",
    bed: "kubernetesKafka",
  },
  [...["zookeeper", "kafka", "orderer"].map(podDeleted), brokersRolled],
);

/** The teardown runs after the load, because the load balancers get new addresses. */
export const kafkaInPods: Trial = {
  ...onKafka,
  async run(stage) {
    const { bed, findings } = stage;
    await onKafka.run(stage);
    const before = await bed.stack.ask("verify");
    findings.expectSaid(await bed.refusal("destroy", "--yes"), "protected");
    await bed.down();
    findings.expect(
      (await inNamespace("get statefulsets,secrets --output=name")) === "",
      "the teardown left workloads or keys",
    );
    await bed.up();
    await untilGood(bed);
    const after = await bed.stack.ask("verify");
    findings.expect(
      after.code === 0 && after.stdout === before.stdout,
      `the ledgers were ${before.stdout} and are ${after.stdout}`,
    );
    await bed.nothing();
  },
};
