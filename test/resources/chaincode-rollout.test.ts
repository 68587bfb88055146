import { beforeAll, expect, test, vi } from "vitest";
import { storedAction, storedResource, storedStatus } from "../support/state/stored.js";
import { type Registration, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

// Org1's peer is on p1, and Org5's peers are on p2 and p3. Only the Docker network on p2 has a different subnet.
vi.mock("../../src/program/previous-state.js", async (original) => ({
  ...(await original<object>()),
  readPreviousStatus: async () =>
    storedStatus([
      ...["peer0.org1", "foo27.org5", "bar.org5"].map((peer) => {
        const name = `mycc-mychannel-${peer}.example.com`;
        return storedAction("gate:Service", { name, server: { name: "" } }, {}, `${name}-ready`);
      }),
      storedResource("docker:index/network:Network", "test-chaincode-on-p2", {
        ipamConfigs: [{ subnet: "172.28.0.0/24" }],
      }),
    ]),
}));

const order: string[] = [];
let all: Registration[] = [];
beforeAll(async () => {
  const push = all.push.bind(all);
  all.push = (one: Registration) => {
    order.push(one.name);
    return push(one);
  };
  all = await runProgram("test", referencedStack(), {}, all);
}, 120_000);

test.each([
  ["mycc-mychannel-foo27.org5.example.com-ready", "test-mycc-mychannel-bar.org5.example.com"],
  ["mycc-mychannel-peer0.org1.example.com-ready", "test-chaincode-on-p2"],
])(
  "gate %s passes before %s changes, but is not a Pulumi dependency, which a targeted destroy would follow",
  (gate, next) => {
    expect(order.filter((name) => name === gate || name === next)).toEqual([gate, next]);
    expect(all.find(({ name }) => name === next)?.dependsOn).not.toContain(gate);
  },
);
