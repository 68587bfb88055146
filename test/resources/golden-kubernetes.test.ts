import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.kubernetes.yaml matches its resource list and test/snapshots/kubernetes.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.kubernetes.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/kubernetes.md");
  expectPins("test/snapshots/kubernetes.yaml", pins);
}, 120_000);
