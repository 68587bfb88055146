import { expect, test, vi } from "vitest";
import { expectPins } from "./pins.js";

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

const examples = ["fisco3", "fisco3-prod", "fisco4", "kafka", "kubernetes", "wefe-demo", "wefe-prod"];

test.each([
  ...["dev", "prod"].map((stack) => ({ stack, file: `Pulumi.${stack}.yaml` })),
  ...examples.map((stack) => ({ stack, file: `examples/Pulumi.${stack}.yaml` })),
  ...["bft", "lab13", "raft-orgs"].map((stack) => ({ stack, file: `test/snapshots/stacks/${stack}.yaml` })),
])("$stack matches its resource list and its input hashes", { timeout: 120_000 }, async ({ stack, file }) => {
  // The program runs when it is imported.
  vi.resetModules();
  const { generateGolden } = await import("./golden.js");
  const { resources, pins } = await generateGolden(file);
  await expect(resources).toMatchFileSnapshot(`../snapshots/resources/${stack}.md`);
  expectPins(`test/snapshots/${stack}.yaml`, pins);
});
