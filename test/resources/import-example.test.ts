import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test } from "vitest";
import { digestOf } from "../../src/topology/plan/images/manifest.js";
import { isSecret, type Registration, revealed, underMocks } from "./program.js";

const docs = join(import.meta.dirname, "../../docs");
const page = readFileSync(join(docs, "guides/import.md"), "utf8");
const secret = "consortium:registryPassword";

let all: Registration[] = [];
let exported: Readonly<Record<string, unknown>> = {};

beforeAll(async () => {
  all = await underMocks("prod", async () => {
    const image = (name: string) => `registry.bank.internal/${name}@${digestOf(name)}`;
    const config = {
      "consortium:registry": "registry.bank.internal",
      "consortium:nodeImage": image("fisco-bcos"),
      "consortium:consoleImage": image("fisco-console"),
    };
    pulumi.runtime.setAllConfig({ ...config, [secret]: "open sesame" }, [secret]);
    exported = await import("../../docs/examples/import/index.js");
  });
}, 120_000);

function named(name: string): Registration {
  const found = all.find((one) => one.name === name);
  if (!found) throw new Error(`nothing registers ${name}`);
  return found;
}

test("docs/guides/import.md quotes the example's Pulumi.yaml verbatim", () => {
  const text = readFileSync(join(docs, "examples/import/Pulumi.yaml"), "utf8");
  expect(page).toContain(`\`\`\`yaml\n${text}\`\`\`\n`);
});

test("a non-Fabric network and the stack-wide resources are children of the component", () => {
  const below = all.filter(({ parent }) => parent.endsWith("::chain"));
  expect(below.map(({ name }) => name).sort()).toEqual([
    "destroy-check",
    "f1",
    "f2",
    "f3",
    "f4",
    "fisco",
    "images",
    "network-id",
    "network-teardown",
    "preflight",
    "revision",
    "revision-publish",
    "settings",
    "status-format",
  ]);
  expect(below.flatMap(({ aliases }) => aliases)).toEqual([]);
});

test("the registry password is marked as secret when it is passed to the servers", () => {
  const { registryAuth } = named("f1-docker").inputs;
  expect(isSecret(registryAuth)).toBe(true);
  expect(JSON.stringify(revealed(registryAuth))).toContain("open sesame");
});

test("a DNS record is created once the whole network is ready", () => {
  const { inputs, dependsOn, parent } = named("node0-name");
  expect(inputs.create).toContain("update add node0.chain.example.com. 300 A 198.51.100.31");
  expect(dependsOn).toEqual(expect.arrayContaining(["fisco-healthy", "fisco-console-ready"]));
  expect(parent).not.toContain("consortium:");
});

test("the program exports the network's outputs", async () => {
  expect(exported.endpoints).toEqual({
    node0: "198.51.100.31:20200",
    node1: "198.51.100.32:20200",
    node2: "198.51.100.33:20200",
    node3: "198.51.100.34:20200",
  });
  expect(await pulumi.isSecret(exported.sdks as pulumi.Output<unknown>)).toBe(true);
});
