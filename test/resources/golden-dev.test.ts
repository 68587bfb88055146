import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.dev.yaml matches plans/dev/resources.md and test/snapshots/dev.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.dev.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/dev/resources.md");
  expectPins("test/snapshots/dev.yaml", pins);
}, 120_000);
