import { expect, test } from "vitest";
import { referenceStack, settingsOf, thirteenServers } from "../../../test/support/topology/stack.js";
import type { StackInput } from "../../config/schema.js";
import { firewallsOf, isOpenToAny } from "./firewall/openings.js";
import { flowsOutput } from "./flows.js";
import { planNetwork } from "./plan.js";

/** Returns the reference stack with one server renamed. */
function renamed(server: string, name: string): StackInput {
  const stack = JSON.stringify(referenceStack()).replaceAll(`"${server}"`, `"${name}"`);
  return JSON.parse(stack) as StackInput;
}

const outside = { operator: ["203.0.113.7"], clients: [] };

/** Returns the ports that are open to any source, as `address:port`. */
function openToAny(stack: StackInput): string[] {
  return firewallsOf(planNetwork(settingsOf(stack), { stack: "test" }), outside)
    .flatMap(({ address, ssh, services }) =>
      [ssh, ...services].filter(isOpenToAny).map(({ port }) => `${address}:${port}`),
    )
    .sort();
}

test.each(["clients", "operator", "everyone", "any", "peer", "kafka"])(
  "a server named %s opens no additional port to any source",
  (name) => {
    const expected = openToAny(referenceStack());
    for (const server of Object.keys(thirteenServers()))
      expect(openToAny(renamed(server, name)), server).toEqual(expected);
  },
);

test("the output distinguishes a server named clients from the applications", () => {
  const { flows } = planNetwork(settingsOf(renamed("p1", "clients")), { stack: "test" });
  const from = (service: string) => flowsOutput(flows).find((flow) => flow.service === service)?.from;
  expect(from("orderer0.example.com grpc")).toEqual(["clients", "p2", "p3", "server clients"]);
  expect(from("kafka1 client")).toEqual(["k2", "k3", "k4", "o1", "o2", "o3"]);
});
