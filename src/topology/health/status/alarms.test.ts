import { expect, test } from "vitest";
import {
  container,
  healthyObservation,
  observedServer,
  plan,
  withServer,
} from "../../../../test/support/topology/observations.js";
import { fabricPlanOf, referenceStack } from "../../../../test/support/topology/stack.js";
import type { ObservedContainer } from "../../../runtime/docker/container-state.js";
import { alertRules, alertSubjectOf } from "../../plan/monitoring/alerts.js";
import { actionFor, commonAlarms } from "./alarms.js";
import { machinesAtRisk, statusOf } from "./evaluate.js";
import type { ObservedServer } from "./observed.js";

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
  [broker({ status: "created" }), "bad create-failed"],
  [broker({ status: "exited" }), "bad stopped"],
  [broker({ status: "restarting" }), "bad start-failed"],
  [broker({ restarts: 1, upSeconds: 5 }), "warn restarted"],
  [broker({ health: "unhealthy" }), "bad unhealthy"],
  [broker({ status: "waiting", obstacle: { kind: "scheduling", message: "0/3 nodes" } }), "bad scheduling"],
])("%j raises %s, with cause and action", (found, ...expected) => {
  const { findings, alarms } = statusOf(
    plan,
    plan.services,
    healthyObservation({ servers: withServer("k2", found) }),
  );
  expect(findings.map(({ level, alarm }) => `${level} ${alarm}`)).toEqual(expected);
  expect(Object.keys(alarms)).toEqual(expected.map((one) => one.split(" ")[1]));
});

test("an alarm's action names its service and stack", () => {
  const observed = healthyObservation({ servers: withServer("k2", broker({ status: "exited" })) });
  expect(statusOf(plan, plan.services, observed).alarms.stopped?.action).toBe(
    "run npx consortium service start kafka2 --stack dev",
  );
});

test.each([
  [{ action: "service restart couchdb-SERVICE;" }, "service restart couchdb-a couchdb-b --stack dev;"],
  [commonAlarms["volume-emptied"], "run npx consortium recover node a --stack dev"],
])("for two services, %j becomes %s", (action, expected) => {
  expect(actionFor(action, ["a", "b"], "dev")).toBe(expected);
});

test("a node is reported only once, even if it runs several pods", () => {
  const pod = observedServer({ node: "n1", memoryPercent: 85 });
  expect(machinesAtRisk(plan, { servers: { one: pod, other: pod } }).map(({ subject }) => subject)).toEqual([
    "node n1",
  ]);
});

test("status and the alerts use the stack's thresholds", () => {
  const thresholds = {
    diskWarning: 60,
    diskCritical: 70,
    memoryWarning: 40,
    memoryCritical: 45,
    cpuWarning: 30,
  };
  const own = fabricPlanOf({ ...referenceStack(), thresholds }, "dev");
  const disks = [{ path: "/", sizeKiB: 100, freeKiB: 30, usedPercent: 70, volumes: [] }];
  const observed = healthyObservation({ servers: withServer("k2", { memoryPercent: 41, disks }) });
  expect(statusOf(own, own.services, observed).findings).toMatchObject([
    { level: "warn", alarm: "node-memory" },
    { level: "bad", alarm: "disk-full" },
  ]);
  expect(
    alertRules(alertSubjectOf(own)).flatMap(({ expr }) => />=? 0\.\d+( < 0\.\d+)?/.exec(expr)?.[0] ?? []),
  ).toEqual([">= 0.7", ">= 0.6 < 0.7", "> 0.5 < 0.6", "> 0.4", "> 0.45", "> 0.3"]);
});
