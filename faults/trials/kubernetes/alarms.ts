import { type ChildProcess, spawn } from "node:child_process";
import { freemem, totalmem } from "node:os";
import { kubectl } from "../../../lab/kubernetes/kubectl.js";
import { controlPlane } from "../../../lab/kubernetes/machines.js";
import { onMachine } from "../../../lab/kubernetes/on-machine.js";
import { cutPower } from "../../../lab/kubernetes/power.js";
import type { Bed } from "../../bed.js";
import { healCluster, inNamespace, nodeOf, podNamed, volumeOf } from "../../cluster.js";
import type { Trial } from "../../trial.js";
import { untilGood, untilStatus } from "./status.js";

/** A fault and the alarms that it must raise. */
interface Provocation {
  readonly title: string;
  readonly alarms: readonly string[];
  /** Injects the fault. @returns a function that repairs it */
  make(bed: Bed): Promise<() => Promise<unknown>>;
}

const orderer = "orderer2.example.com";
const peer = "peer0.org1.example.com";
const withCouchdb = "foo27.org5.example.com";

/** Stops a member, runs a script in its volume, and starts it without waiting. */
async function whileStopped(bed: Bed, member: string, script: (volume: string) => string): Promise<void> {
  const [node, volume] = [await nodeOf(member), await volumeOf(member)];
  await bed.stack.consortium("stop", member, "--force", "--yes");
  await onMachine(node, script(volume));
  await inNamespace(`scale statefulset/${(await bed.service(member)).server} --replicas=1`);
}

/** Allocates memory until 83 % of this machine's memory is in use. The OOM killer targets this process first. */
function memoryHog(): ChildProcess {
  const blocks = Math.ceil((freemem() - 0.17 * totalmem()) / 2 ** 26);
  const program = `globalThis.held = Array.from({ length: ${blocks} }, () => Buffer.alloc(2 ** 26, 1)); process.stdin.resume()`;
  return spawn("choom", ["-n", "1000", "--", process.execPath, "-e", program]);
}

