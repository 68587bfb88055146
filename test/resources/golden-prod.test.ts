import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.prod.yaml matches its resource list and test/snapshots/prod.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.prod.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/prod.md");
  expectPins("test/snapshots/prod.yaml", pins);
}, 120_000);
