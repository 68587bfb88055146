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

/** Name and uid of the pods of a quorum, the oldest first. */
async function podsOf(quorum: string): Promise<string[]> {
  const listed = await inNamespace(
    `get pods --selector=consortium.quorum=${quorum} --sort-by=.metadata.creationTimestamp --no-headers --output=custom-columns=:.metadata.name,:.metadata.uid`,
  );
  return listed.trim().split("\n");
}

/** The pods of a quorum that some work has replaced, in that order. */
async function replacedBy(quorum: string, work: () => Promise<unknown>): Promise<string[]> {
  const before = await podsOf(quorum);
  await work();
  return (await podsOf(quorum))
    .filter((pod) => !before.includes(pod))
    .map((pod) => `pod/${pod.split(" ")[0]}`);
}

const orderersRolled: Episode = {
  title: "all orderers get new pods, the leader last",
  interrupts: true,
  async run({ bed, findings }) {
    const leader = podNamed(await leadingOrderer(bed));
    await bed.change(otherLogLevel);
    const order = await replacedBy("orderers", () => bed.up());
    findings.expect(
      order.length === 3 && order.at(-1) === leader,
      `${leader} led; replaced were ${order.join(", ")}`,
    );
  },
};

const peersRolled: Episode = {
  title: "both peers of an organisation get new pods",
  interrupts: true,
  async run({ bed, findings }) {
    const placed = { server: "cluster", logLevel: "gossip=warn:info" };
    await bed.change((config) => {
      organizationOf(config, "Org5").peers = { bar: placed, foo27: { ...placed } };
    });
    findings.expect(
      (await replacedBy("peers-org5", () => bed.up())).length === 2,
      "not both peers were replaced",
    );
  },
};

const hibernated: Episode = {
  title: "hibernate, and wake",
  interrupts: true,
  async run({ bed, findings }) {
    await bed.stack.consortium("hibernate", "--yes");
    findings.expect((await inNamespace("get pods --output=name")) === "", "pods run in a hibernated network");
    findings.expect((await bed.stack.ask("status")).code === 3, "status does not say that it is hibernated");
    findings.expect((await bed.stack.ask("drift")).code === 0, "drift does not accept the sleep");
    const { heights } = await bed.stack.consortium<WakeReport>("wake");
    findings.expect(
      heights.length >= 6 && heights.every(({ kept }) => kept),
      "not every ledger has proved its height",
    );
    findings.note(
      `heights before and after the sleep: ${heights.map(({ before, now }) => `${before} → ${now}`).join(", ")}`,
    );
  },
};

/** What replaces every pod. */
export const podsRolled: Trial = inEpisodes(
  {
    name: "kubernetes-rolled",
    title: "orderers and peers get new pods; the network is hibernated and woken",
    holds: "the leader goes last, every height is kept, and nothing is lost",
    bed: "kubernetes",
  },
  [orderersRolled, peersRolled, hibernated],
);

/** Ends at once: it does not find its identity. */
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
  title: "a new image of the orderers does not start, and is taken back",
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
    findings.expect((await bed.stack.ask("status")).code === 0, "the network is not good after the way back");
  },
};

const upgraded: Episode = {
  title: "CouchDB goes from 3.2.2 to 3.3.1",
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

/** Table 2-8 of the BCS guide: update and roll back. */
export const imagesChanged: Trial = inEpisodes(
  {
    name: "kubernetes-upgraded",
    title: "an image fails and is rolled back; another one is upgraded",
    holds: "the failure stops at the first member and shows its log, and nothing is lost",
    bed: "kubernetes",
  },
  [rolledBack, upgraded],
);

/** The same edits as on servers. */
export const clusterChanged: Trial = inEpisodes(
  {
    name: "kubernetes-changed",
    title: "organisations, peers, channels, batch and chaincode change under load",
    holds: "nothing is lost, every orderer shows each change, and no call fails",
    bed: "kubernetes",
  },
  [organizationAdded, organizationRemoved, peerAdded, channelAdded, batchChanged, chaincodeUpgraded].map(
    (change) => applied(change),
  ),
);

const brokersRolled: Episode = {
  title: "all brokers get new pods",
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
      "pods of ZooKeeper, Kafka and the orderers are deleted or replaced; all is taken down with its data kept",
    holds: "nothing is lost, the network comes back on its claims, and purge leaves nothing",
    bed: "kubernetesKafka",
  },
  [...["zookeeper", "kafka", "orderer"].map(podDeleted), brokersRolled],
);

/** The teardown comes after the load: the load balancers get other addresses. */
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
