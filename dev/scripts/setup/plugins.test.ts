import { expect, test } from "vitest";
import { choosePlugins } from "./plugins.js";

test.each([
  { source: "download", installed: undefined, stacks: [], requested: undefined, chosen: "official" },
  { source: "download", installed: "fallback", stacks: [], requested: undefined, chosen: "official" },
  { source: "download", installed: "fallback", stacks: ["dev"], requested: undefined, chosen: "fallback" },
  { source: "download", installed: "official", stacks: [], requested: "fallback", chosen: "fallback" },
  { source: "build", installed: undefined, stacks: [], requested: undefined, chosen: "fallback" },
  { source: "build", installed: "official", stacks: [], requested: undefined, chosen: "official" },
] as const)(
  "$source with $installed installed, stacks $stacks and --plugins $requested chooses $chosen",
  ({ chosen, ...facts }) => expect(choosePlugins(facts)).toBe(chosen),
);

test("the kind of providers cannot be changed while a stack exists", () => {
  expect(() =>
    choosePlugins({ source: "download", installed: "fallback", stacks: ["dev"], requested: "official" }),
  ).toThrow("stack dev was created with the fallback providers");
});
