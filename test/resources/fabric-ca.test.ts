import type * as pulumi from "@pulumi/pulumi";
import { beforeAll, describe, expect, test, vi } from "vitest";
import type { Registration } from "./program.js";
import { referencedStack } from "./stack.js";

const callbacks = vi.hoisted(() => new Map<string, pulumi.ResourceHookFunction>());
vi.mock("@pulumi/pulumi", async (original) => {
  const sdk = await original<typeof pulumi>();
  class ResourceHook extends sdk.ResourceHook {
    constructor(...args: ConstructorParameters<typeof sdk.ResourceHook>) {
      super(...args);
      callbacks.set(args[0], args[1]);
    }
  }
  return { ...sdk, ResourceHook };
});
// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (file: string) => `content of ${file}`,
}));

const name = "fabric-ca.org1.example.com";
const revocation = {
  ca: "ab",
  organization: "Org1",
  identity: "ann",
  serials: ["5f3a9c"],
  date: "2026-01-01T00:00:00Z",
};

describe.each([
  { target: "servers", workload: `test-${name}`, cluster: undefined },
  {
    target: "a cluster",
    workload: "fabric-ca-org1-example-com",
    cluster: { context: "bank", namespace: "ledger" },
  },
])("on $target,", ({ workload, cluster }) => {
  let all: Registration[];
  let program: typeof import("./program.js");
  const actions: { action: string; spec: unknown }[] = [];
  const named = (wanted: string, type = "") =>
    all.find((one) => one.name === wanted && one.type.endsWith(type));
  const beforeCreating = async (resource: string) => {
    for (const hook of named(resource)?.beforeCreate ?? [])
      await callbacks.get(hook)?.({ name: resource } as never);
  };

  beforeAll(async () => {
    vi.resetModules();
    program = await import("./program.js");
    const { storedRecord, storedStatus } = await import("../support/state/stored.js");
    vi.spyOn(await import("../../src/program/previous-state.js"), "readPreviousStatus").mockResolvedValue(
      storedStatus([
        storedRecord("fabric-ca-database", {
          certificates: [],
          revoked: [],
          fabricCaRevocations: [revocation],
        }),
      ]),
    );
    vi.spyOn(await import("../../src/actions/registry.js"), "loadAction").mockImplementation(
      async (action) => ({
        run: async (spec) => actions.push({ action, spec }) && {},
      }),
    );
    const { servers, images, ...stack } = referencedStack();
    Object.assign(stack.fabric.organizations?.Org1 ?? {}, { fabricCa: "p1" });
    all = await program.runProgram("test", {
      ...stack,
      ...(cluster ? { cluster } : { servers }),
      data: "keep",
      images: { ...images, references: { ...images?.references, "fabric-ca": images?.references?.mycc } },
    });
  }, 300_000);

  test("the CA gets its own key and its TLS key, and no other service gets them", () => {
    const keysOf = ({ inputs }: Registration) => {
      const files = Object(program.revealed(inputs.uploads ?? inputs.data));
      const text = cluster
        ? Object.values(files)
            .map((one) => atob(String(one)))
            .join("\n")
        : JSON.stringify(files);
      return text.match(/KEY of [\w.@-]+/g)?.sort() ?? [];
    };
    const holders = all.filter(({ type }) => /:(Container|Secret)$/.test(type));
    expect(holders.filter((one) => one.name === workload).map(keysOf)).toEqual([
      ["KEY of Org1-clientca-key", `KEY of ${name}-tls-key`],
    ]);
    expect(holders.filter((one) => keysOf(one).includes("KEY of Org1-clientca-key"))).toHaveLength(1);
    expect(JSON.stringify(all.map(({ inputs }) => program.maskSecrets(inputs)))).not.toMatch(
      /KEY of|PASSWORD of/,
    );
  });

  test("its key and its volume are protected, and its TLS certificate is a leaf that only a server can use", () => {
    const volumes = all.filter((one) => /Volume(Claim)?$/.test(one.type) && one.name.includes("fabric-ca"));
    expect([named("Org1-clientca-key"), ...volumes].map((one) => one?.protect)).toEqual([true, true]);
    expect(named(`${name}-tls-cert`)?.inputs).toMatchObject({
      caCertPem: "CERTIFICATE of Org1-tlsca-cert",
      allowedUses: ["digital_signature", "key_encipherment", "server_auth"],
      earlyRenewalHours: 1440,
    });
  });

  test("the channel trusts it as a client CA", () => {
    expect(Object(named("mychannel-config")?.inputs.spec).desired.organizations).toMatchObject([
      { mspId: "Org1MSP", clientCas: { roots: ["CERTIFICATE of Org1-clientca-cert"], crls: [] } },
      { mspId: "Org5MSP" },
    ]);
  });

  test("it is ready only after it has got the recorded revocations, which only the CA database has as an input", async () => {
    expect(named(`${name}-ready`)?.dependsOn).toContain(`${name}-started`);
    await beforeCreating(`${name}-ready`);
    expect(actions.at(-1)).toMatchObject({ action: "open-fabric-ca", spec: { recorded: [revocation] } });
    const holders = all.filter(({ inputs }) => JSON.stringify(inputs).includes("5f3a9c"));
    expect(holders.map((one) => one.name)).toEqual(["fabric-ca-database"]);
  });

  test("its volume is checked for lost data", async () => {
    expect(named(`${name}-started`)?.inputs.spec).toMatchObject({
      data: { volumes: [expect.stringContaining("fabric-ca")] },
    });
    if (cluster) return expect(named(workload, ":StatefulSet")).toBeDefined();
    await beforeCreating(workload);
    expect(actions.at(-1)).toMatchObject({ action: "data-loss-check" });
  });
});
