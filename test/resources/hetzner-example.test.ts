import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import { type Registration, underMocks } from "./program.js";

/* A preview of the example, in which the cloud's outputs are unknown. */

const folder = join(import.meta.dirname, "../../docs/examples/hetzner");
const all: Registration[] = [];
const named = (type: string, name: string) =>
  all.find((one) => one.type.endsWith(`:${type}`) && one.name === name);

beforeAll(async () => {
  const { config } = parse(readFileSync(join(folder, "Pulumi.dev.yaml"), "utf8"));
  const values = Object.entries(config).map(([key, value]) => [
    key,
    typeof value === "string" ? value : JSON.stringify(value),
  ]);
  const program = async () => {
    pulumi.runtime.setAllConfig(Object.fromEntries(values));
    await import("../../docs/examples/hetzner/index.js");
  };
  await underMocks("dev", program, {}, all, "preview");
}, 120_000);

test("the example pins the versions that are tested", () => {
  const { dependencies } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const tested: Record<string, string> = { ...manifest.dependencies, ...manifest.devDependencies };
  for (const name of ["@pulumi/hcloud", "@pulumi/pulumi", "tsx"])
    expect(dependencies[name]).toBe(tested[name]);
});

test("each server gets a machine of its size and zone", () => {
  const machines = all.filter(({ type }) => type === "hcloud:index/server:Server");
  expect(machines.map(({ name, inputs }) => [name, inputs.location, inputs.serverType])).toEqual([
    ["s1", "fsn1", "ccx13"],
    ["s2", "nbg1", "ccx13"],
    ["s3", "hel1", "ccx13"],
  ]);
});

test("a firewall opens SSH and the ports of its server's services", () => {
  const rules = named("Firewall", "s3")?.inputs.rules as { description: string; port: string }[];
  expect(rules.map(({ description, port }) => `${port} ${description}`)).toEqual([
    "22 ssh",
    "7050 orderer2.example.com grpc",
  ]);
});

test("the preview has the network's containers although no address is known", () => {
  expect(all.filter(({ type }) => type.endsWith(":Container")).map(({ name }) => name)).toHaveLength(5);
});
