import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("Pulumi.kubernetes.yaml matches plans/kubernetes/resources.md and test/snapshots/kubernetes.yaml", async () => {
  const { resources, pins } = await generateGolden("Pulumi.kubernetes.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/kubernetes/resources.md");
  expectPins("test/snapshots/kubernetes.yaml", pins);
}, 120_000);
