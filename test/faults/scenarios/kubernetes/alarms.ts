import { type ChildProcess, spawn } from "node:child_process";
import { freemem, totalmem } from "node:os";
import { kubectl } from "../../../../dev/lab/kubernetes/kubectl.js";
import { controlPlane } from "../../../../dev/lab/kubernetes/machines.js";
import { runOnMachine } from "../../../../dev/lab/kubernetes/on-machine.js";
import { cutPower } from "../../../../dev/lab/kubernetes/power.js";
import { findNode, findVolumePath, healCluster, kubectlInNamespace, podNamed } from "../../cluster.js";
import type { Scenario } from "../../scenario.js";
import type { TestEnvironment } from "../../test-environment.js";
import { waitForHealthyStatus, waitForStatus } from "./status.js";

/** A fault and the alarms that it must raise. */
interface AlarmCase {
  readonly title: string;
  readonly alarms: readonly string[];
  /** Injects the fault. @returns a function that repairs it */
  inject(testEnv: TestEnvironment): Promise<() => Promise<unknown>>;
}

const orderer = "orderer2.example.com";
const peer = "peer0.org1.example.com";
const withCouchdb = "foo27.org5.example.com";

/** Stops a member, runs a script in its volume, and starts it without waiting. */
async function whileStopped(
  testEnv: TestEnvironment,
  member: string,
  script: (volume: string) => string,
): Promise<void> {
  const node = await findNode(member);
  const volume = await findVolumePath(member);
  await testEnv.stack.consortium("service", "stop", member, "--accept=outage", "--yes");
  await runOnMachine(node, script(volume));
  await kubectlInNamespace(`scale statefulset/${(await testEnv.service(member)).server} --replicas=1`);
}

/** Allocates memory until 83 % of this machine's memory is in use. The OOM killer targets this process first. */
function memoryHog(): ChildProcess {
  const blocks = Math.ceil((freemem() - 0.17 * totalmem()) / 2 ** 26);
  const program = `globalThis.held = Array.from({ length: ${blocks} }, () => Buffer.alloc(2 ** 26, 1)); process.stdin.resume()`;
  return spawn("choom", ["-n", "1000", "--", process.execPath, "-e", program]);
}

