import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { loadStack, readStackFile } from "../../../src/config/load.js";
import { checkStack } from "../../../src/topology/rules/check.js";
import { bigServer } from "../../support/topology/rules/stack.js";

const project = join(import.meta.dirname, "../../..");

/** Validates an example stack, with small hosts instead of the lab inventory. */
function validateExample(
  file: string,
  hosts: readonly string[] | undefined,
  size = { cpus: 2, memory: "4GiB", disk: "20GiB" },
) {
  const { stack, raw, findings } = readStackFile(join(project, file));
  const { inventory: _inventory, ...rest } = raw;
  const servers = hosts?.map((name, index) => [name, bigServer(`10.231.0.${11 + index}`, size)]);
  const own = servers ? { ...rest, servers: Object.fromEntries(servers) } : raw;
  const loaded = loadStack(own, { stack, directory: project });
  return checkStack({ ...loaded, findings: [...findings, ...loaded.findings] });
}

const demo = ["s1", "s2", "s3", "s4"];
const kafkaDemo = ["b1", "b2", "b3", "b4"];
const thirteen = ["zk1", "zk2", "zk3", "k1", "k2", "k3", "k4", "o1", "o2", "o3", "p1", "p2", "p3"];

/** Stack files and the editor schema that each references. */
const schemas = ["", "dev/bench", "test/snapshots/stacks"].flatMap((folder) =>
  readdirSync(join(project, folder))
    .filter((name) => name.endsWith(".yaml"))
    .flatMap((name) => {
      const file = join(folder, name);
      const text = readFileSync(join(project, file), "utf8");
      const schema = /^# yaml-language-server: \$schema=(.*)$/m.exec(text)?.[1];
      return schema === undefined ? [] : [{ file, schema }];
    }),
);

test.each(schemas)("$file references the schema $schema, which exists", ({ file, schema }) => {
  expect(existsSync(join(project, dirname(file), schema))).toBe(true);
});

test.each([
  { file: "Pulumi.prod.yaml", hosts: undefined, services: 16, warnings: ["image-unpinned"] },
  {
    file: "examples/Pulumi.fisco3-prod.yaml",
    hosts: undefined,
    services: 8,
    warnings: ["fisco-untested-version", "image-unpinned"],
  },
  { file: "Pulumi.dev.yaml", hosts: demo, services: 10, warnings: [] },
  { file: "examples/Pulumi.kafka.yaml", hosts: kafkaDemo, services: 17, warnings: [] },
  { file: "test/snapshots/stacks/lab13.yaml", hosts: thirteen, services: 17, warnings: [] },
  { file: "test/snapshots/stacks/raft-orgs.yaml", hosts: demo, services: 10, warnings: [] },
  { file: "test/snapshots/stacks/bft.yaml", hosts: demo, services: 11, warnings: [] },
])("$file is valid, even on small lab hosts", ({ file, hosts, services, warnings }) => {
  const { findings, valid } = validateExample(file, hosts);
  expect(findings.map(({ rule }) => rule)).toEqual(warnings);
  expect(valid?.plan.services).toHaveLength(services);
});

/** Validates only the WeFe stack files, without the contents of their packages. */
test.each([
  {
    file: "examples/Pulumi.wefe-prod.yaml",
    hosts: undefined,
    nodes: ["node0", "node1", "node2", "node3"],
    warnings: ["image-unpinned", ...Array(4).fill("wefe-default-credentials")],
  },
  { file: "examples/Pulumi.wefe-demo.yaml", hosts: ["u1", "m1"], nodes: ["node0", "node1"], warnings: [] },
])("$file is valid", ({ file, hosts, nodes, warnings }) => {
  const { findings, valid } = validateExample(file, hosts, { cpus: 16, memory: "64GiB", disk: "500GiB" });
  expect(findings.map(({ rule }) => rule)).toEqual(warnings);
  expect(valid?.plan.services.filter(({ role }) => role === "fisco-node").map(({ name }) => name)).toEqual(
    nodes,
  );
});

test("the Kafka demo and the 13-host lab stack run the same network as the production example", () => {
  const names = (file: string, hosts: readonly string[] | undefined) =>
    validateExample(file, hosts)
      // A chaincode service's name contains its port, which depends on the tier.
      .valid?.plan.services.map(({ name }) => name.replace(/^mycc-\d+-/, "mycc-"))
      .filter((name) => name !== "registry");
  const production = names("Pulumi.prod.yaml", undefined);
  expect(names("examples/Pulumi.kafka.yaml", kafkaDemo)).toEqual(production);
  expect(names("test/snapshots/stacks/lab13.yaml", thirteen)).toEqual(production);
});
