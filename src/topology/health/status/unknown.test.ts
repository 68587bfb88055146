import { expect, test } from "vitest";
import { healthyObservation, plan, quorum } from "../../../../test/support/topology/observations.js";
import { ensemble, running, sealers } from "../../../../test/support/topology/quorums.js";
import { bftRules } from "../../fabric/health/quorums/bft.js";
import { brokerRules } from "../../fabric/health/quorums/brokers.js";
import { ordererRules } from "../../fabric/health/quorums/ledgers.js";
import { raftRules } from "../../fabric/health/quorums/raft.js";
import { zookeeperRules } from "../../fabric/health/quorums/zookeeper.js";
import { sealerRules } from "../../fisco/health/quorum/sealer.js";
import type { QuorumRules } from "../quorum/rules.js";
import { statusOf, toleranceFindings } from "./evaluate.js";

test.each<QuorumRules>([raftRules, bftRules, ordererRules, brokerRules, zookeeperRules, sealerRules])(
  "an unobserved $kind quorum is unknown, and gets no destructive remedy",
  (rules) => {
    for (const result of [
      { container: { status: "unknown", restarts: 0 } },
      { container: running, unprobed: true as const },
    ]) {
      const members = Object.fromEntries([..."1234"].map((name) => [name, { ...result, heights: {} }]));
      const observed = {
        servers: {},
        unreachable: { k1: "no key file" },
        quorums: [quorum("q", { rules, members })],
      };
      const report = statusOf(plan, plan.services, healthyObservation(observed));
      expect(report).toMatchObject({ healthy: false, quorums: [{ tolerates: null }] });
      expect(Object.keys(report.alarms)).toEqual(["quorum-unknown", "unreachable"]);
      expect(JSON.stringify(report)).not.toMatch(/"bad"|lost|recover|replace/);
    }
  },
);

test.each([
  ["two of three are unobserved", "quorum-unknown", ensemble("L??")],
  ["one is down and one unobserved", "quorum-unknown", ensemble("Lx?")],
  ["a majority is down and the rest unobserved", "quorum-lost", ensemble("xx?")],
  ["a majority is up and the rest unobserved", "no-fault-tolerance", ensemble("LF?")],
  ["two of four sealers are unobserved", "quorum-unknown", sealers("mmuu")],
  ["two of four sealers are down", "quorum-lost", sealers("mmxx")],
])("if %s, the alarm is %s", (_, alarm, health) => {
  expect(toleranceFindings(quorum("q", health))).toMatchObject([{ alarm }]);
});
