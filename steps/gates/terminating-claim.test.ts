import { afterEach, expect, test, vi } from "vitest";
import * as client from "../../hosts/kubernetes/api.js";
import { Links } from "../../hosts/links.js";
import type { Pod } from "../../hosts/pod.js";
import { actOn } from "./container-action.js";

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

const service = { name: "peer", container: "peer", stopSeconds: 1 };
const pod = (name: string): Pod => ({
  name,
  address: name,
  workload: "StatefulSet",
  cluster: { context: "c", namespace: "n" },
});

test.each(["stop", "restart"] as const)(
  "%s is refused only for the pod whose claim is being deleted",
  async (action) => {
    api.send.mockClear();
    vi.spyOn(client, "apiOf").mockResolvedValue(api as unknown as client.Api);
    await expect(actOn(action, service, pod("peer0"), new Links())).rejects.toThrow(
      /patch pv pv1 .*Retain.* delete pod\/peer0-0/,
    );
    expect(api.send).not.toHaveBeenCalled();
    await actOn(action, service, pod("peer1"), new Links());
    expect(api.send).toHaveBeenCalled();
  },
);
