import type { V1Pod } from "@kubernetes/client-node";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as client from "./api.js";
import { startHelper } from "./helper-pod.js";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const helper = { name: "peer0-restic", cluster: { context: "stub", namespace: "ledger" } };
const unschedulable = (message: string) => ({
  status: { phase: "Pending", conditions: [{ type: "PodScheduled", status: "False", message }] },
});
const onNode = (state: object) => ({
  spec: { nodeName: "n4" },
  status: { phase: "Pending", containerStatuses: [{ name: "restic", state }] },
});
const creating = onNode({ waiting: { reason: "ContainerCreating" } });
const pullFailed = onNode({ waiting: { reason: "ErrImagePull", message: "denied" } });
const running = onNode({ running: {} });

/** Starts a helper on a stub API server, whose pod takes each state from that second on. */
async function start(states: readonly [number, object | undefined][], earlier: readonly string[] = []) {
  const begun = Date.now();
  const seconds = () => Math.floor((Date.now() - begun) / 1000);
  const created: V1Pod[] = [];
  const removed: string[] = [];
  const api = {
    list: async () => earlier.map((name) => ({ metadata: { name } })),
    remove: async (path: string) => void removed.push(path),
    get: async () => (created.length > 0 ? states.findLast(([from]) => from <= seconds())?.[1] : undefined),
    send: async (_method: string, _path: string, pod: V1Pod) => void created.push(pod),
  };
  vi.spyOn(client, "connectApi").mockResolvedValue(api as unknown as client.Api);
  const manifest = () => ({ metadata: { annotations: { team: "ledger" } }, spec: {} });
  const result = startHelper(helper, "restic", manifest, [{}, {}]).then(
    () => `started after ${seconds()} s`,
    (error: Error) =>
      `${error.message.replace("helper pod peer0-restic did not start: ", "")} after ${seconds()} s`,
  );
  await vi.runAllTimersAsync();
  return { result: await result, created, removed };
}

test.each<[string, [number, object | undefined][], string]>([
  [
    "an autoscaler that takes minutes for each step",
    [
      [0, unschedulable("0/2 nodes")],
      [280, unschedulable("0/3 nodes")],
      [500, creating],
      [780, running],
    ],
    "started after 780 s",
  ],
  [
    "a new node whose first pull fails",
    [
      [0, unschedulable("0/2 nodes")],
      [60, pullFailed],
      [75, running],
    ],
    "started after 75 s",
  ],
  ["a cluster that does not grow", [[0, unschedulable("0/2 nodes")]], "0/2 nodes after 300 s"],
  ["an image that cannot be pulled", [[0, pullFailed]], "ErrImagePull: denied after 30 s"],
  [
    "a full node",
    [[0, { status: { phase: "Failed", reason: "OutOfcpu", message: "Pod was rejected" } }]],
    "OutOfcpu: Pod was rejected after 0 s",
  ],
  [
    "a pod that is deleted",
    [
      [0, creating],
      [10, undefined],
    ],
    "it was deleted after 10 s",
  ],
])("the wait for a helper pod ends correctly with %s", async (_, states, expected) => {
  expect((await start(states)).result).toBe(expected);
});

test("a helper pod shares no NetworkPolicy with peer0-0 on EKS, and Karpenter leaves it running", async () => {
  const { created } = await start([[0, running]]);
  expect(created.map(({ metadata }) => metadata)).toEqual([
    { name: "peer0-restic-0", annotations: { team: "ledger", "karpenter.sh/do-not-disrupt": "true" } },
  ]);
});

test("a helper pod replaces the one with its label, whatever that is named", async () => {
  const { removed } = await start([[0, running]], ["peer0-restic"]);
  expect(removed).toEqual(["/api/v1/namespaces/ledger/pods/peer0-restic"]);
});
