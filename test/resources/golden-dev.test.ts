import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.dev.yaml matches its resource list and test/snapshots/dev.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.dev.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/dev.md");
  expectPins("test/snapshots/dev.yaml", pins);
}, 120_000);
