import { dirname } from "node:path";
import { attempt } from "../../../hosts/process.js";
import { kubectlLine } from "../../../lab/kubernetes/kubectl.js";
import { objectName } from "../../../topology/placement/kubernetes.js";
import { inNamespace, podNamed, volumeOf } from "../../cluster.js";
import { organizationOf } from "../../edits.js";
import { type Episode, inEpisodes } from "../../episodes.js";
import type { Trial } from "../../trial.js";
import { disksLost, expectFailure, majorityRestored } from "../quorum-lost.js";
import { untilGood, untilStatus } from "./status.js";

const peer = "foo27.org5.example.com";

const chaincodeStopped: Episode = {
  title: "one peer's chaincode is stopped: the organisation's other peer is not restarted",
  interrupts: true,
  async run(stage) {
    const { stack } = stage.bed;
    await stack.consortium("stop", "mycc-*-bar.org5.example.com", "--yes");
    await expectFailure(stage, `restart ${peer} --yes`, "./consortium start 'role:chaincode'");
    await expectFailure(stage, `stop mycc-*-${peer} --yes`, "no other peer serves chaincode mycc");
    await stack.consortium("start", "role:chaincode");
    await stack.consortium("restart", peer, "--dry-run");
  },
};

const claimTerminating: Episode = {
  title:
    "a running peer's claim is deleted: no command terminates its pod, and the alarm's remedy retains the volume",
  interrupts: true,
  async run(stage) {
    const { bed, findings } = stage;
    const volume = await volumeOf(peer);
    await inNamespace(`delete pvc/${bed.stack.name}-${objectName(peer)}-ledger --wait=false`);
    const commands = [
      `restart ${peer} --yes`,
      `stop ${peer} --force --yes`,
      `replace ${peer} --with-data --yes`,
    ];
    for (const command of [...commands, "hibernate --yes", "drift", "check"])
      await expectFailure(stage, command, "being deleted");
    await bed.configure((config) => {
      organizationOf(config, "Org5").peers = {
        foo27: { server: "cluster", logLevel: "warn" },
        bar: "cluster",
      };
    });
    await expectFailure(stage, "pulumi up", "being deleted");
    await bed.configure();

    const report = await untilStatus(bed, "the alarm", ({ alarms }) => "claim-terminating" in alarms);
    const says = report.findings.find(({ alarm }) => alarm === "claim-terminating")?.says ?? "";
    const [, remedy = "false"] = /To keep the data: (.*) && pulumi up --refresh$/.exec(says) ?? [];
    const { code, stderr } = await attempt([
      "sh",
      "-c",
      `PATH=${dirname(kubectlLine([])[0])}:$PATH; ${remedy}`,
    ]);
    if (code !== 0) throw new Error(`${says}\n${stderr}`);
    await bed.up("--refresh");
    await untilGood(bed);
    findings.expect((await volumeOf(peer)) === volume, "the peer has a different volume");
  },
};

/** Pods that must not be terminated. */
export const podsProtected: Trial = inEpisodes(
  {
    name: "kubernetes-pods-protected",
    title: "a chaincode is stopped; a claim is deleted while its pod runs",
    holds: "no command stops the last peer with a chaincode or completes the deletion; the volume is retained",
    bed: "kubernetes",
  },
  [chaincodeStopped, claimTerminating],
);

/** The loss of a Raft majority on a cluster. */
export const podQuorumLost: Trial = inEpisodes(
  {
    name: "kubernetes-quorum-lost",
    title: "a majority of the Raft orderers loses its claims, or is restored from backups, under load",
    holds: "no command forks the chain; recover-quorum resumes after a kill and loses nothing",
    bed: "kubernetes",
  },
  [
    disksLost((bed, name) =>
      inNamespace(`delete pvc/${bed.stack.name}-${objectName(name)}-ledger ${podNamed(name)}`),
    ),
    majorityRestored,
  ],
);
