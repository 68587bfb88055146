import { afterEach, expect, test, vi } from "vitest";
import { ConnectionPool } from "../../runtime/connection-pool.js";
import { createRuntime } from "../../runtime/create-runtime.js";
import * as client from "../../runtime/kubernetes/api.js";
import type { Pod } from "../../runtime/pod.js";
import { runContainerAction } from "./container-action.js";

const api = {
  send: vi.fn(async () => ({})),
  get: async () => undefined,
  list: async (path: string) => [
    path.endsWith("/pods")
      ? { metadata: { name: "peer0-0" } }
      : {
          metadata: {
            name: "ledger",
            deletionTimestamp: "2026-01-01T00:00:00Z",
            labels: { "consortium.pod": "peer0" },
          },
          spec: { volumeName: "pv1" },
        },
  ],
};
afterEach(() => vi.restoreAllMocks());

const runtime = createRuntime(new ConnectionPool());
const service = { name: "peer", container: "peer", stopSeconds: 1 };
const pod = (name: string): Pod => ({
  name,
  address: name,
  workload: "StatefulSet",
  cluster: { context: "c", namespace: "n" },
});

test.each(["stop", "restart"] as const)(
  "%s is refused only for the pod whose PersistentVolumeClaim is being deleted",
  async (action) => {
    api.send.mockClear();
    vi.spyOn(client, "connectApi").mockResolvedValue(api as unknown as client.Api);
    await expect(runContainerAction(action, { ...service, server: pod("peer0") }, runtime)).rejects.toThrow(
      /patch pv pv1 .*Retain.* delete pod\/peer0-0/,
    );
    expect(api.send).not.toHaveBeenCalled();
    await runContainerAction(action, { ...service, server: pod("peer1") }, runtime);
    expect(api.send).toHaveBeenCalled();
  },
);
