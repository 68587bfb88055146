import { afterEach, expect, test, vi } from "vitest";
import type { AnchorsSpec } from "../../../topology/fabric/state/specs.js";
import { OrganizationClient } from "../organization-client.js";
import type { Secrets } from "../specs.js";
import { anchors } from "./anchors.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

test.each([
  { when: "the step is created or replaced", last: "", revision: 1, sets: true },
  { when: "they were edited", last: '{"revision":1}', revision: 2, sets: true },
  { when: "only another input changed", last: '{"revision":1}', revision: 1, sets: false },
])("when $when, the decision to set the anchor peers is $sets", async ({ last, revision, sets }) => {
  const use = vi.spyOn(OrganizationClient, "use").mockResolvedValue({});
  await anchors.run({ revision } as AnchorsSpec, {} as Secrets, last ? JSON.parse(last) : undefined);
  expect(use).toHaveBeenCalledTimes(sets ? 1 : 0);
});
