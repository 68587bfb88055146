import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.kafka.yaml matches its resource list and test/snapshots/kafka.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.kafka.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/kafka.md");
  expectPins("test/snapshots/kafka.yaml", pins);
}, 120_000);
