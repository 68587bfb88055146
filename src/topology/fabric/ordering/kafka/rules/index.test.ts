import { expect, test } from "vitest";
import { settingsWith } from "../../../../rules/testing/stack.js";
import type { FabricStack } from "../../../rules/stack.js";
import { kafkaFindings } from "./index.js";

test.each([
  { type: "kafka", found: ["kafka-plaintext"] },
  { type: "etcdraft", found: [] },
  { type: "BFT", found: [] },
])("the Kafka rules on $type ordering in the trial tier report $found", ({ type, found }) => {
  const stack = settingsWith({ tier: "trial", "fabric.ordering.type": type }) as FabricStack;
  expect(kafkaFindings(stack).map(({ rule }) => rule)).toEqual(found);
});
