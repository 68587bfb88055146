import { expect, onTestFinished, test, vi } from "vitest";
import { bridgedService } from "../../../test/support/topology/bridged.js";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { containerDefaults } from "./container.js";
import { containerSpecV1 } from "./container-spec.js";
import type { PlannedService } from "./model/service.js";
import { planNetwork } from "./plan.js";

/** Plans features that the example stacks (test/snapshots) lack: CouchDB, and TLS for Kafka and ZooKeeper. */
function otherStack(): readonly PlannedService[] {
  const stack = referenceStack();
  if (!stack.fabric) throw new Error("no Fabric network");
  const { ordering, organizations } = stack.fabric;
  const withCouchDB = Object.entries(organizations).map(([name, own]) => [
    name,
    { ...own, stateDatabase: "couchdb" as const },
  ]);
  return planNetwork(
    settingsOf({
      ...stack,
      fabric: {
        ...stack.fabric,
        ordering: { ...ordering, tls: true },
        organizations: Object.fromEntries(withCouchDB),
      },
    }),
    {
      stack: "prod",
      packages: {
        deployedVariables: new Map([
          ["bar.org5.example.com", []],
          ["orderer0.example.com", []],
        ]),
        withoutAwaited: ["bar.org5.example.com"],
      },
    },
  ).services;
}

const pin = (service: PlannedService) => sha256(containerSpecV1(service)).slice(0, 16);

// A changed hash recreates every running container. Never update these hashes; add a version 2 instead.
test.each([
  { name: "couchdb-bar.org5.example.com", hash: "42b3f32a950d21d4" },
  { name: "zookeeper1", hash: "33ff83a703ff40bf" },
  { name: "kafka1", hash: "74b51f1edc344482" },
  { name: "orderer0.example.com", hash: "4fd9a50c3763b0e1" },
  { name: "bar.org5.example.com", hash: "06bc523cd3ff84ef" },
])("the spec of $name is stable with CouchDB and Kafka TLS", ({ name, hash }) => {
  const service = otherStack().find((one) => one.name === name);
  if (!service) throw new Error(`no ${name}`);
  expect(pin(service)).toBe(hash);
});

test("every field of a vendor service is hashed, in a fixed order", () => {
  const [volume] = bridgedService.volumes;
  if (!volume) throw new Error("no volume");
  const service: PlannedService = {
    ...bridgedService,
    volumes: [{ ...volume, access: "read", alsoAt: [{ path: "/backup", access: "read" }] }],
    placedMaterial: ["fisco/sdk/union/certificate"],
    secrets: { healthcheck: "h", entrypoint: "e", command: "c", env: { A: "a" } },
    options: {
      groups: ["7"],
      dns: ["10.0.0.1"],
      ulimits: { nproc: { soft: 1, hard: 2 } },
      tmpfs: { "/scratch": "size=1m" },
      sysctls: { "net.ipv4.ip_forward": "1" },
      stopSignal: "SIGINT",
      shmMiB: 64,
      securityOptions: ["no-new-privileges"],
      devices: [{ from: "/dev/a", path: "/dev/b", permissions: "rwm" }],
      capabilities: { drop: ["ALL"], add: ["SYS_NICE"] },
      readOnly: true,
      stdin: true,
      tty: true,
      init: true,
      privileged: true,
      hostname: "h",
      user: "0",
      workingDir: "/w",
      entrypoint: ["sh"],
    },
  };
  expect(pin(service)).toBe("3670a4c4c9c88fd2");
});

test("plan fields that version 1 does not include have no effect on the spec", () => {
  const { ready: _, ...without } = bridgedService;
  const more = { ...bridgedService, ready: [], owner: "Org1", belongsTo: "peer0" };
  expect(containerSpecV1(more)).toBe(containerSpecV1(without));
});

test("log options and ulimits change the spec, because the provider ignores changes to them", () => {
  const { limits, options } = bridgedService;
  const before = pin(bridgedService);
  expect(pin({ ...bridgedService, limits: { ...limits, openFiles: 777 } })).not.toBe(before);
  expect(pin({ ...bridgedService, options: { ...options, ulimits: {} } })).not.toBe(before);
  const settings: { logOpts: object } = containerDefaults;
  const changed = vi
    .spyOn(settings, "logOpts", "get")
    .mockReturnValue({ "max-file": "6", "max-size": "50m" });
  onTestFinished(() => changed.mockRestore());
  expect(pin(bridgedService)).not.toBe(before);
});
