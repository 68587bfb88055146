import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/snapshots/stacks/bft.yaml matches its resource list and test/snapshots/bft.yaml", async () => {
  const { resources, pins } = await generateGolden("test/snapshots/stacks/bft.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/bft.md");
  expectPins("test/snapshots/bft.yaml", pins);
}, 120_000);