const alarmCases: readonly AlarmCase[] = [
  {
    title: "an orderer is stopped",
    alarms: ["stopped"],
    async inject(testEnv) {
      await testEnv.stack.consortium("service", "stop", orderer, "--yes");
      return () => testEnv.stack.consortium("service", "start", orderer);
    },
  },
  {
    title: "a firewall separates a peer from the orderers while a block is created",
    alarms: ["orderer-unreachable", "ledger-behind"],
    async inject(testEnv) {
      // Use an organisation's only peer, because a second peer would forward the blocks by gossip.
      const node = await findNode(peer);
      const address = await kubectlInNamespace(`get ${podNamed(peer)} --output=jsonpath={.status.podIP}`);
      const rule = `FORWARD -s ${address} -p tcp --dport 7050 -j REJECT --reject-with tcp-reset`;
      await runOnMachine(node, `iptables -I ${rule}`);
      // The first block may still arrive: the connection is reset only when the peer responds.
      for (const maxMessageCount of [11, 10]) {
        await testEnv.configure((config) =>
          Object.assign(config["consortium:fabric"].ordering, { batch: { maxMessageCount } }),
        );
        await testEnv.up();
      }
      return () => runOnMachine(node, `iptables -D ${rule}`);
    },
  },
  {
    title: "a peer's CouchDB hangs",
    alarms: ["state-database", "unhealthy"],
    async inject(testEnv) {
      await runOnMachine(await findNode(withCouchdb), "kill -STOP $(pidof beam.smp)");
      return () => testEnv.stack.consortium("service", "restart", `couchdb-${withCouchdb}`, "--yes");
    },
  },
  {
    title: "a peer's LevelDB file is corrupted",
    alarms: ["state-database", "start-failed"],
    async inject(testEnv) {
      await whileStopped(
        testEnv,
        peer,
        (volume) =>
          `for file in ${volume}/data/ledgersData/historyLeveldb/MANIFEST-*; do echo damaged > $file; done`,
      );
      return () => testEnv.stack.consortium("service", "restart", peer, "--rebuild-state", "--yes");
    },
  },
  ...[peer, orderer].map(
    (member): AlarmCase => ({
      title: `the disk of ${member} fills up`,
      alarms: ["disk-full"],
      async inject(testEnv) {
        await whileStopped(testEnv, member, (volume) =>
          [
            `mv ${volume}/data ${volume}.data; mount -t tmpfs -o size=1000m tmpfs ${volume}; mv ${volume}.data ${volume}/data`,
            `fallocate -l $((860 - $(du -sm ${volume} | cut -f1)))MiB ${volume}/ballast`,
          ].join("\n"),
        );
        return () =>
          whileStopped(
            testEnv,
            member,
            (volume) =>
              `mv ${volume}/data ${volume}.data; umount ${volume}; mv ${volume}.data ${volume}/data`,
          );
      },
    }),
  ),
  {
    title: "a pod references an image that is missing on its node",
    alarms: ["image-pull"],
    async inject(testEnv) {
      await kubectlInNamespace(`set image ${podNamed(orderer)} orderer=registry.invalid/fabric-orderer:9`);
      return () => testEnv.stack.consortium("service", "restart", orderer, "--yes");
    },
  },
  {
    title: "a pod's Secret is deleted, and then the pod is deleted",
    alarms: ["create-failed"],
    async inject(testEnv) {
      await kubectlInNamespace(`delete secret/orderer2-example-com ${podNamed(orderer)}`);
      return () => testEnv.up("--refresh");
    },
  },
  {
    title: "a pod's node is cordoned, and the pod is deleted",
    alarms: ["scheduling"],
    async inject() {
      await kubectl(["cordon", await findNode(orderer)]);
      await kubectlInNamespace(`delete ${podNamed(orderer)}`);
      return healCluster;
    },
  },
  {
    title: "an orderer's process is killed",
    alarms: ["restarted"],
    async inject(testEnv) {
      await runOnMachine(await findNode(orderer), "kill -KILL $(pidof orderer)");
      return () => testEnv.stack.consortium("service", "restart", orderer, "--yes");
    },
  },
  {
    title: "a load balancer is deleted",
    alarms: ["outside-address"],
    async inject(testEnv) {
      await kubectlInNamespace("delete service/peer0-org1-example-com-balancer");
      return () => testEnv.up("--refresh");
    },
  },
  {
    title: "another process exhausts the nodes' memory",
    alarms: ["node-memory"],
    async inject() {
      const hog = memoryHog();
      return async () => hog.kill();
    },
  },
  {
    title: "a node loses power briefly",
    alarms: ["node-restarted"],
    async inject(testEnv) {
      await cutPower(await findNode(orderer));
      await healCluster();
      // The alarm clears after 10 minutes, or when the affected pods are replaced.
      return () =>
        waitForHealthyStatus(testEnv).then(() =>
          testEnv.stack.consortium("service", "restart", "*", "--yes"),
        );
    },
  },
  {
    title: "a node stays without power",
    alarms: ["node-down"],
    async inject() {
      await cutPower(await findNode(orderer));
      return healCluster;
    },
  },
  {
    title: "the control plane loses power",
    alarms: ["unreachable"],
    async inject() {
      await cutPower(controlPlane);
      return healCluster;
    },
  },
];

/** Covers table 2-9 and the faults in chapter 3.1.1 of the Huawei BCS user guide. */
export const alarmsRaised: Scenario = {
  name: "kubernetes-alarms",
  title: "faults are injected in sequence, without load",
  holds:
    "npx consortium status raises each alarm with a cause and an action, and clears the alarm once the fault is repaired",
  testEnv: "kubernetes",
  starts: "network",
  async run({ testEnv, findings }) {
    const rows: string[][] = [];
    for (const { title, alarms, inject } of alarmCases) {
      const without = () =>
        waitForStatus(
          testEnv,
          `a healthy network without ${alarms}`,
          (report) => report.healthy && !alarms.some((name) => name in report.alarms),
        );
      findings.logProgress(title);
      await without();
      const repair = await inject(testEnv);
      const raised = await waitForStatus(testEnv, `the alarms ${alarms}`, (report) =>
        alarms.every((name) => report.alarms[name]?.action),
      ).finally(repair);
      await without();
      for (const name of alarms) {
        const { subject, message = "" } = raised.findings.find(({ alarm }) => alarm === name) ?? {};
        const row = [title, name, `${subject}: ${message.slice(0, 130)}`];
        findings.logProgress(`  ${row.slice(1).join(" | ")}`);
        rows.push(row);
      }
    }
    findings.detail({ title: "Alarms raised and cleared", header: ["fault", "alarm", "finding"], rows });
    findings.note(`${new Set(rows.map(([, name]) => name)).size} different alarms`);
  },
};
