import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/snapshots/stacks/lab13.yaml matches its resource list and test/snapshots/lab13.yaml", async () => {
  const { resources, pins } = await generateGolden("test/snapshots/stacks/lab13.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/lab13.md");
  expectPins("test/snapshots/lab13.yaml", pins);
}, 120_000);
