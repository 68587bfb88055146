import { expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { planOf, wefeStack } from "../../../test/support/topology/wefe/stack.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { serverSummary } from "./summary.js";

/** Returns the memory cell of a server's row. */
function memoryOf(summary: string, server: string): string | undefined {
  return new RegExp(`^ {2}${server} .*?(\\S+ GiB of \\S+ GiB) `, "m").exec(summary)?.[1];
}

test("the system reserve is added to a server's memory unless the tier's sizes already include it", async () => {
  const fabric = serverSummary(planNetwork(settingsOf(referenceStack()), { stack: "test" }));
  expect(memoryOf(fabric, "k1")).toBe("1.3 GiB of 32 GiB");
  const { plan } = await planOf(wefeStack());
  expect(memoryOf(serverSummary(plan), "u1")).toBe("16 GiB of 256 GiB");
});
