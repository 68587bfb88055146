import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.fisco4.yaml matches plans/fisco4/resources.md and test/snapshots/fisco4.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.fisco4.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/fisco4/resources.md");
  expectPins("test/snapshots/fisco4.yaml", pins);
}, 120_000);
