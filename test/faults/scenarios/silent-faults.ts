/** Faults in which every node still answers its probes. */

import { setTimeout as pause } from "node:timers/promises";
import { volumeDirectory } from "../../../src/runtime/volume-directory.js";
import type { StatusReport } from "../../../src/topology/health/status/report.js";
import { onHost } from "../../e2e/support/hosts.js";
import { organizationOf, redefineChaincode } from "../edits.js";
import { findOrdererLeader } from "../orderers.js";
import { heal } from "../random/overlap.js";
import { commandsOf } from "../random/overlap-scenarios.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { type Webhook, withMonitoring } from "./monitoring-steps.js";

const orderers = ["orderer0", "orderer1", "orderer2"];

/** Gives each orderer on s1 a file system of its own, which can be frozen without Docker's. */
const mountDisks = `for n in $(seq 0 63); do [ -e /dev/loop$n ] || mknod /dev/loop$n b 7 $n; done
[ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
for name in ${orderers.join(" ")}; do
  truncate -s 20G /var/tmp/$name && mkfs.ext4 -q /var/tmp/$name && mkdir -p /mnt/$name && mount -o loop /var/tmp/$name /mnt/$name || exit
done`;

/** Deploys the orderers on s1, and the peers on s2. */
async function deploy({ testEnv }: ScenarioContext): Promise<void> {
  await onHost("s1", mountDisks);
  await testEnv.configurePermanently((config) => {
    config["consortium:fabric"].ordering.orderers = Object.fromEntries(
      orderers.map((name) => [name, { server: "s1", dataDirectory: `/mnt/${name}` }]),
    );
    organizationOf(config, "Org1").peers = { peer0: "s2" };
  });
  await testEnv.up();
}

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

async function addressOf({ testEnv }: ScenarioContext, server: string): Promise<string | undefined> {
  return (await testEnv.plan()).servers.find(({ name }) => name === server)?.address;
}

/** The orderers' packets still arrive. */
async function blockOrderers(stage: ScenarioContext, when: string): Promise<void> {
  const rule = `OUTPUT --destination ${await addressOf(stage, "s1")} --jump DROP`;
  await onHost("s2", `iptables --insert ${rule}`);
  try {
    await expectTruth(stage, `no peer reaches an orderer, ${when}`, "orderer-unreachable");
  } finally {
    await onHost("s2", `iptables --delete ${rule}`);
  }
}

/** As on a link with a wrong MTU. `check` sends large packets only to ports that listen, so it needs both directions to fail. */
async function dropLargePackets(stage: ScenarioContext, when: string): Promise<void> {
  const { testEnv, findings } = stage;
  const change = async (how: "insert" | "delete", from: string, to: string) => {
    const rule = `INPUT --source ${await addressOf(stage, from)} --match length --length 1451:65535 --jump DROP`;
    await onHost(to, `iptables --${how} ${rule}`);
  };
  await change("insert", "s1", "s2");
  await expectTruth(stage, `the peers get no large packets, ${when}`, "orderer-unreachable");
  await change("insert", "s2", "s1");
  findings.expectOutput((await testEnv.stack.tryConsortium("check")).stdout, "loses large packets");
  await Promise.all([change("delete", "s1", "s2"), change("delete", "s2", "s1")]);
}

