import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("examples/Pulumi.wefe-demo.yaml matches its resource list and test/snapshots/wefe-demo.yaml", async () => {
  const { resources, pins } = await generateGolden("examples/Pulumi.wefe-demo.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/wefe-demo.md");
  expectPins("test/snapshots/wefe-demo.yaml", pins);
}, 120_000);
