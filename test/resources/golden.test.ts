import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { expectPins } from "./pins.js";

// `npm test` runs before `npm run setup`, which bundles the exporter.
vi.mock("../../src/runtime/checkout.js", async (original) => ({
  ...(await original<object>()),
  readBundled: (name: string) => `content of ${name}`,
}));

let readme = readFileSync("components/README.md", "utf8");

const examples = ["fisco3", "fisco3-prod", "fisco4", "kafka", "kubernetes", "wefe-demo", "wefe-prod"];

test.each([
  ...["dev", "prod"].map((stack) => ({ stack, file: `Pulumi.${stack}.yaml` })),
  ...examples.map((stack) => ({ stack, file: `examples/Pulumi.${stack}.yaml` })),
  ...["bft", "lab13", "raft-orgs"].map((stack) => ({ stack, file: `test/snapshots/stacks/${stack}.yaml` })),
])("$stack matches its resource list and its input hashes", { timeout: 120_000 }, async ({ stack, file }) => {
  // The program runs when it is imported.
  vi.resetModules();
  const { generateGolden } = await import("./golden.js");
  const { resources, pins, tree } = await generateGolden(file);
  await expect(resources).toMatchFileSnapshot(`../snapshots/resources/${stack}.md`);
  expectPins(`test/snapshots/${stack}.yaml`, pins);
  readme = readme.replace(new RegExp(`(?<=\`text ${stack}\n)[^\`]*`), tree);
});

test("the README of the components has the trees of the examples", () =>
  expect(readme).toMatchFileSnapshot("../../components/README.md"));
