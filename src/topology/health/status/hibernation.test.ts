import { describe, expect, test } from "vitest";
import { journalWith } from "../../../../test/support/state/stored.js";
import {
  findings,
  healthyObservation,
  healthyServers,
  plan,
  quorum,
} from "../../../../test/support/topology/observations.js";
import { ensemble } from "../../../../test/support/topology/quorums.js";
import { statusOf } from "./evaluate.js";
import type { ObservedQuorum } from "./observed.js";

describe("a hibernated network", () => {
  const sleep = { since: "2026-01-02T03:04:05.000Z", by: "anna@desk" };
  const journal = journalWith("hibernate", "hibernated", sleep);
  /** Returns all servers with stopped containers. */
  const hibernated = () =>
    Object.fromEntries(
      Object.entries(healthyServers()).map(([name, one]) => [
        name,
        {
          ...one,
          containers: one.containers.map(({ upSeconds, ...rest }) => ({
            ...rest,
            status: "exited",
            exitCode: 143,
          })),
        },
      ]),
    );
  const stopped: ObservedQuorum = quorum("zookeeper", ensemble("xxx"));

  test("a hibernated network has no findings but does not count as healthy", () => {
    const report = statusOf(
      plan,
      plan.services,
      healthyObservation({ servers: hibernated(), quorums: [stopped], journal }),
    );
    expect(report.findings).toEqual([]);
    expect(report).toMatchObject({ healthy: false, hibernated: sleep });
    expect(report.zookeeper).toBeUndefined();
    expect(
      new Set(report.services.map(({ message, level, state }) => `${message} ${level} ${state}`)),
    ).toEqual(new Set(["hibernated good exited"]));
  });

  test("absent containers, running containers and unreachable servers are still reported", () => {
    const { k1, k2, p1, ...servers } = hibernated();
    if (!k2 || !p1) throw new Error("no such servers");
    expect(
      findings({
        servers: {
          ...servers,
          k2: { ...k2, containers: [] },
          p1: { ...p1, containers: p1.containers.map((one) => ({ ...one, status: "running" })) },
        },
        journal,
        unreachable: { k1: "cannot be reached" },
      }),
    ).toEqual([
      "unknown k1: cannot be reached",
      "bad kafka2 on k2: its container is absent",
      "bad peer0.org1.example.com on p1: is running although the network is hibernated; run npx consortium network wake",
      "bad mycc-mychannel-peer0.org1.example.com on p1: is running although the network is hibernated; run npx consortium network wake",
    ]);
  });
});
