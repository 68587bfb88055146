import { expect, test } from "vitest";
import { pathsOf, settingsWith } from "../../rules/testing/stack.js";
import { sharedServer } from "./shared-server.js";
import type { FabricStack } from "./stack.js";

test.each([
  { tier: "production", server: "k4", paths: [] },
  { tier: "production", server: "k1", paths: ["fabric.ordering.kafka.kafka4.server"] },
  { tier: "production", server: "zk1", paths: [] },
  { tier: "trial", server: "k1", paths: [] },
])("reports $paths when kafka4 runs on $server in tier $tier", ({ tier, server, paths }) => {
  const stack = settingsWith({ tier, "fabric.ordering.kafka.kafka4": { server, id: 4 } }) as FabricStack;
  expect(pathsOf(sharedServer, stack)).toEqual(paths);
});
