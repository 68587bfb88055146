import { setTimeout as pause } from "node:timers/promises";
import { healFaults, injectFault } from "../../../dev/lab/faults/index.js";
import { onHost } from "../../e2e/support/hosts.js";
import type { EnvironmentName } from "../environments.js";
import type { Scenario } from "../scenario.js";
import { underLoad } from "../under-load.js";

const partitionSeconds = 60;

function partitionScenario(name: string, on: EnvironmentName, host: string, words: string): Scenario {
  return {
    name,
    title: `a host with ${words} is partitioned for ${partitionSeconds} s under load`,
    holds: "nothing is lost, the applications fail over to the other hosts, and a re-run has no changes",
    starts: "network",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      await underLoad(name, stage, async (load) => {
        await injectFault(testEnv.lab, "network-cut", [host], {});
        const begun = Date.now();
        await load.waitForCommits(2, partitionSeconds).then(
          () => findings.note(`both applications committed again ${seconds(begun)} s after the partition`),
          () => findings.note("no commits during the partition"),
        );
        await pause(Math.max(0, partitionSeconds * 1000 - (Date.now() - begun)));
        await healFaults(testEnv.lab, [host]);
        findings.note(
          `healthy ${(await testEnv.waitUntilHealthy()).toFixed(0)} s after connectivity was restored`,
        );
      });
      findings.rerun(await testEnv.rerun());
    },
  };
}

/** The partitioned host runs Org1's only peer. */
export const hostPartitioned: Scenario = partitionScenario(
  "host-cut",
  "kafka",
  "b2",
  "a ZooKeeper server, a broker, an orderer and a peer",
);
export const raftHostPartitioned: Scenario = partitionScenario(
  "raft-host-cut",
  "raft",
  "s2",
  "a Raft orderer and a peer",
);

/** Fails with the gRPC versions of Fabric 2.5.0 to 2.5.5. */
export const raftPacketsDropped: Scenario = {
  name: "raft-packets-dropped",
  title: "the packets of a Raft orderer are dropped for 3 minutes under load",
  holds: "nothing is lost, and the other orderers keep their leader in the last 90 s",
  starts: "network",
  testEnv: "raft",
  run: (stage) =>
    underLoad("raft-packets-dropped", stage, async () => {
      const { testEnv, findings } = stage;
      await injectFault(testEnv.lab, "network-cut", ["s3"], {});
      await pause(180_000);
      const { services } = await testEnv.plan();
      for (const { name, role, server, container } of services) {
        if (role !== "orderer" || server === "s3") continue;
        const log = await onHost(server, `docker logs --since 90s ${container} 2>&1`);
        const changes = log.match(/Raft leader changed/g)?.length ?? 0;
        findings.note(`${name}: ${changes} leader changes in the last 90 s`);
        findings.expect(changes === 0 && log.includes("Writing block"), `${name} has no stable leader`);
      }
      await healFaults(testEnv.lab, ["s3"]);
      await testEnv.waitUntilHealthy();
    }).then(() => undefined),
};

function allHosts(name: string, on: EnvironmentName, fault: "reboot" | "power-cut", title: string): Scenario {
  return {
    name,
    title: `${title} under load`,
    holds: "nothing is lost, all services recover automatically, and a re-run has no changes",
    starts: "network",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings } = stage;
      await underLoad(name, stage, async (load) => {
        const begun = Date.now();
        await injectFault(testEnv.lab, fault, testEnv.hosts, {});
        findings.note(`hosts accept logins again after ${seconds(begun)} s`);
        await testEnv.waitUntilHealthy();
        findings.note(`network healthy after ${seconds(begun)} s`);
        await load.waitForCommits(1, 180);
        findings.note(`both applications committed again after ${seconds(begun)} s`);
      });
      findings.rerun(await testEnv.rerun());
    },
  };
}

export const hostsRestarted: Scenario = allHosts(
  "all-hosts-restarted",
  "kafka",
  "reboot",
  "all hosts are restarted at the same time",
);
export const hostsPowerCut: Scenario = allHosts(
  "all-hosts-power-cut",
  "kafka",
  "power-cut",
  "all hosts lose power at the same time",
);

export const raftHostsPowerCut: Scenario = allHosts(
  "raft-all-hosts-power-cut",
  "raft",
  "power-cut",
  "all hosts of a Raft network lose power at the same time",
);

export const fiscoHostsPowerCut: Scenario = allHosts(
  "fisco-power-cut",
  "fisco",
  "power-cut",
  "all hosts of a FISCO BCOS chain lose power at the same time",
);

function seconds(since: number): string {
  return ((Date.now() - since) / 1000).toFixed(0);
}
