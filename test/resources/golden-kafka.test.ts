import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.kafka.yaml matches plans/kafka/resources.md and test/snapshots/kafka.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.kafka.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/kafka/resources.md");
  expectPins("test/snapshots/kafka.yaml", pins);
}, 120_000);
