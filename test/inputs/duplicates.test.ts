import { expect, test } from "vitest";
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
