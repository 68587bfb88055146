import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.fisco3.yaml matches examples/plans/fisco3/resources.md and test/snapshots/fisco3.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.fisco3.yaml");
  await expect(resources).toMatchFileSnapshot("../../examples/plans/fisco3/resources.md");
  expectPins("test/snapshots/fisco3.yaml", pins);
}, 120_000);
