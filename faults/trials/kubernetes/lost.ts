import { kubectl, tryKubectl } from "../../../lab/kubernetes/kubectl.js";
import { onMachine } from "../../../lab/kubernetes/on-machine.js";
import { cutPower } from "../../../lab/kubernetes/power.js";
import type { StatusReport } from "../../../topology/status/report.js";
import { healCluster, inNamespace, nodeOf, podNamed, volumeOf } from "../../cluster.js";
import { type Episode, inEpisodes } from "../../episodes.js";
import { leadingOrderer } from "../../orderers.js";
import type { Trial } from "../../trial.js";
import { untilGood, untilStatus } from "./status.js";

/** Deletes the first pod of a role. */
export const podDeleted = (role: string): Episode => ({
  title: `a pod is deleted: ${role}`,
  interrupts: true,
  async run({ bed }) {
    const [pod] = (await inNamespace(`get pods --selector=consortium.role=${role} --output=name`)).split(
      "\n",
    );
    await inNamespace(`delete ${pod}`);
    await untilGood(bed);
  },
});

const leaderDeleted: Episode = {
  title: "a pod is deleted: the orderer leader",
  interrupts: true,
  async run({ bed }) {
    await inNamespace(`delete ${podNamed(await leadingOrderer(bed))}`);
    await untilGood(bed);
  },
};

/** The first peer has its CouchDB in its pod. */
export const podsDeleted: Trial = inEpisodes(
  {
    name: "kubernetes-pods-deleted",
    title: "a pod of each role is deleted",
    holds: "each pod recovers automatically with its data, and nothing is lost",
    bed: "kubernetes",
  },
  [leaderDeleted, podDeleted("peer"), podDeleted("chaincode")],
);

/** The second node holds the last peer of Org5 and its chaincode. */
export const drained: Episode = {
  title: "a node is drained, and the drain of a second one is blocked",
  interrupts: true,
  async run({ bed, findings }, load) {
    const [first, second] = [await nodeOf("bar.org5.example.com"), await nodeOf("foo27.org5.example.com")];
    await inNamespace("wait --for=condition=Ready pods --all --timeout=120s");
    await kubectl(["drain", first, "--delete-emptydir-data", "--timeout=180s"]);
    await load.commits(8, 120);
    const { stderr } = await tryKubectl(["drain", second, "--delete-emptydir-data", "--timeout=15s"]);
    for (const member of ["orderer", "foo27-org5-example-com-0", "foo27-org5-example-com-\\d{4}"])
      findings.expect(
        new RegExp(`pods/"${member}.*disruption budget`).test(stderr),
        `no disruption budget protected ${member}: ${stderr}`,
      );
    // The load would fail over to the other organisation's peer, so `status` calls the chaincode on this one.
    const { services } = JSON.parse((await bed.stack.ask("status", "*foo27*")).stdout) as StatusReport;
    findings.expect(
      services.some(({ role, says }) => role === "chaincode" && says === "answers"),
      `Org5 cannot endorse during the second drain: ${JSON.stringify(services)}`,
    );
    await healCluster();
    await untilGood(bed);
  },
};

const powerOff: Episode = {
  title: "the leader's node loses power until the cluster marks it as unreachable, then recovers",
  interrupts: true,
  async run({ bed }, load) {
    const node = await nodeOf(await leadingOrderer(bed));
    await cutPower(node);
    await kubectl(["wait", "--for=condition=Ready=Unknown", `node/${node}`, "--timeout=180s"]);
    await load.commits(8, 120);
    await healCluster();
    await untilGood(bed);
  },
};

/** Node maintenance and node failure. */
export const nodeLost: Trial = inEpisodes(
  {
    name: "kubernetes-node-lost",
    title: "a node is drained; a node loses power",
    holds:
      "applications continue, disruption budgets block a second drain, all pods recover automatically, and nothing is lost",
    bed: "kubernetes",
  },
  [drained, powerOff],
);

const emptied: Episode = {
  title: "an orderer's volume is emptied: its pod does not start until it is replaced",
  interrupts: true,
  async run({ bed }) {
    const member = "orderer1.example.com";
    const [node, volume] = [await nodeOf(member), await volumeOf(member)];
    await bed.stack.consortium("stop", member, "--yes");
    await onMachine(node, `rm -r ${volume}/data`);
    await inNamespace("scale statefulset/orderer1-example-com --replicas=1");
    await untilStatus(bed, "the alarm volume-emptied", ({ alarms }) => "volume-emptied" in alarms);
    await bed.stack.consortium("replace", member, "--yes");
    await untilGood(bed);
  },
};

const claimDeleted: Episode = {
  title: "a peer's claim is deleted: pulumi up refuses until it is replaced",
  interrupts: true,
  async run({ bed, findings }) {
    const member = "foo27.org5.example.com";
    await inNamespace(`delete pvc/${bed.stack.name}-foo27-org5-example-com-ledger ${podNamed(member)}`);
    findings.expectSaid(
      await bed.refusal("up", "--skip-preview", "--refresh"),
      "data of its members is gone",
    );
    await bed.stack.consortium("replace", member, "--yes");
    await untilGood(bed);
  },
};

/** Both kinds of data loss. */
export const volumesLost: Trial = inEpisodes(
  {
    name: "kubernetes-volumes-lost",
    title: "a volume is emptied; a claim is deleted",
    holds: "no member starts empty before ./consortium replace, and nothing is lost",
    bed: "kubernetes",
  },
  [emptied, claimDeleted],
);
