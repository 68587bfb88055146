import { setTimeout as pause } from "node:timers/promises";
import { healFaults, makeFault } from "../../lab/faults/index.js";
import type { BedName } from "../beds.js";
import type { Trial } from "../trial.js";
import { underLoad } from "../under-load.js";

const cutSeconds = 60;

function cut(name: string, on: BedName, host: string, words: string): Trial {
  return {
    name,
    title: `a host with ${words} is partitioned for ${cutSeconds} s under load`,
    holds: "nothing is lost, the applications fail over to the other hosts, and a re-run has no changes",
    starts: "network",
    bed: on,
    async run(stage) {
      const { bed, findings } = stage;
      await underLoad(name, stage, async (load) => {
        await makeFault(bed.lab, "network-cut", [host], {});
        const begun = Date.now();
        await load.commits(2, cutSeconds).then(
          () => findings.note(`both applications committed again ${seconds(begun)} s after the partition`),
          () => findings.note("no commits during the partition"),
        );
        await pause(Math.max(0, cutSeconds * 1000 - (Date.now() - begun)));
        await healFaults(bed.lab, [host]);
        findings.note(`healthy ${(await bed.whole()).toFixed(0)} s after connectivity was restored`);
      });
      findings.rerun(await bed.rerun());
    },
  };
}

/** The host has Org1's only peer. */
export const hostCut: Trial = cut(
  "host-cut",
  "kafka",
  "b2",
  "a ZooKeeper server, a broker, an orderer and a peer",
);
export const raftHostCut: Trial = cut("raft-host-cut", "raft", "s2", "a Raft orderer and a peer");

function allHosts(name: string, on: BedName, fault: "reboot" | "power-cut", title: string): Trial {
  return {
    name,
    title: `${title} under load`,
    holds: "nothing is lost, all services recover automatically, and a re-run has no changes",
    starts: "network",
    bed: on,
    async run(stage) {
      const { bed, findings } = stage;
      await underLoad(name, stage, async (load) => {
        const begun = Date.now();
        await makeFault(bed.lab, fault, bed.hosts, {});
        findings.note(`hosts accept logins again after ${seconds(begun)} s`);
        await bed.whole();
        findings.note(`network healthy after ${seconds(begun)} s`);
        await load.commits(1, 180);
        findings.note(`both applications committed again after ${seconds(begun)} s`);
      });
      findings.rerun(await bed.rerun());
    },
  };
}

export const hostsRestarted: Trial = allHosts(
  "all-hosts-restarted",
  "kafka",
  "reboot",
  "all hosts are restarted at the same time",
);
export const hostsPowerCut: Trial = allHosts(
  "all-hosts-power-cut",
  "kafka",
  "power-cut",
  "all hosts lose power at the same time",
);

export const raftHostsPowerCut: Trial = allHosts(
  "raft-all-hosts-power-cut",
  "raft",
  "power-cut",
  "all hosts of a Raft network lose power at the same time",
);

function seconds(since: number): string {
  return ((Date.now() - since) / 1000).toFixed(0);
}
