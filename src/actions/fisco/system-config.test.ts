import { afterEach, expect, test, vi } from "vitest";
import { observedChain } from "../../../test/support/topology/fisco/health.js";
import * as runtime from "../../runtime/create-runtime.js";
import { acceptedIn } from "../risks.js";
import * as membership from "./membership.js";
import * as sealer from "./sealer.js";
import { fiscoSystemPreview } from "./system-config.js";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const raised = "compatibility_version: 3.7.3 → 3.16.4 (IRREVERSIBLE)";

test.each([
  { title: "a raise", result: raised },
  { title: "no change", found: "3.16.4", result: /^$/ },
  { title: "a higher version on the chain", found: "3.17.0", result: 'set it to "3.17.0"' },
  { title: "a partner", partner: true, result: "CONSORTIUM_ACCEPT=dev:partner-version" },
  { title: "a partner that has confirmed", partner: true, accept: "dev:partner-version", result: raised },
  {
    title: "an observer outside the stack that only one sealer lists",
    observers: ["9"],
    result: "the versions of 9",
  },
])("the preview of $title", async ({ found = "3.7.3", partner, accept = "", observers = [], result }) => {
  vi.stubEnv("CONSORTIUM_ACCEPT", accept);
  vi.spyOn(runtime, "createRuntime").mockReturnValue({ to: async () => ({}) } as never);
  vi.spyOn(membership, "observeChain").mockResolvedValue(
    observedChain("1 1 1 1", { but: { 3: { observers } } }),
  );
  vi.spyOn(sealer, "rpcOf").mockReturnValue({ systemConfig: async () => found } as never);
  const members = [..."1234"].map((id) => ({ name: id, id }));
  const nodes = [
    ...members,
    ...(partner ? [{ name: "shop/node0", id: "5", partner: "shop", role: "observer" }] : []),
  ];
  const spec = { quorum: { stack: "dev", members }, nodes, values: { compatibility_version: "3.16.4" } };
  expect(await fiscoSystemPreview.run(spec as never, {}, undefined, acceptedIn).then(String, String)).toMatch(
    result,
  );
});
