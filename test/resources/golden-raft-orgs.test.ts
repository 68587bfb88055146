import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/snapshots/stacks/raft-orgs.yaml matches plans/raft-orgs/resources.md and test/snapshots/raft-orgs.yaml", async () => {
  const { resources, pins } = await generateGolden("test/snapshots/stacks/raft-orgs.yaml");
  await expect(resources).toMatchFileSnapshot("../../plans/raft-orgs/resources.md");
  expectPins("test/snapshots/raft-orgs.yaml", pins);
}, 120_000);
