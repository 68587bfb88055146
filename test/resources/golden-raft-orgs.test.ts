import { expect, test } from "vitest";
import { generateGolden } from "./golden.js";
import { expectPins } from "./pins.js";

test("test/snapshots/stacks/raft-orgs.yaml matches its resource list and test/snapshots/raft-orgs.yaml", async () => {
  const { resources, pins } = await generateGolden("test/snapshots/stacks/raft-orgs.yaml");
  await expect(resources).toMatchFileSnapshot("../snapshots/resources/raft-orgs.md");
  expectPins("test/snapshots/raft-orgs.yaml", pins);
}, 120_000);
