import { beforeAll, expect, test, vi } from "vitest";
import { stringify } from "yaml";
import type { Manifest } from "../../src/topology/plan/kubernetes/objects.js";
import { isSecret, maskSecrets, type Registration, revealed, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

let registered: Registration[];
const ofKind = (kind: string) =>
  registered.filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`));
const before = (name: string) =>
  registered.filter((one) => one.name === name).map(({ dependsOn }) => dependsOn);

beforeAll(async () => {
  vi.stubEnv("KUBECONFIG", "/home/ann/kubeconfig");
  const { servers: _, images, ...stack } = referencedStack();
  registered = await runProgram("prod", {
    ...stack,
    data: "keep",
    cluster: {
      context: "bank",
      namespace: "ledger",
      createNamespace: true,
      labels: { team: "ledger" },
      annotations: { note: "a" },
      roles: { peer: { labels: { tier: "front" } } },
      outside: {
        type: "LoadBalancer",
        roles: ["peer"],
        annotations: { internal: "true" },
        sourceRanges: ["10.0.0.0/8"],
      },
    },
    images: {
      ...images,
      credentials: { address: "registry.bank.internal", username: "reader", password: "hunter22" },
    },
  });
});

test("deleting resources cannot lose data, because PVCs are protected and retained, and the namespace is retained", () => {
  expect(
    ofKind("PersistentVolumeClaim").map(({ protect, retainOnDelete }) => protect && retainOnDelete),
  ).toEqual(Array(16).fill(true));
  expect(ofKind("Namespace")).toMatchObject([{ retainOnDelete: true }]);
});

test("no input contains a plaintext secret or a path on the operator's machine", () => {
  expect(ofKind("Secret").map(({ inputs }) => isSecret(inputs.data))).toEqual(Array(16).fill(true));
  expect(JSON.stringify(registered.map(({ inputs }) => maskSecrets(inputs)))).not.toMatch(
    /KEY of|hunter22|home\/ann/,
  );
});

test("the namespace holds no CA, admin or user key, and each node key is in only one Secret", () => {
  const keys = ofKind("Secret").flatMap(({ inputs }) => {
    const files = Object.values(Object(revealed(inputs.data))).map((one) =>
      Buffer.from(String(one), "base64"),
    );
    return [...new Set(files.join("\n").match(/KEY of \S+/g))];
  });
  expect(keys).toContain("KEY of orderer0.example.com-tls-key");
  // The exporter is an operations client too.
  expect(keys.filter((key, at) => /ca-key|@/.test(key) || keys.indexOf(key) !== at)).toEqual([
    "KEY of operations-client-key",
  ]);
});

test("no resource of a member changes before the previous member is in sync", () => {
  expect(before("kafka2-revision")).toEqual([expect.arrayContaining(["kafka1-in-sync"])]);
  expect(
    before("kafka2").map((names) => names.includes("kafka2-revision") || names.includes("kafka2")),
  ).toEqual([true, true, true, true]);
  expect(before("kafka2-pod")).toEqual([expect.arrayContaining(["kafka2"])]);
  expect(before("kafka2-in-sync")).toEqual([expect.arrayContaining(["kafka2-pod"])]);
});

test("the preflight dry-runs exactly the objects that the program creates", () => {
  const { secrets } = registered.find(({ name }) => name === "preflight")?.inputs ?? {};
  const { objects } = JSON.parse(Object(secrets).value) as { objects: Manifest[] };
  // The hash and the provider's annotations are added later.
  const text = (kind: string | undefined, { metadata, spec }: Record<string, unknown>) =>
    stringify(
      { kind, metadata, spec },
      (key, value) => (/^(pulumi\.com\/|consortium\.spec)/.test(key) ? undefined : value),
      { sortMapEntries: true, aliasDuplicateObjects: false },
    );
  const created = registered.filter(({ type }) => type.startsWith("kubernetes:"));
  expect(
    objects
      .flatMap((one) => (["Pod", "ConfigMap"].includes(one.kind) ? [] : text(one.kind, { ...one })))
      .sort(),
  ).toEqual(created.map(({ type, inputs }) => text(type.split(":").at(-1), inputs)).sort());
});

test("images are pulled by digest, with the registry credentials", () => {
  const spec = {
    imagePullSecrets: [{ name: "consortium-registry" }],
    containers: [
      {
        image: expect.stringContaining("registry.bank.internal/mycc@sha256:"),
        imagePullPolicy: "IfNotPresent",
      },
    ],
  };
  expect(ofKind("Deployment")[0]?.inputs).toMatchObject({ spec: { template: { spec } } });
});
