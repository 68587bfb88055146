import { expect, test, vi } from "vitest";
import { labelKey } from "../../runtime/stored-names.js";
import { leaveNamespace } from "./namespace.js";

const cluster = vi.hoisted(() => ({ foreign: [] as string[], deleted: [] as string[] }));
vi.mock("../../runtime/kubernetes/api.js", () => ({
  connectApi: async () => ({
    get: async () => ({ metadata: { labels: { [labelKey.network]: "3f9a" } } }),
    async list(path: string, labels?: object) {
      const names = path.endsWith("/persistentvolumeclaims") ? (labels ? ["ledger"] : cluster.foreign) : [];
      return names.map((name) => ({ metadata: { name } }));
    },
  }),
}));
vi.mock("../../runtime/kubernetes/pods.js", () => ({
  deleteAndWait: async (_api: unknown, path: string) => void cluster.deleted.push(path.replace(/.*\//, "")),
}));

test.each([
  { foreign: [], deleted: ["ledger", "fabric"] },
  { foreign: ["database"], deleted: ["ledger"] },
])("with the other claims $foreign, a teardown deletes $deleted", async ({ foreign, deleted }) => {
  Object.assign(cluster, { foreign, deleted: [] });
  const target = { context: "lab", namespace: "fabric" };
  await leaveNamespace.run(
    { cluster: target, stack: "dev", network: "3f9a", data: "delete", createNamespace: true },
    {},
  );
  expect(cluster.deleted).toEqual(deleted);
});
