import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/stacks/lab13.yaml matches plans/lab13/resources.md and test/pins/lab13.yaml", async () => {
  const { resources, pins } = await generateGolden("test/stacks/lab13.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/lab13/resources.md");
  expectPins("test/pins/lab13.yaml", pins);
}, 120_000);
