import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.wefe-demo.yaml matches plans/wefe-demo/resources.md and test/snapshots/wefe-demo.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.wefe-demo.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/wefe-demo/resources.md");
  expectPins("test/snapshots/wefe-demo.yaml", pins);
}, 120_000);
