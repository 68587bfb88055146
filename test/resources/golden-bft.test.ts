import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/stacks/bft.yaml matches plans/bft/resources.md and test/pins/bft.yaml", async () => {
  const { resources, pins } = await generateGolden("test/stacks/bft.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/bft/resources.md");
  expectPins("test/pins/bft.yaml", pins);
}, 120_000);
