import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.wefe-prod.yaml matches its resource list and test/snapshots/wefe-prod.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.wefe-prod.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/wefe-prod.md");
  expectPins("test/snapshots/wefe-prod.yaml", pins);
}, 120_000);
