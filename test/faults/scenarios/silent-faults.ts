/** Faults in which every node still answers its probes. */

import { setTimeout as pause } from "node:timers/promises";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import { organizationOf } from "../edits.js";
import { findOrdererLeader } from "../orderers.js";
import { heal } from "../random/overlap.js";
import { commandsOf } from "../random/overlap-scenarios.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";

const orderers = ["orderer0", "orderer1", "orderer2"];

/** Gives each orderer on s1 a file system of its own, which can be frozen without Docker's. */
const mountDisks = `for n in $(seq 0 63); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 $n; done
[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
for name in ${orderers.join(" ")}; do
  truncate -s 20G /var/tmp/$name && mkfs.ext4 -q /var/tmp/$name && mkdir -p /mnt/$name && mount -o loop /var/tmp/$name /mnt/$name || exit
done`;

/** Requires the alarm after 30 s, and that a channel that is called available commits. */
async function expectTruth({ testEnv: { stack }, findings }: ScenarioContext, title: string, alarm: string) {
  await pause(30_000);
  const { code, stdout } = await stack.tryConsortium("status");
  const { alarms, channels } = JSON.parse(stdout) as StatusReport;
  findings.expect(
    code === 1 && alarm in alarms,
    `${title}: exit status ${code}, alarms ${Object.keys(alarms)}`,
  );
  const state = channels[0]?.state;
  findings.note(`${title}: the channel is ${state}`);
  if (state !== "available") return;
  const written = await stack.tryConsortium("ledger", "verify", "--write", "--org", "Org1");
  findings.expect(written.code === 0, `${title}: the channel is called available, but: ${written.stderr}`);
}

async function freezeLeader(stage: ScenarioContext, when: string): Promise<void> {
  const { testEnv, findings } = stage;
  const [leader] = (await findOrdererLeader(testEnv)).split(".");
  await onHost("s1", `fsfreeze --freeze /mnt/${leader}`);
  try {
    await expectTruth(stage, `the leader's disk is frozen, ${when}`, "disk-failing");
    const other = `${orderers.find((name) => name !== leader)}.example.com`;
    const { code } = await testEnv.stack.tryConsortium("service", "stop", other, "--yes");
    findings.expect(code === 1, `${when}: ${other} was stopped while the leader's disk was frozen`);
  } finally {
    await onHost("s1", `fsfreeze --unfreeze /mnt/${leader}`);
  }
}

/** The orderers' packets still arrive. */
async function blockOrderers(stage: ScenarioContext, when: string): Promise<void> {
  const { address } = (await stage.testEnv.plan()).servers.find(({ name }) => name === "s1") ?? {};
  const rule = `OUTPUT --destination ${address} --jump DROP`;
  await onHost("s2", `iptables --insert ${rule}`);
  try {
    await expectTruth(stage, `no peer reaches an orderer, ${when}`, "orderer-unreachable");
  } finally {
    await onHost("s2", `iptables --delete ${rule}`);
  }
}

export const silentFaults: Scenario = {
  name: "silent-faults",
  title:
    "the leader's disk is frozen, and the peers' packets to the orderers are dropped, while idle and under load",
  holds:
    "after 30 s, status calls the channel available only if a transaction commits; no other orderer may stop; no transaction is lost",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    await onHost("s1", mountDisks);
    await testEnv.configurePermanently((config) => {
      config["consortium:fabric"].ordering.orderers = Object.fromEntries(
        orderers.map((name) => [name, { server: "s1", dataDirectory: `/mnt/${name}` }]),
      );
      organizationOf(config, "Org1").peers = { peer0: "s2" };
    });
    await testEnv.up();
    const injectAll = async (when: string) => {
      for (const inject of [freezeLeader, blockOrderers]) {
        await inject(stage, when);
        findings.note(`to health: ${(await heal(commandsOf(testEnv))).join("; ")}`);
      }
    };
    await injectAll("idle");
    await underLoad("silent-faults", stage, () => injectAll("under load"));
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};
