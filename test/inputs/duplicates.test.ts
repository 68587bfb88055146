import { expect, test } from "vitest";
import { valueAt } from "../../src/config/errors/issues.js";
import type { Path } from "../../src/config/findings.js";
import { errorsOf, example, keysOf, withValue } from "./examples.js";

const org5 = "fabric.organizations.Org5";

test.each([
  {
    rule: "domain-twice",
    changes: { [`${org5}.domain`]: "org1.example.com", [`${org5}.peers.peer0`]: "s1" },
  },
  { rule: "msp-id-twice", changes: { [`${org5}.mspId`]: "Org1MSP" } },
  { rule: "name-twice", changes: { [`${org5}.peers.Bar`]: "s1" } },
  { rule: "name-twice", changes: { [`${org5}.orderers`]: { bar: "s1" } } },
])("$changes gives only $rule", ({ rule, changes }) => {
  const raw = Object.entries(changes).reduce(
    (stack, [path, value]) => withValue(stack, keysOf(path), value),
    example("dev"),
  );
  expect(errorsOf(raw).map((one) => one.rule)).toEqual([rule]);
});

test.each([
  { stack: "kafka", remedy: "use a value such as { name: Orderer, mspId: OrdererMSP, domain: example.com }" },
  { stack: "dev", remedy: "move fabric.ordering.orderers to fabric.organizations.Org1.orderers" },
])("a peer organisation under `ordering` gives one error in $stack", ({ stack, remedy }) => {
  const organization = keysOf("fabric.ordering.organization");
  const orderers = keysOf("fabric.ordering.orderers");
  const raw = withValue(example(stack), organization, { name: "Org1", domain: "org1.example.com" });
  expect(errorsOf(raw)).toMatchObject([
    { rule: "organization-twice", remedy: expect.stringContaining(remedy) },
  ]);
  const edits: [Path, unknown][] =
    stack === "kafka"
      ? [[organization, { name: "Orderer", mspId: "OrdererMSP", domain: "example.com" }]]
      : [
          [organization, undefined],
          [orderers, undefined],
          [keysOf("fabric.organizations.Org1.orderers"), valueAt(raw, orderers)],
        ];
  expect(errorsOf(edits.reduce((one, [path, value]) => withValue(one, path, value), raw))).toEqual([]);
});
