import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.wefe-demo.yaml matches examples/plans/wefe-demo/resources.md and test/snapshots/wefe-demo.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.wefe-demo.yaml");
  await expect(resources).toMatchFileSnapshot("../../examples/plans/wefe-demo/resources.md");
  expectPins("test/snapshots/wefe-demo.yaml", pins);
}, 120_000);
