import * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test } from "vitest";
import { topologyOf } from "../../components/networks.js";
import { secretEnvDigest } from "../../src/program/service/material.js";
import { hideSecretEnv, plainSettings } from "../../src/program/settings.js";
import { stackFileSource } from "../../src/program/settings-source.js";
import { checkUpdate, deploy } from "../../src/program/update.js";
import type { PlannedService } from "../../src/topology/plan/model/service.js";
import { isSecret, maskSecrets, type Registration, revealed, underMocks } from "./program.js";
import { referencedStack } from "./stack.js";

let all: Registration[] = [];
let plan: unknown;
let digests: string[] = [];

beforeAll(async () => {
  const overrides = {
    kafka1: { cpuLimit: 2, env: { AGENT_TOKEN: "canary-broker" } },
    chaincode: { env: { API_TOKEN: "canary-chaincode" } },
  };
  const raw = referencedStack();
  const credentials = { address: "index.docker.io", username: "ann", password: "hub password" };
  const images = { ...(raw.images as object), credentials };
  const config = Object.entries({ ...raw, images, overrides }).map(([key, value]) => [
    `consortium:${key}`,
    JSON.stringify(value),
  ]);
  all = await underMocks("secrets", async () => {
    pulumi.runtime.setAllConfig(Object.fromEntries(config), ["consortium:overrides", "consortium:images"]);
    const stack = await checkUpdate(stackFileSource());
    plan = stack.plan;
    deploy(stack, await topologyOf(stack.plan));
    const broker = stack.plan.services.find(({ name }) => name === "kafka1") as PlannedService;
    const digestOf = (salt: string, value: string) =>
      secretEnvDigest(
        broker,
        new Map([
          ["secret-env-salt", pulumi.output(salt)],
          ["config/overrides.kafka1.env.AGENT_TOKEN", pulumi.output(value)],
        ]),
      );
    digests = await new Promise((resolve) =>
      pulumi.all([...digestOf("a", "1"), ...digestOf("a", "2"), ...digestOf("b", "1")]).apply(resolve),
    );
  });
}, 120_000);

const container = (name: string) =>
  all.find((one) => one.type.endsWith(":Container") && one.name === `secrets-${name}`)?.inputs ?? {};

test.each([
  ["kafka1", "AGENT_TOKEN=canary-broker"],
  ["mycc-mychannel-peer0.org1.example.com", "API_TOKEN=canary-chaincode"],
])("a secret variable reaches the container %s as a secret", (name, variable) => {
  expect(isSecret(container(name).envs)).toBe(true);
  expect(revealed(container(name).envs)).toContain(variable);
});

test("no secret variable appears in the plan or in a plain input", () => {
  expect(JSON.stringify([plan, all.map(({ inputs }) => maskSecrets(inputs))])).not.toContain("canary");
});

test("a login for Docker Hub applies to each of its host names, as a secret", () => {
  const { registryAuth } = all.find(({ name }) => name === "k1-docker")?.inputs ?? {};
  expect(isSecret(registryAuth)).toBe(true);
  for (const host of ["docker.io", "index.docker.io", "registry-1.docker.io"])
    expect(String(revealed(registryAuth))).toContain(`"address":"${host}"`);
});

test("the preflight gets each server's images, and the login as a secret", () => {
  const { spec, secrets } = all.find(({ name }) => name === "preflight")?.inputs ?? {};
  const { servers } = JSON.parse(String(spec));
  expect(servers[0]).toMatchObject({ server: { name: "k1" }, pulls: [expect.stringContaining("kafka")] });
  expect([isSecret(secrets), revealed(secrets)]).toEqual([true, expect.stringContaining("hub password")]);
});

test("images that are pulled by digest stay on the server", () => {
  const images = all.filter(({ type }) => type.endsWith(":RemoteImage"));
  expect(new Set(images.map(({ inputs }) => inputs.keepLocally))).toEqual(new Set([true]));
});

test("the digest of a secret variable depends on its value and on the salt", () => {
  expect(new Set(digests).size).toBe(3);
});

test("a container has CPU shares, and a CPU limit only on request", () => {
  expect(container("kafka1")).toMatchObject({ cpuShares: 768, cpus: "2.0" });
  expect(container("kafka2")).toMatchObject({ cpuShares: 768 });
  expect(container("kafka2")).not.toHaveProperty("cpus");
});

test("in a secret configuration key, only the variables that the stack file shows are public", () => {
  const found = new Map<string, string>();
  const value = { peer: { memory: "1GiB", env: { A: "plain", B: "secure", C: "from elsewhere" } } };
  const written = { peer: { env: { A: "plain", B: "[secret]" } } };
  expect(hideSecretEnv(value, written, ["overrides"], found)).toEqual({
    peer: { memory: "1GiB", env: { A: "plain", B: "[secret]", C: "[secret]" } },
  });
  expect([...found.values()]).toEqual(["secure", "from elsewhere"]);
});

test("a proxy command that is a Pulumi secret is not passed on", () => {
  const serversWith = (proxyCommand: string) => ({ k1: { ssh: { proxyCommand } } });
  const masked = serversWith("[secret]");
  expect(hideSecretEnv(serversWith("connect canary"), masked, ["servers"], new Map())).toEqual(masked);
});

test("a program may pass an Output or a Promise as a variable", () => {
  const { raw, secretEnv, findings } = plainSettings({
    overrides: { peer: { env: { A: Promise.resolve("x") } } },
  });
  expect([raw, [...secretEnv.keys()], findings]).toEqual([
    { overrides: { peer: { env: { A: "[secret]" } } } },
    ["config/overrides.peer.env.A"],
    [],
  ]);
});