export const peersApart: Scenario = {
  name: "peers-apart",
  title:
    "two peers that must both endorse cannot open connections to each other, first one way and then both ways",
  holds: "status names each broken path, and calls the channel available exactly while one gateway commits",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    await testEnv.configurePermanently((config) =>
      redefineChaincode(config, { sequence: 1, policy: "AND('Org1MSP.peer','Org5MSP.peer')" }),
    );
    await testEnv.up();
    const sides = [
      { from: "s1", to: "bar.org5.example.com", state: "available", committed: "Org5" },
      { from: "s2", to: "peer0.org1.example.com", state: "unavailable", committed: "" },
    ];
    const repairs: (() => Promise<unknown>)[] = [];
    for (const { from, to, state, committed } of sides) {
      const { server, ports } = await testEnv.service(to);
      const { port } = ports.find(({ name }) => name === "grpc") ?? {};
      const rule = `OUTPUT --destination ${await addressOf(stage, server)} --protocol tcp --dport ${port} --jump DROP`;
      await onHost(from, `iptables --insert ${rule}`);
      repairs.push(() => onHost(from, `iptables --delete ${rule}`));
      await pause(30_000);
      const { stdout } = await testEnv.stack.tryConsortium("status");
      const { channels } = JSON.parse(stdout) as StatusReport;
      findings.expectOutput(stdout, `a new connection to ${to} fails`);
      findings.expect(channels[0]?.state === state, `${from} does not reach ${to}: ${channels[0]?.state}`);
      const invoked = ["Org1", "Org5"].map(async (org) => {
        const call = ["mycc", "init", org, "1", `--org=${org}`];
        return (await testEnv.stack.tryConsortium("chaincode", "invoke", ...call)).code === 0 ? org : "";
      });
      const through = (await Promise.all(invoked)).join("");
      findings.expect(through === committed, `${from} does not reach ${to}: commits through "${through}"`);
    }
    for (const repair of repairs) await repair();
    findings.note(`to health: ${(await heal(commandsOf(testEnv))).join("; ")}`);
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

export const chaincodeHung: Scenario = {
  name: "chaincode-hung",
  title: "the process of one of two chaincode servers is suspended, while its container keeps running",
  holds: "the peer with the other server is not restarted until the hung one is",
  starts: "nothing",
  testEnv: "small",
  async run({ testEnv, findings }) {
    const { stack } = testEnv;
    await testEnv.up();
    const { services } = await testEnv.plan();
    const hung = services.find(({ role, server }) => role === "chaincode" && server === "s2")?.name ?? "";
    const { server, container } = await testEnv.service(hung);
    await onHost(server, `kill -STOP $(docker top ${container} -o pid | tail -n +2)`);
    const restart = ["service", "restart", "peer0.org1.example.com", "--yes"];
    const { code, stdout, stderr } = await stack.tryConsortium(...restart);
    findings.expect(code === 1, `the restart has exit status ${code}`);
    findings.expectOutput(stdout + stderr, `repair first: ${hung}`);
    await stack.consortium("service", "restart", hung, "--yes");
    await stack.consortium(...restart);
    await testEnv.waitUntilHealthy();
  },
};

export const ordererHung: Scenario = {
  name: "orderer-hung",
  title: "the process of each orderer in turn is suspended, and then that of a chaincode server",
  holds:
    "after 30 s, every peer commits; the recommended command restarts the service; an idle peer keeps its connection",
  starts: "network",
  testEnv: "small",
  async run({ testEnv, findings }) {
    const { stack } = testEnv;
    const { services } = await testEnv.plan();
    const withRole = (wanted: string) => services.filter(({ role }) => role === wanted);
    await pause(60_000);
    for (const { name, server, container } of withRole("peer")) {
      const log = await onHost(server, `docker logs ${container} 2>&1`);
      findings.expect(!log.includes("too_many_pings"), `an orderer has disconnected the idle ${name}`);
    }
    for (const { name, role, server, container } of [
      ...withRole("orderer"),
      ...withRole("chaincode").slice(0, 1),
    ]) {
      await onHost(server, `kill -STOP $(docker top ${container} -o pid | tail -n +2)`);
      await pause(30_000);
      for (const org of role === "orderer" ? ["Org1", "Org5"] : []) {
        const begun = Date.now();
        await stack.consortium("chaincode", "invoke", "mycc", "init", org, "1", `--org=${org}`);
        const seconds = Math.round((Date.now() - begun) / 1000);
        findings.note(`${name} hangs: ${org} commits in ${seconds} s`);
      }
      const commands = (await heal(commandsOf(testEnv))).join("; ");
      findings.expectOutput(commands, `service restart ${name}`);
    }
  },
};

export const silentFaults: Scenario = {
  name: "silent-faults",
  title:
    "the leader's disk is frozen, and all or only the large packets between peers and orderers are dropped, while idle and under load",
  holds:
    "after 30 s, status calls the channel available only if a transaction commits; no other orderer may stop; no transaction is lost",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    await deploy(stage);
    const injectAll = async (when: string) => {
      for (const inject of [freezeLeader, blockOrderers, dropLargePackets]) {
        await inject(stage, when);
        findings.note(`to health: ${(await heal(commandsOf(testEnv))).join("; ")}`);
      }
    };
    await injectAll("idle");
    await underLoad("silent-faults", stage, () => injectAll("under load"));
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
  },
};

