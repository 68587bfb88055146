import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { Consortium, type ConsortiumSettings, SettingsError } from "consortium";
import { afterAll, beforeAll, expect, test } from "vitest";
import { prepareExample } from "./golden.js";
import { pinsOf } from "./pins.js";
import { type Registration, underMocks } from "./program.js";

/* Passes the settings of Pulumi.prod.yaml as an object from an external Pulumi program. */

const project = join(import.meta.dirname, "../..");
const archives = mkdtempSync(join(tmpdir(), "archives-"));
afterAll(() => rmSync(archives, { recursive: true }));
const { raw, paths } = await prepareExample("Pulumi.prod.yaml", archives);
const settings = raw as unknown as ConsortiumSettings;
const credentials = { address: "registry.example.com", username: "reader" };

let all: Registration[] = [];
let refusal: unknown;
let unpinned: unknown;
let ambiguous: unknown;
let registeredWhenRejected: readonly Registration[] = [];
let network: Consortium;
let second: unknown;

beforeAll(async () => {
  const registrations: Registration[] = [];
  const refusalOf = (create: Promise<unknown>) =>
    create.then(
      () => undefined,
      (error: unknown) => error,
    );
  all = await underMocks(
    "prod",
    async () => {
      const bad = {
        ...settings,
        tier: "huge",
        servers: {
          ...settings.servers,
          zk1: { ...settings.servers?.zk1, address: pulumi.output("198.51.100.11") },
        },
        images: { ...settings.images, credentials: { ...credentials, password: pulumi.secret("sesame") } },
      } as unknown as ConsortiumSettings;
      refusal = await refusalOf(Consortium.create("network", bad, { stack: "no name" }));
      const withoutLock = { ...settings, images: { ...settings.images, lock: join(archives, "none.lock") } };
      unpinned = await refusalOf(Consortium.create("network", withoutLock));
      const own = join(String(settings.images?.archives), "fabric-peer.tar");
      writeFileSync(own, "");
      ambiguous = await refusalOf(Consortium.create("network", settings));
      rmSync(own);
      registeredWhenRejected = [...registrations];
      const parent = new pulumi.ComponentResource("test:Platform", "platform");
      network = await Consortium.create("network", settings, { parent });
      second = await refusalOf(Consortium.create("other", settings));
    },
    {},
    registrations,
  );
}, 120_000);

test("invalid settings are rejected with all findings, before any resource is registered", () => {
  expect(refusal).toBeInstanceOf(SettingsError);
  expect(pulumi.RunError.isInstance(refusal)).toBe(true);
  const { findings, message } = refusal as SettingsError;
  expect(findings.map(({ path, rule }) => `${path}: ${rule}`)).toEqual([
    "servers.zk1.address: not-known-yet",
    "stack: stack-name",
    "tier: not-allowed",
  ]);
  for (const { remedy } of findings) expect(message).toContain(remedy);
  expect(registeredWhenRejected).toEqual([]);
});

test("a production stack without a lock file is rejected", () => {
  expect(unpinned).toMatchObject({ findings: [{ path: "images", rule: "image-lock", severity: "error" }] });
});

test("an archive that a mirror's published image would replace is rejected", () => {
  expect(ambiguous).toMatchObject({
    findings: [{ rule: "image-ambiguous", found: expect.stringMatching(/peer.tar$/) }],
  });
});

test("all resources are descendants of the component, which has the given parent", () => {
  const parentOf = new Map(
    all.map(({ type, name, parent }) => [`${type.split("$").at(-1)}::${name}`, parent]),
  );
  const above = (parent: string): string[] => {
    if (parent === "") return [];
    const key =
      parent
        .split("$")
        .at(-1)
        ?.replace(/^urn:pulumi:[^:]*::[^:]*::/, "") ?? "";
    return [key, ...above(parentOf.get(key) ?? "")];
  };
  const outside = all.filter(({ parent }) => !above(parent).includes("consortium:index:Consortium::network"));
  expect(outside.map(({ type, name }) => `${type}::${name}`)).toEqual([
    "consortium:index:Consortium::network",
    "test:Platform::platform",
  ]);
  expect(parentOf.get("consortium:index:Consortium::network")).toMatch(/test:Platform::platform$/);
});

test("every resource has the same inputs as when it is deployed from the stack file", () => {
  const own = all.filter(({ type }) => !type.startsWith("test:"));
  expect(pinsOf(own, paths)).toBe(readFileSync(join(project, "test/snapshots/prod.yaml"), "utf8"));
});

test("the component exposes the stack's outputs and the network flows for firewall rules", () => {
  expect(Object.keys(network.outputs).sort()).toEqual([
    "certificates",
    "connectionProfiles",
    "endpoints",
    "flows",
    "operations",
    "privateProfiles",
    "versions",
  ]);
  expect(network.outputs.endpoints).toMatchObject({ "peer0.org1.example.com": "198.51.100.21:7051" });
  expect(network.outputs.flows.length).toBeGreaterThan(0);
});

test("a second component in the same program is rejected", () => {
  expect(pulumi.RunError.isInstance(second)).toBe(true);
  expect((second as Error).message).toBe(
    "Consortium other: this program already has the consortium network, and their resource names would conflict. Move one of them to a separate program",
  );
});