const provocations: readonly Provocation[] = [
  {
    title: "an orderer is stopped",
    alarms: ["stopped"],
    async make(bed) {
      await bed.stack.consortium("stop", orderer, "--yes");
      return () => bed.stack.consortium("start", orderer);
    },
  },
  {
    title: "a firewall separates a peer from the orderers while a block is created",
    alarms: ["orderer-unreachable", "ledger-behind"],
    async make(bed) {
      // Use an organisation's only peer: a second one would forward the blocks by gossip.
      const node = await nodeOf(peer);
      const address = await inNamespace(`get ${podNamed(peer)} --output=jsonpath={.status.podIP}`);
      const rule = `FORWARD -s ${address} -p tcp --dport 7050 -j REJECT --reject-with tcp-reset`;
      await onMachine(node, `iptables -I ${rule}`);
      // The first block may still arrive: the connection is reset only when the peer responds.
      for (const maxMessageCount of [11, 10]) {
        await bed.configure((config) =>
          Object.assign(config["consortium:fabric"].ordering, { batch: { maxMessageCount } }),
        );
        await bed.up();
      }
      return () => onMachine(node, `iptables -D ${rule}`);
    },
  },
  {
    title: "a peer's CouchDB hangs",
    alarms: ["state-database", "unhealthy"],
    async make(bed) {
      await onMachine(await nodeOf(withCouchdb), "kill -STOP $(pidof beam.smp)");
      return () => bed.stack.consortium("restart", `couchdb-${withCouchdb}`, "--yes");
    },
  },
  {
    title: "a peer's LevelDB file is corrupted",
    alarms: ["state-database", "start-failed"],
    async make(bed) {
      await whileStopped(
        bed,
        peer,
        (volume) =>
          `for file in ${volume}/data/ledgersData/stateLeveldb/MANIFEST-*; do echo damaged > $file; done`,
      );
      return () => bed.stack.consortium("restart", peer, "--rebuild-state", "--yes");
    },
  },
  ...[peer, orderer].map(
    (member): Provocation => ({
      title: `the disk of ${member} fills up`,
      alarms: ["disk-full"],
      async make(bed) {
        await whileStopped(bed, member, (volume) =>
          [
            `mv ${volume}/data ${volume}.data; mount -t tmpfs -o size=1000m tmpfs ${volume}; mv ${volume}.data ${volume}/data`,
            `fallocate -l $((860 - $(du -sm ${volume} | cut -f1)))MiB ${volume}/ballast`,
          ].join("\n"),
        );
        return () =>
          whileStopped(
            bed,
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
    async make(bed) {
      await inNamespace(`set image ${podNamed(orderer)} orderer=registry.invalid/fabric-orderer:9`);
      return () => bed.stack.consortium("restart", orderer, "--yes");
    },
  },
  {
    title: "a pod's Secret is deleted, then the pod",
    alarms: ["create-failed"],
    async make(bed) {
      await inNamespace(`delete secret/orderer2-example-com ${podNamed(orderer)}`);
      return () => bed.up("--refresh");
    },
  },
  {
    title: "a pod's node is cordoned, and the pod deleted",
    alarms: ["scheduling"],
    async make() {
      await kubectl(["cordon", await nodeOf(orderer)]);
      await inNamespace(`delete ${podNamed(orderer)}`);
      return healCluster;
    },
  },
  {
    title: "an orderer's process is killed",
    alarms: ["restarted"],
    async make(bed) {
      await onMachine(await nodeOf(orderer), "kill -KILL $(pidof orderer)");
      return () => bed.stack.consortium("restart", orderer, "--yes");
    },
  },
  {
    title: "a load balancer is deleted",
    alarms: ["outside-address"],
    async make(bed) {
      await inNamespace("delete service/peer0-org1-example-com-balancer");
      return () => bed.up("--refresh");
    },
  },
  {
    title: "another process exhausts the nodes' memory",
    alarms: ["node-memory"],
    async make() {
      const hog = memoryHog();
      return async () => hog.kill();
    },
  },
  {
    title: "a node loses power briefly",
    alarms: ["node-restarted"],
    async make(bed) {
      await cutPower(await nodeOf(orderer));
      await healCluster();
      // The alarm clears after 10 minutes, or when the affected pods are replaced.
      return () => untilGood(bed).then(() => bed.stack.consortium("restart", "*", "--yes"));
    },
  },
  {
    title: "a node stays without power",
    alarms: ["node-down"],
    async make() {
      await cutPower(await nodeOf(orderer));
      return healCluster;
    },
  },
  {
    title: "the control plane loses power",
    alarms: ["unreachable"],
    async make() {
      await cutPower(controlPlane);
      return healCluster;
    },
  },
];

/** Covers table 2-9 and the faults in chapter 3.1.1 of the Huawei BCS user guide. */
export const alarmsRaised: Trial = {
  name: "kubernetes-alarms",
  title: "faults are injected in sequence, without load",
  holds:
    "./consortium status raises each alarm with cause and action, and clears it once the fault is repaired",
  bed: "kubernetes",
  starts: "network",
  async run({ bed, findings }) {
    // Earlier scenarios leave alarms that last 10 minutes.
    await bed.nothing();
    await bed.network();
    const rows: string[][] = [];
    for (const { title, alarms, make } of provocations) {
      const without = () =>
        untilStatus(
          bed,
          `a healthy network without ${alarms}`,
          (report) => report.good && !alarms.some((name) => name in report.alarms),
        );
      findings.say(title);
      await without();
      const mend = await make(bed);
      const raised = await untilStatus(bed, `the alarms ${alarms}`, (report) =>
        alarms.every((name) => report.alarms[name]?.action),
      ).finally(mend);
      await without();
      for (const name of alarms) {
        const { subject, says = "" } = raised.findings.find(({ alarm }) => alarm === name) ?? {};
        const row = [title, name, `${subject}: ${says.slice(0, 130)}`];
        findings.say(`  ${row.slice(1).join(" | ")}`);
        rows.push(row);
      }
    }
    findings.detail({ title: "Alarms raised and cleared", header: ["fault", "alarm", "finding"], rows });
    findings.note(`${new Set(rows.map(([, name]) => name)).size} different alarms`);
  },
};
