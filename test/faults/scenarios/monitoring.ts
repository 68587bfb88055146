import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { onHost } from "../../e2e/support/hosts.js";
import { changeOrdererLogLevel } from "../edits.js";
import type { Scenario, ScenarioContext } from "../scenario.js";
import { summaryText } from "../test-environment.js";
import { docker, type Webhook, withMonitoring } from "./monitoring-steps.js";

const holds =
  "no ledger node restarts; every panel has data; each alert reaches the webhook and is resolved; a lost quorum takes less than 90 s";

/** Returns a function that kills containers, waits for alerts, and returns their repair. */
function killing({ testEnv }: ScenarioContext, webhook: Webhook) {
  return async (names: readonly string[], ...alerts: string[]) => {
    const repair = await webhook.provoke(() => docker(testEnv, "kill", ...names), ...alerts);
    return () => repair(() => docker(testEnv, "start", ...names));
  };
}

const kafkaMonitored: Scenario = {
  name: "kafka-monitored",
  title:
    "monitoring is enabled on its own server; a broker and two ZooKeeper servers fail; the monitoring server is lost",
  holds: `${holds}; a rolling update notifies nobody; the network can be updated without its monitoring server`,
  starts: "network",
  testEnv: "kafkaTls",
  run: (stage) =>
    withMonitoring(stage, "b5", async (webhook) => {
      const { testEnv, findings } = stage;
      const kill = killing(stage, webhook);
      await webhook.expectQuiet("a rolling update", async () => {
        await testEnv.configurePermanently(changeOrdererLogLevel);
        await testEnv.up();
        await sleep(30_000);
      });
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

/** The exporters reach these nodes with our own TLS client. */
const smMonitored: Scenario = {
  name: "fisco-sm-monitored",
  title: "monitoring is enabled on an SM chain; one sealer fails, then another",
  holds,
  starts: "network",
  testEnv: "fiscoSm",
  run: (stage) =>
    withMonitoring(stage, "f6", async (webhook) => {
      const kill = killing(stage, webhook);
      await webhook.expectQuiet("a healthy chain", () => sleep(30_000));
      const restart = await kill(["node1"], "unhealthy node1", "no-fault-tolerance fisco");
      await (await kill(["node2"], "quorum-lost fisco"))();
      await restart();
    }),
};

export const monitoringScenarios: readonly Scenario[] = [kafkaMonitored, bftMonitored, smMonitored];
