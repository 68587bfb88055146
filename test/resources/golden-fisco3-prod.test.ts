import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.fisco3-prod.yaml matches its resource list and test/snapshots/fisco3-prod.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.fisco3-prod.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/fisco3-prod.md");
  expectPins("test/snapshots/fisco3-prod.yaml", pins);
}, 120_000);