/** Provokes alerts with a command on a host, and reverts it with another, also if they do not arrive. */
async function provokeOn(
  webhook: Webhook,
  host: string,
  [fault, repair]: [string, string],
  ...alerts: string[]
) {
  const resolve = await webhook
    .provoke(() => onHost(host, fault), ...alerts)
    .finally(() => onHost(host, repair));
  await resolve(async () => {});
}

/** Makes a peer lose an account, by rebuilding its state from blocks in which that has another name. */
async function loseAccount({ testEnv }: ScenarioContext, peer: string, account: string): Promise<void> {
  const { server, container, volumes } = await testEnv.service(peer);
  const other = account.toLowerCase();
  const restartAfter = async (script: string) => {
    const data = `"$(${volumeDirectory(volumes[0]?.name ?? "")})"/ledgersData`;
    await onHost(server, `docker stop ${container}; cd ${data}; ${script}; docker start ${container}`);
    await testEnv.waitUntilHealthy();
  };
  const blocks = "chains/chains/mychannel/blockfile_000000";
  await restartAfter(`LC_ALL=C sed -i s/${account}/${other}/g ${blocks}; rm -r stateLeveldb`);
  await restartAfter(`LC_ALL=C sed -i s/${other}/${account}/g ${blocks}`);
}

export const silentMonitored: Scenario = {
  name: "silent-monitored",
  title:
    "with monitoring, on an idle channel, the leader's disk is frozen, the peers reach no orderer, and a peer validates a transaction differently",
  holds:
    "load and a restart notify nobody; each fault raises the alert of its alarm, and the repair resolves it",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    const bar = "bar.org5.example.com";
    const account = "LOST_ACCOUNT";
    const invoke = (...args: string[]) =>
      stack.consortium("chaincode", "invoke", "mycc", ...args, "--org=Org1", "--endorsers=Org1");
    await deploy(stage);
    await invoke("init", account, "5");
    await loseAccount(stage, bar, account);
    await withMonitoring(stage, "s1", async (webhook) => {
      await webhook.expectQuiet("a peer's restart under load", () =>
        underLoad("silent-monitored", stage, async () => {
          await stack.consortium("service", "restart", bar, "--yes");
          await pause(30_000);
        }),
      );
      const leader = await findOrdererLeader(testEnv);
      const disk = `/mnt/${leader.split(".")[0]}`;
      const unavailable = "channel-unavailable mychannel";
      const freeze: [string, string] = [`fsfreeze --freeze ${disk}`, `fsfreeze --unfreeze ${disk}`];
      await provokeOn(webhook, "s1", freeze, `disk-failing ${leader}`, unavailable);

      const rule = `OUTPUT --destination ${await addressOf(stage, "s1")} --match conntrack --ctdir ORIGINAL --jump DROP`;
      const block: [string, string] = [`iptables --insert ${rule}`, `iptables --delete ${rule}`];
      await provokeOn(webhook, "s2", block, `orderer-unreachable ${bar}`, unavailable);

      const transfer = () => invoke("invoke", account, "B", "1");
      const repair = await webhook.provoke(transfer, "ledger-fork peer0.org1.example.com");
      findings.expectOutput((await stack.tryConsortium("status")).stdout, "MVCC_READ_CONFLICT at bar");
      await repair(() =>
        stack.consortium("recover", "node", bar, "--with-data", "--accept=data-loss", "--yes"),
      );
      findings.note(`to health: ${(await heal(commandsOf(testEnv))).join("; ")}`);
    });
  },
};
