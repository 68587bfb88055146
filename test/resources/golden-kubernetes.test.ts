import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.kubernetes.yaml matches examples/plans/kubernetes/resources.md and test/snapshots/kubernetes.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.kubernetes.yaml");
  await expect(resources).toMatchFileSnapshot("../../examples/plans/kubernetes/resources.md");
  expectPins("test/snapshots/kubernetes.yaml", pins);
}, 120_000);
