import { generateKeyPairSync } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { loadStack } from "../../src/config/load.js";
import { stackSchema } from "../../src/config/schema.js";
import * as settings from "../../src/state/settings.js";
import { renderServices } from "../../src/topology/plan/render.js";
import { checkStack } from "../../src/topology/rules/check.js";
import { fullDriftReport } from "../canary/full-drift.js";
import { withSecrets } from "../canary/secret-fields.js";
import { secretGeneratedBy, secretInputs } from "../canary/secret-inputs.js";
import type { ReferenceStack } from "../support/topology/stack.js";
import { maskSecrets, type OldState, type Registration, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

/*
 * Runs the real program under mocks with a canary in every secret input, including the CouchDB password that the lab
 * cannot test, and searches all non-secret values for the canaries. Mock secrets start with `KEY of` or `PASSWORD of`.
 */

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

const word = /canary-[a-z-]+|(KEY|PASSWORD) of [^"\\]*/g;

function withEverySecret(stack: ReferenceStack): Readonly<Record<string, unknown>> {
  const { fabric, images } = stack;
  const organizations = Object.entries(fabric.organizations).map(([name, one]) => [
    name,
    { ...one, stateDatabase: "couchdb" },
  ]);
  return withSecrets(stackSchema, {
    ...stack,
    accept: [],
    images,
    backup: {
      repository: "gs:bucket:/ledger",
      env: { GOOGLE_ACCESS_TOKEN: "" },
      prune: { env: { GOOGLE_ACCESS_TOKEN: "" } },
    },
    fabric: {
      ...fabric,
      ordering: { ...fabric.ordering, tls: true },
      organizations: Object.fromEntries(organizations),
    },
  }).raw;
}

const receiver = { name: "a", webhook_configs: [{ url: "https://pager.bank.internal/canary-webhook" }] };
const stack: Readonly<Record<string, unknown>> = {
  ...withEverySecret(referencedStack()),
  monitoring: {
    server: "p1",
    alertmanagerConfig: JSON.stringify({ route: { receiver: "a" }, receivers: [receiver] }),
  },
};
const outputs: Record<string, unknown> = {};
let all: Registration[] = [];
const recorded = vi.spyOn(settings, "settingsOutput");
/** The program signs the exporters' requests with these. The text before a PEM block marks it, and parsers ignore it. */
function usableAdmins(): OldState {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const pem = privateKey.export({ type: "pkcs8", format: "pem" });
  const certificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
  return Object.fromEntries(
    ["Admin@org1.example.com", "Admin@org5.example.com"].flatMap((name) => [
      [`${name}-key`, { privateKeyPem: `KEY of ${name}-key\n${pem}` }],
      [`${name}-cert`, { certPem: `CERTIFICATE of ${name}-cert\n${certificate}` }],
    ]),
  );
}

beforeAll(async () => {
  all = await runProgram("test", { ...stack }, usableAdmins(), [], outputs);
}, 120_000);

/** Returns the distinct secrets in a value. */
const found = (value: unknown) => [...new Set(JSON.stringify(value ?? null).match(word) ?? [])].sort();

describe("the list of secret inputs", () => {
  test("includes every resource that generates a key or a password", () => {
    const makers = all.filter(({ type }) => /privateKey|password/i.test(type));
    expect(
      makers.filter(({ type, name }) => secretGeneratedBy(type, name) === undefined).map(({ name }) => name),
    ).toEqual([]);
    expect(new Set(makers.map(({ type, name }) => secretGeneratedBy(type, name)))).toEqual(
      new Set(["private-key", "couchdb-password"]),
    );
  });

  test("contains only entries that the lab run, this test, secret-env.test.ts or the scenario own-root covers", () => {
    const offline = secretInputs.filter(({ lab }) => typeof lab !== "string").map(({ id }) => id);
    const planted = [
      "backup.password",
      "backup.env.*",
      "backup.key",
      "backup.prune.env.*",
      "backup.prune.key",
    ];
    const others = [
      "fabric.intermediateCas.*.key",
      "monitoring.alertmanagerConfig",
      "environment",
      "couchdb-password",
    ];
    expect(offline.sort()).toEqual([...planted, ...others].sort());
    expect(found(stack.backup)).toHaveLength(planted.length);
  });
});

describe("a secret is marked as secret when it is passed to a resource:", () => {
  test.each([
    {
      kind: "the user's registry login in each server's Docker provider",
      text: "canary-images-credentials-password",
      type: /^pulumi:providers:docker$/,
    },
    {
      kind: "CouchDB's password in its container",
      text: "PASSWORD of couchdb-",
      type: /container:Container$/,
    },
    {
      kind: "a node's key in its container",
      text: "KEY of orderer0.example.com-tls-key",
      type: /container:Container$/,
    },
    {
      kind: "a broker's key in its container",
      text: "KEY of messaging-kafka-kafka1-key",
      type: /container:Container$/,
    },
    {
      kind: "a receiver's URL in Alertmanager's container",
      text: "canary-webhook",
      type: /container:Container$/,
    },
    {
      kind: "an operator's key in a gate",
      text: "KEY of messaging-kafka-operator-key",
      type: /^consortium:/,
    },
    {
      kind: "an administrator's key in a step",
      text: "KEY of Admin@org1.example.com-key",
      type: /^consortium:/,
    },
  ])("$kind", ({ text, type }) => {
    const holders = all.filter((one) => type.test(one.type) && JSON.stringify(one.inputs).includes(text));
    expect(holders).not.toEqual([]);
    for (const { name, inputs } of holders) expect([name, found(maskSecrets(inputs))]).toEqual([name, []]);
  });
});

describe("no secret appears", () => {
  test("in a plain property of any resource", () => {
    for (const { name, type, inputs } of all)
      expect([type, name, found(maskSecrets(inputs))]).toEqual([type, name, []]);
  });

  test("in a container's environment, arguments, labels or health check, even if marked as secret, because docker inspect shows them", () => {
    for (const { name, inputs } of all.filter(({ type }) => type.endsWith(":Container"))) {
      const { uploads: _files, ...rest } = inputs;
      expect([name, found(rest)]).toEqual([name, []]);
    }
  });

  test("in a step's spec, environment or command line, even if marked as secret, because process lists show them", () => {
    for (const { name, inputs } of all.filter(({ type }) => /^(command|consortium):/.test(type))) {
      const { stdin: _stdin, secrets: _secrets, ...rest } = inputs;
      expect([name, found(rest)]).toEqual([name, []]);
    }
  });

  test("in the applied settings and plan, which the state stores unencrypted", () => {
    const [applied] = recorded.mock.lastCall ?? [];
    expect(applied?.plan).toHaveProperty("services");
    expect(found(applied)).toEqual([]);
    expect(JSON.parse(JSON.stringify(applied?.plan))).toEqual(applied?.plan);
  });

  test("in a drift report in which every setting differs", () => {
    const text = fullDriftReport("test", all);
    expect(text.includes("test-orderer0.example.com env FABRIC_LOGGING_SPEC")).toBe(true);
    expect(found(text)).toEqual([]);
  });

  test("in a name, an alias or a dependency", () => {
    for (const { inputs: _inputs, ...rest } of all) expect(found(rest)).toEqual([]);
  });

  test("in the rendered files", () => {
    const { valid } = checkStack(loadStack({ ...stack }, { stack: "test", directory: "." }));
    if (!valid) throw new Error("the stack must be valid");
    const files = renderServices(valid.plan, valid.settings.images, valid.plan.services);
    expect(files).toContain("fromState: peer0.org1.example.com/tls/key");
    expect(found(files)).toEqual([]);
  });
});

describe("a stack output", () => {
  /** Resolves an output to its value and whether it is marked as secret. */
  async function settled(output: unknown): Promise<{ readonly secret: boolean; readonly value: unknown }> {
    const known: pulumi.Output<unknown> = pulumi.output(output);
    const value = new Promise<unknown>((resolve) => known.apply(resolve));
    return { secret: await pulumi.isSecret(known), value: await value };
  }

  const secretOutputs = ["operations", "privateProfiles"];

  test("that holds keys is secret as a whole", async () => {
    for (const name of secretOutputs) {
      const { secret, value } = await settled(outputs[name]);
      expect([name, secret]).toEqual([name, true]);
      expect(found(value)).toContain("KEY of Admin@org1.example.com-key");
    }
  });

  test("with Prometheus's client key is secret", async () => {
    const { secret, value } = await settled(outputs.monitoringClient);
    expect([secret, found(value)]).toEqual([true, ["KEY of monitoring-client-key"]]);
  });

  test("with connection profiles has no key, but is hidden so that an update prints no certificate", async () => {
    const { secret, value } = await settled(outputs.connectionProfiles);
    expect([secret, found(value)]).toEqual([true, []]);
    expect(JSON.stringify(value)).toContain("CERTIFICATE of");
  });

  test("that is not secret contains no secret", async () => {
    const open = Object.keys(outputs).filter(
      (name) => ![...secretOutputs, "connectionProfiles", "monitoringClient", "flows"].includes(name),
    );
    expect(open.sort()).toEqual(["certificates", "endpoints", "versions"]);
    for (const name of open) {
      const { secret, value } = await settled(outputs[name]);
      expect([name, secret]).toEqual([name, false]);
      expect([name, found(value)]).toEqual([name, []]);
    }
  });
});
