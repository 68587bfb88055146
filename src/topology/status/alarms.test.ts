import { expect, test } from "vitest";
import type { ObservedContainer } from "../../runtime/docker/container-state.js";
import { machinesAtRisk, statusOf } from "./evaluate.js";
import type { ObservedServer } from "./observed.js";
import { container, healthyObservation, observedServer, plan, withServer } from "./testing.js";

const broker = (state: Partial<ObservedContainer>) => ({ containers: [container("dev-kafka2", state)] });

test.each<[Partial<ObservedServer>, ...string[]]>([
  [{ memoryPercent: 80, bootedSeconds: 600 }],
  [{ memoryPercent: 81 }, "warn node-memory"],
  [{ memoryPercent: 91 }, "bad node-memory"],
  [{ bootedSeconds: 30 }, "warn node-restarted"],
  [{ engineProblem: "no socket" }, "bad node-down"],
  [{ disks: [{ path: "/", sizeKiB: 100, freeKiB: 4, usedPercent: 96, volumes: [] }] }, "bad disk-full"],
  [{ containers: [] }, "bad create-failed"],
  [broker({ status: "exited", startProblem: "no such file" }), "bad create-failed"],
  [broker({ status: "exited" }), "bad stopped"],
  [broker({ status: "restarting" }), "bad start-failed"],
  [broker({ restarts: 1, upSeconds: 5 }), "warn restarted"],
  [broker({ health: "unhealthy" }), "bad unhealthy"],
  [broker({ status: "waiting", obstacle: { kind: "scheduling", says: "0/3 nodes" } }), "bad scheduling"],
])("%j raises %s, with cause and action", (found, ...expected) => {
  const { findings, alarms } = statusOf(
    plan,
    plan.services,
    healthyObservation({ servers: withServer("k2", found) }),
  );
  expect(findings.map(({ level, alarm }) => `${level} ${alarm}`)).toEqual(expected);
  expect(Object.keys(alarms)).toEqual(expected.map((one) => one.split(" ")[1]));
});

test("a node is reported only once, even if it runs several pods", () => {
  const pod = observedServer({ node: "n1", memoryPercent: 85 });
  expect(machinesAtRisk({ servers: { one: pod, other: pod } }).map(({ subject }) => subject)).toEqual([
    "node n1",
  ]);
});
