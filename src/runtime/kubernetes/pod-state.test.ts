import type { V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { expect, test } from "vitest";
import { lineOf } from "./logs.js";
import { newestOf, stateIn } from "./pod-state.js";

const marked = (spec: string) => ({ annotations: { "consortium.spec": spec } });
const workloadOf = (kind: string, replicas = 1) =>
  ({ kind, spec: { replicas, template: { metadata: marked("new") } } }) as unknown as V1StatefulSet;
const workload = workloadOf("StatefulSet");
const podWith = (peer: object, status: object = {}, metadata: object = {}) =>
  ({
    metadata: { ...marked("old"), ...metadata },
    spec: { nodeName: "n2" },
    status: { containerStatuses: [{ name: "peer", ...peer }], ...status },
  }) as unknown as V1Pod;
const running = { state: { running: {} } };
const waiting = (reason: string, terminated?: object) => ({
  state: { waiting: { reason } },
  lastState: { terminated },
});
const prepared = (preparer: object) => ({ initContainerStatuses: [{ name: "prepare-peer", ...preparer }] });
const unready = (containers: string) => ({
  conditions: [
    { type: "Ready", status: "False" },
    { type: "ContainersReady", status: containers },
  ],
});

test.each<[string, V1Pod | undefined, string]>([
  ["runs", podWith(running), "running"],
  ["fails its probe", podWith(running, unready("False")), "running"],
  ["is not created yet", undefined, "waiting"],
  ["is terminating", podWith(running, {}, { deletionTimestamp: "now" }), "waiting"],
  ["is on an unreachable node", podWith(running, unready("True")), "unknown node-down"],
  [
    "cannot be scheduled",
    podWith({}, { conditions: [{ type: "PodScheduled", status: "False" }] }),
    "waiting scheduling",
  ],
  ["crashes", podWith(waiting("CrashLoopBackOff", { exitCode: 2 })), "restarting"],
  ["has no image", podWith({}, prepared(waiting("ImagePullBackOff"))), "waiting image-pull"],
  [
    "has a missing executable",
    podWith(waiting("CrashLoopBackOff", { reason: "StartError" })),
    "waiting create-failed",
  ],
  [
    "has lost its data",
    podWith({}, prepared(waiting("CrashLoopBackOff", { exitCode: 3 }))),
    "waiting volume-emptied",
  ],
  [
    "has had its data restored",
    podWith(
      running,
      prepared({ state: { terminated: { exitCode: 0 } }, lastState: { terminated: { exitCode: 3 } } }),
    ),
    "running",
  ],
])("the state is reported correctly for a pod that %s", (_, pod, expected) => {
  const { status, obstacle } = stateIn({ workload, pod }, "peer");
  expect([status, obstacle?.kind].join(" ").trim()).toBe(expected);
});

test("an outdated pod is reported as running (with its old hash) in a StatefulSet, but as waiting in a Deployment", () => {
  const pod = podWith(running);
  expect(stateIn({ workload, pod }, "peer")).toMatchObject({ status: "running", spec: "old" });
  expect(stateIn({ workload: workloadOf("Deployment"), pod }, "peer").status).toBe("waiting");
});

test("a stopped member reports the hash of its pod template, and a member without a workload is absent", () => {
  expect(stateIn({ workload: workloadOf("StatefulSet", 0) }, "peer")).toMatchObject({
    status: "exited",
    spec: "new",
  });
  expect(stateIn({}, "peer").status).toBe("absent");
});

test("the newest pod is selected, unless it is terminating", () => {
  const pods = [
    { creationTimestamp: "2026-01-01" },
    { creationTimestamp: "2026-01-02" },
    { creationTimestamp: "2026-01-03", deletionTimestamp: "now" },
  ].map((one) => podWith({}, {}, one));
  expect(newestOf(pods)).toBe(pods[1]);
});

test("a log line's time is converted to UTC with nanoseconds", () => {
  expect(lineOf("2026-01-01T08:00:00.5+08:00 two words")).toMatchObject({
    time: "2026-01-01T00:00:00.500000000Z",
    text: "two words",
  });
});

test("a pod that waits for room beside its member names the setting that lets it run elsewhere", () => {
  const pending = podWith(
    {},
    { conditions: [{ type: "PodScheduled", status: "False", message: "0/3 nodes." }] },
  );
  const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [] } };
  const messageOf = (pod: V1Pod) => stateIn({ workload, pod }, "peer").obstacle?.message;
  expect(messageOf(pending)).toBe("0/3 nodes.");
  expect(messageOf({ ...pending, spec: { containers: [], affinity } })).toMatch(
    /^0\/3 nodes\. .* set cluster\.colocate: preferred$/,
  );
});
