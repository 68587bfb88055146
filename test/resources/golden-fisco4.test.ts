import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.fisco4.yaml matches its resource list and test/snapshots/fisco4.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.fisco4.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/fisco4.md");
  expectPins("test/snapshots/fisco4.yaml", pins);
}, 120_000);
