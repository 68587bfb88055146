import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.kafka.yaml matches examples/plans/kafka/resources.md and test/snapshots/kafka.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.kafka.yaml");
  await expect(resources).toMatchFileSnapshot("../../examples/plans/kafka/resources.md");
  expectPins("test/snapshots/kafka.yaml", pins);
}, 120_000);
