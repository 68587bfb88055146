import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { onHost } from "../../e2e/support/hosts.js";
import { changeOrdererLogLevel } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import {
  docker,
  queryPrometheus,
  setAlertmanagerConfig,
  type Webhook,
  withMonitoring,
} from "./monitoring-steps.js";

const holds =
  "no ledger node restarts; every panel has data; each alert reaches the webhook and is resolved; a lost quorum takes less than 90 s";

/** Returns a function that kills containers, waits for alerts, and returns their repair. */
function killing({ testEnv }: ScenarioContext, webhook: Webhook) {
  return async (names: readonly string[], ...alerts: string[]) => {
    const repair = await webhook.provoke(() => docker(testEnv, "kill", ...names), ...alerts);
    return () => repair(() => docker(testEnv, "start", ...names));
  };
}

const orderers = [0, 1, 2].map((index) => `orderer${index}.example.com`);

const raftMonitored: Scenario = {
  name: "raft-monitored",
  title: "monitoring is enabled; the orderers are updated under load; a chaincode, orderers and a host fail",
  holds: `${holds}; the rolling update notifies nobody; an invalid receiver changes nothing`,
  starts: "network",
  testEnv: "raft",
  run: (stage) =>
    withMonitoring(stage, "s4", async (webhook) => {
      const { testEnv, findings } = stage;
      const kill = killing(stage, webhook);
      await testEnv.stack.consortium("status");
      await testEnv.stack.consortium("drift");
      await (await kill(orderers.slice(1, 2), `unhealthy ${orderers[1]}`, "no-fault-tolerance orderers"))();
      await webhook.expectQuiet("a rolling update", () =>
        underLoad("raft-monitored", stage, async () => {
          await testEnv.configurePermanently(changeOrdererLogLevel);
          await testEnv.up();
          await sleep(30_000);
        }),
      );

      const logs = await testEnv.stack.consortiumRaw(
        "logs",
        "role:peer",
        "role:orderer",
        "--since",
        "20s",
        ...testEnv.stack.stackOptions,
      );
      findings.expect(!logs.stdout.includes("handshake failed"), "the probes make the nodes log errors");

      // The update has silenced the orderers, which must not silence a lost quorum.
      await (await kill(orderers, "quorum-lost orderers"))();
      const peer = "bar.org5.example.com";
      const { services } = await testEnv.plan();
      const chaincode =
        services.find((one) => one.role === "chaincode" && one.belongsTo === peer)?.name ?? "";
      const repair = await webhook.provoke(
        async () => {
          await docker(testEnv, "kill", chaincode);
          await testEnv.stack.tryConsortium(
            "chaincode",
            "query",
            "mycc",
            "query",
            "A",
            "--peer",
            peer,
            "--user=User1",
          );
        },
        `unhealthy ${chaincode}`,
        `chaincode-failures ${peer}`,
      );
      await repair(() => docker(testEnv, "start", chaincode));
      const reconnect = await webhook.provoke(
        () => injectFault(testEnv.lab, "network-cut", ["s3"], {}),
        "unreachable s3",
      );
      await reconnect(() => healFaults(testEnv.lab, ["s3"]));

      const before = await testEnv.containers();
      const withReceiver = async (receiver: object) => {
        await setAlertmanagerConfig(testEnv, { route: { receiver: "a" }, receivers: [receiver] });
        return testEnv.pulumiError("up", "--yes", "--skip-preview");
      };
      findings.expectOutput(
        await withReceiver({ name: "b" }),
        "names the receiver a, which is not in receivers",
      );
      findings.expectOutput(await withReceiver({ name: "a", email_configs: [{}] }), "amtool rejects it");
      findings.expect(
        JSON.stringify(before) === JSON.stringify(await testEnv.containers()),
        "an invalid receiver replaced containers",
      );
      await testEnv.configure();
    }),
};

