import { expect, test } from "vitest";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import type { CommandContext } from "../command-context.js";
import type { OperationRequest } from "../operation.js";
import { observeImpact } from "./impact.js";
import { patchOperation } from "./patch.js";

test("the outage of a WeFe member is announced, and waits for nothing", async () => {
  const { plan } = await planOf(wefeStack());
  const { server = "" } = plan.services.find(({ owner }) => owner === "alpha") ?? {};
  const services = plan.services.filter((one) => one.server === server && one.owner === "alpha");
  const { outages, obstacles } = await observeImpact(server, services, {
    plan,
    clients: {},
  } as CommandContext);
  expect([...outages.values()]).toEqual([expect.stringMatching(/alpha is unavailable without server:/)]);
  expect(obstacles).toEqual([]);
});

test("on Kubernetes, a patch is refused with the advice to drain the nodes", async () => {
  const request = { context: { plan: { stack: "dev", cluster: {} } } } as OperationRequest<never>;
  await expect(patchOperation.plan(request, { servers: [], reboot: true })).rejects.toThrow("kubectl drain");
});
