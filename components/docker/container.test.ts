import * as pulumi from "@pulumi/pulumi";
import { describe, expect, test } from "vitest";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { bridgedService } from "../../test/support/topology/bridged.js";
import { referenceStack, settingsOf } from "../../test/support/topology/stack.js";
import { describeContainer } from "./container.js";

const network = { stack: "prod", id: pulumi.output("3f9a") };
const resolved = <T>(output: pulumi.Output<T>) => new Promise<T>((resolve) => void output.apply(resolve));

// A changed hash recreates the container, which would cause a rolling update of every running network.
test("the hash of a service's specification is stable across releases", async () => {
  const plan = planNetwork(settingsOf(referenceStack()), { stack: "prod" });
  const service = plan.services.find(({ name }) => name === "kafka1");
  if (!service) throw new Error("no kafka1");
  const { spec } = describeContainer({ service, network, imageId: "sha256:aaa", material: new Map() });
  expect(await resolved(spec)).toBe("09daaf44b32fc51c");
});

test("a member's specification hash changes when its sidecar's specification changes", async () => {
  const specWith = (sidecars: readonly string[]) =>
    resolved(
      describeContainer({
        service: bridgedService,
        network,
        sidecars,
        bridge: "prod-wefe",
        imageId: "sha256:aaa",
        material: new Map(),
      }).spec,
    );
  expect(await specWith(["couchdb 3.3"])).not.toBe(await specWith(["couchdb 3.4"]));
  expect(await specWith(["couchdb 3.3"])).not.toBe(await specWith([]));
});

test("a changed readiness probe does not replace the container", async () => {
  const specOf = (service: PlannedService) =>
    resolved(
      describeContainer({
        service,
        network,
        bridge: "prod-wefe",
        imageId: "sha256:aaa",
        material: new Map(),
      }).spec,
    );
  const { ready: _, ...without } = bridgedService;
  const requested = (host: string): PlannedService => ({
    ...without,
    ready: [{ kind: "tcp", host, port: 3306 }],
  });
  expect(await specOf(requested("10.0.0.9"))).toBe(await specOf(requested("10.0.0.1")));
  expect(await specOf(requested("10.0.0.1"))).toBe(await specOf(without));
  expect(await specOf({ ...without, stopSeconds: 61 })).not.toBe(await specOf(without));
});

describe("the label for a service's uploaded files", () => {
  const filesLabel = async (content: string, placedMaterial?: readonly string[]) => {
    const { args } = describeContainer({
      service: { ...bridgedService, ...(placedMaterial ? { placedMaterial } : {}) },
      network,
      bridge: "prod-wefe",
      imageId: "sha256:aaa",
      material: new Map([["fisco/sdk/union/certificate", pulumi.output(content)]]),
    });
    const labels = await resolved(pulumi.output(args.labels ?? []));
    return labels?.find(({ label }) => label === "consortium.files")?.value;
  };

  test("equals the digest in the plan", async () => {
    expect(await filesLabel("OLD")).toBe("5eed");
  });

  test("changes when one of the certificates is renewed", async () => {
    const certificate = ["fisco/sdk/union/certificate"];
    const old = await filesLabel("OLD", certificate);
    const renewed = await filesLabel("NEW", certificate);
    expect(old).toMatch(/^[0-9a-f]{16}$/);
    expect(renewed).not.toBe(old);
    expect(await filesLabel("OLD", certificate)).toBe(old);
  });
});

test("a volume is mounted at each of its paths", async () => {
  const [volume] = bridgedService.volumes;
  if (!volume) throw new Error("it has no volume");
  const { args } = describeContainer({
    service: { ...bridgedService, volumes: [{ ...volume, alsoAt: [{ path: "/backup", access: "read" }] }] },
    network,
    bridge: "prod-wefe",
    imageId: "sha256:aaa",
    material: new Map(),
  });
  expect((await resolved(pulumi.output(args.volumes ?? [])))?.filter(({ volumeName }) => volumeName)).toEqual(
    [
      { volumeName: "prod-mysql-data", containerPath: "/var/lib/mysql" },
      { volumeName: "prod-mysql-data", containerPath: "/backup", readOnly: true },
    ],
  );
});

test("data that a service only reads is mounted read-only", async () => {
  const volumes = [
    { name: "prod-mysql-shared", path: "/shared", frozen: {}, access: "read" },
    { name: "prod-mysql-data", path: "/var/lib/mysql", frozen: {} },
  ] as const;
  const service = { ...bridgedService, volumes, binds: [] };
  const material = new Map();
  const { args } = describeContainer({
    service,
    network,
    bridge: "prod-wefe",
    imageId: "sha256:aaa",
    material,
  });
  expect(await resolved(pulumi.output(args.volumes))).toEqual([
    { volumeName: "prod-mysql-shared", containerPath: "/shared", readOnly: true },
    { volumeName: "prod-mysql-data", containerPath: "/var/lib/mysql" },
  ]);
});

test("describing a bridged service fails if its Docker network is not provided", () => {
  expect(() =>
    describeContainer({ service: bridgedService, network, imageId: "sha256:aaa", material: new Map() }),
  ).toThrow("the Docker network of mysql was not created");
});
