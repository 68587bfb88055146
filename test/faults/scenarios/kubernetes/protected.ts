import { dirname } from "node:path";
import { kubectlLine } from "../../../../dev/lab/kubernetes/kubectl.js";
import { objectName } from "../../../../src/runtime/kubernetes/names.js";
import { tryRun } from "../../../../src/runtime/process.js";
import { findVolumePath, kubectlInNamespace, podNamed } from "../../cluster.js";
import { organizationOf } from "../../edits.js";
import { type Episode, episodeScenario } from "../../episodes.js";
import type { Scenario } from "../../scenario.js";
import { disksLost, expectFailure, majorityRestored } from "../quorum-lost.js";
import { emptied } from "./lost.js";
import { waitForHealthyStatus, waitForStatus } from "./status.js";

const peer = "foo27.org5.example.com";

const chaincodeStopped: Episode = {
  title: "while one peer's chaincode is stopped, restarting the organisation's other peer is refused",
  interrupts: true,
  async run(stage) {
    const { stack } = stage.testEnv;
    await stack.consortium("service", "stop", "mycc-*-bar.org5.example.com", "--yes");
    await expectFailure(
      stage,
      `service restart ${peer} --yes`,
      "npx consortium service start 'role:chaincode'",
    );
    await expectFailure(stage, `service stop mycc-*-${peer} --yes`, "no other peer serves chaincode mycc");
    await stack.consortium("service", "start", "role:chaincode");
    await stack.consortium("service", "restart", peer, "--dry-run");
  },
};

const claimTerminating: Episode = {
  title:
    "a running peer's PVC is deleted: no command terminates the peer's pod, and the alarm's remedy retains the volume",
  interrupts: true,
  async run(stage) {
    const { testEnv, findings } = stage;
    const volume = await findVolumePath(peer);
    await kubectlInNamespace(`delete pvc/${testEnv.stack.name}-${objectName(peer)}-ledger --wait=false`);
    const commands = [
      `service restart ${peer} --yes`,
      `service stop ${peer} --accept outage --yes`,
      `recover node ${peer} --with-data --yes`,
    ];
    for (const command of [...commands, "network hibernate --yes", "drift", "check"])
      await expectFailure(stage, command, "being deleted");
    await testEnv.configure((config) => {
      organizationOf(config, "Org5").peers = {
        foo27: { server: "cluster", logLevel: "warn" },
        bar: "cluster",
      };
    });
    await expectFailure(stage, "pulumi up", "being deleted");
    await testEnv.configure();

    const report = await waitForStatus(testEnv, "the alarm", ({ alarms }) => "claim-terminating" in alarms);
    const message = report.findings.find(({ alarm }) => alarm === "claim-terminating")?.message ?? "";
    const [, remedy = "false"] = /To keep the data, run: (.*) && pulumi up --refresh$/.exec(message) ?? [];
    const { code, stderr } = await tryRun([
      "sh",
      "-c",
      `PATH=${dirname(kubectlLine([])[0])}:$PATH; ${remedy}`,
    ]);
    if (code !== 0) throw new Error(`${message}\n${stderr}`);
    await testEnv.up("--refresh");
    await waitForHealthyStatus(testEnv);
    findings.expect((await findVolumePath(peer)) === volume, "the peer has a different volume");
    // The remedy has set Retain, with which the volume would outlive the stack.
    const [name] = /pvc-[\da-f-]+/.exec(remedy) ?? [];
    await kubectlInNamespace(`patch pv ${name} -p {"spec":{"persistentVolumeReclaimPolicy":"Delete"}}`);
  },
};

/** Checks that commands refuse to terminate a pod if that would cause an outage or data loss. */
export const podsProtected: Scenario = episodeScenario(
  {
    name: "kubernetes-pods-protected",
    title: "a chaincode is stopped; a PVC is deleted while its pod runs; a volume is emptied",
    holds:
      "no command stops the last peer that serves a chaincode or lets the PVC deletion complete; the volume is retained; no member starts empty",
    testEnv: "kubernetes",
  },
  [chaincodeStopped, claimTerminating, emptied],
);

/** The loss of a Raft majority on a cluster. */
export const podQuorumLost: Scenario = episodeScenario(
  {
    name: "kubernetes-quorum-lost",
    title: "a majority of the Raft orderers lose their PVCs, or are restored from backups, under load",
    holds: "no command forks the chain; recover quorum resumes after a kill and loses nothing",
    testEnv: "kubernetes",
  },
  [
    disksLost((testEnv, name) =>
      kubectlInNamespace(`delete pvc/${testEnv.stack.name}-${objectName(name)}-ledger ${podNamed(name)}`),
    ),
    majorityRestored,
  ],
);
