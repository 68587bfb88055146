import { expect, test } from "vitest";
import { runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

test("changes to the image, environment and labels are ignored only for members whose update is deferred by `replace`", async () => {
  process.env[heldVariable] = "orderer1.example.com";
  const all = await runProgram("test", referencedStack());
  const ignored = (name: string) => all.find((one) => one.name === `test-${name}`)?.ignoreChanges;
  expect(ignored("orderer1.example.com")).toEqual(
    expect.arrayContaining(["envs", "image", "labels", "logOpts"]),
  );
  expect(ignored("orderer0.example.com")).toEqual(["logOpts", "ulimits"]);
}, 120_000);