const kafkaMonitored: Scenario = {
  name: "kafka-monitored",
  title:
    "monitoring is enabled on its own server; a broker and two ZooKeeper servers fail; the monitoring server is lost",
  holds: `${holds}; the network can be updated without its monitoring server`,
  starts: "network",
  testEnv: "kafkaTls",
  run: (stage) =>
    withMonitoring(stage, "b5", async (webhook) => {
      const { testEnv, findings } = stage;
      const kill = killing(stage, webhook);
      const restartBroker = await kill(["kafka2"], "unhealthy kafka2", "no-fault-tolerance kafka");
      await (await kill(["zookeeper1", "zookeeper2"], "quorum-lost zookeeper"))();
      await restartBroker();

      // Follows "Remove a lost monitoring server" in docs/guides/monitoring.md.
      await injectFault(testEnv.lab, "stop", ["b5"], {});
      await testEnv.stack.consortium("service", "restart", "kafka2", "--yes");
      await testEnv.stack.consortium("recover", "node", "kafka2", "--with-data", "--yes");
      const peer = await testEnv.service("bar.org5.example.com");
      await onHost(peer.server, `docker rm -fv ${peer.container}`);
      const guide = await readFile("docs/guides/monitoring.md", "utf8");
      const excluded = [...guide.matchAll(/--exclude '(.+?)'/g)].map(([, urn = ""]) =>
        urn.replace(/mon$/, "b5"),
      );
      await testEnv.up("--refresh", ...excluded.map((urn) => `--exclude=${urn}`));
      await onHost(peer.server, `docker exec ${peer.container} true`);
      await testEnv.configurePermanently((config) => {
        delete config["consortium:monitoring"];
      });
      await testEnv.stack.consortium("recover", "server", "b5", "--yes");
      await testEnv.up();
      await testEnv.stack.consortium("status");
      findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
      await healFaults(testEnv.lab, ["b5"]);
      await onHost(
        "b5",
        "docker ps --all --quiet | xargs docker rm -fv; docker volume ls --quiet | xargs docker volume rm; docker image prune -af; rm -rf /var/lib/consortium",
      );
    }),
};

/** This scenario requires the Fabric 3.1 binaries. */
const bftMonitored: Scenario = {
  name: "bft-monitored",
  title: "monitoring is enabled; all BFT orderers run, but two cannot reach the other two",
  holds,
  starts: "network",
  testEnv: "bft",
  run: (stage) =>
    withMonitoring(stage, "s4", async (webhook) => {
      const { services } = await stage.testEnv.plan();
      const members = services.filter(({ role }) => role === "orderer");
      const rules = members.flatMap(({ server, ports }, index) =>
        members
          .filter((_, other) => other < 2 !== index < 2)
          .map((other) => ({
            server,
            rule: `INPUT -p tcp -s ${other.ports[0]?.address} --dport ${ports[0]?.port} -j REJECT --reject-with tcp-reset`,
          })),
      );
      const iptables = async (action: "-I" | "-D") => {
        for (const { server, rule } of rules) await onHost(server, `iptables ${action} ${rule}`);
      };
      await (await webhook.provoke(() => iptables("-I"), "quorum-lost orderers"))(() => iptables("-D"));
      await stage.testEnv.stack.consortium(
        "chaincode",
        "invoke",
        "mycc",
        "invoke",
        "A",
        "B",
        "1",
        "--org",
        "Org1",
      );
    }),
};

const fiscoMonitored: Scenario = {
  name: "fisco-monitored",
  title:
    "monitoring is enabled; all nodes are restarted under load; one sealer fails, then another; the exporter fails",
  holds: `${holds}; the rolling restart notifies nobody`,
  starts: "network",
  testEnv: "fisco",
  run: (stage) =>
    withMonitoring(stage, "f6", async (webhook) => {
      const kill = killing(stage, webhook);
      const restart = await kill(["node1"], "unhealthy node1", "no-fault-tolerance fisco");
      await (await kill(["node2"], "quorum-lost fisco"))();
      await restart();
      await webhook.expectQuiet("a rolling restart", () =>
        underLoad("fisco-monitored", stage, async () => {
          await stage.testEnv.stack.consortium("service", "restart", "role:fisco-air-node", "--yes");
          await sleep(30_000);
        }),
      );
      await (await kill(["exporter-f6"], "monitoring-down"))();
    }),
};

const wefeMonitored: Scenario = {
  name: "wefe-monitored",
  title: "monitoring is enabled; a member's database and a node of the union's chain fail",
  holds,
  starts: "network",
  testEnv: "wefe",
  run: (stage) =>
    withMonitoring(stage, "m1", async (webhook) => {
      const kill = killing(stage, webhook);
      await (await kill(["alpha-mysql", "node1"], "unhealthy alpha-mysql", "quorum-lost fisco"))();
    }),
};

const monitoredIdle: Scenario = {
  name: "monitored-idle",
  title: "a network with monitoring is idle for 15 minutes",
  holds: "nobody is notified",
  starts: "network",
  testEnv: "raft",
  run: (stage) =>
    withMonitoring(stage, "s4", async (webhook) => {
      await webhook.expectQuiet("an idle network", () => sleep(900_000));
      const [down] = await queryPrometheus(stage.testEnv, "count(min_over_time(up[14m]) == 0) or vector(0)");
      stage.findings.note(`targets that missed a scrape: ${down}`);
    }),
};

export const monitoringScenarios: readonly Scenario[] = [
  raftMonitored,
  kafkaMonitored,
  bftMonitored,
  fiscoMonitored,
  wefeMonitored,
  monitoredIdle,
];
