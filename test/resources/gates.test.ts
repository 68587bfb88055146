import { beforeAll, expect, test, vi } from "vitest";
import * as previousState from "../../src/program/previous-state.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { storedStatus } from "../support/state/stored.js";
import { settingsOf } from "../support/topology/stack.js";
import { isComponent, type Registration, runProgram } from "./program.js";
import { couchdbStack } from "./stack.js";

const stack = couchdbStack();
const plan = planNetwork(settingsOf(stack), { stack: "test" });
let all: Registration[] = [];
beforeAll(async () => {
  // The peers of a new network do not wait for the orderers.
  const id = { urn: "urn:pulumi:test::consortium::x::fabric-id", type: "random:index/randomId:RandomId" };
  vi.spyOn(previousState, "readPreviousStatus").mockResolvedValue(
    storedStatus([{ ...id, outputs: { hex: "3f9a" } }]),
  );
  all = await runProgram("test", stack);
}, 120_000);

const findResource = (name: string) => {
  const found = all.find((one) => one.name === name && !isComponent(one));
  if (!found) throw new Error(`the program registers no ${name}`);
  return found;
};

// Quorum members depend on the previous phase only indirectly, through the quorum's ready gate.
test.each(plan.services.map((service) => [service.name, service] as const))(
  "%s has the dependencies and the readiness gate that its plan specifies",
  (_name, service) => {
    const quorum = plan.quorums.find(({ members }) =>
      members.some(({ name }) => name === service.name),
    )?.name;
    const after = (service.after ?? []).map(
      (name) => `${name}-${plan.quorums.some((one) => one.name === name) ? "healthy" : "ready"}`,
    );
    const proof = `${service.name}-${quorum ? "in-sync" : "ready"}`;
    const container = findResource(service.container);
    if (quorum !== undefined) expect(container.dependsOn).toContain(`${quorum}-ready`);
    const waitsFor = [container, ...(quorum === undefined ? [] : [findResource(`${quorum}-ready`)])];
    const gates = waitsFor
      .flatMap(({ dependsOn }) => dependsOn)
      .filter((name) => /(-healthy|^couchdb-.*-ready)$/.test(name));
    expect(gates.sort()).toEqual([...after].sort());
    expect(findResource(proof).dependsOn).toContain(service.container);
    expect(findResource(proof).type).toMatch(/^consortium:gate:/);
  },
);

// Re-approving a committed definition takes effect immediately, so the new chaincode server must be listening.
test("a chaincode is approved after its release, which waits for all of its chaincode servers", () => {
  for (const organization of ["Org1", "Org5"])
    expect(findResource(`mychannel-mycc-approve-${organization}`).dependsOn).toContain(
      "mychannel-mycc-release",
    );
  expect(findResource("mychannel-mycc-release").dependsOn.filter((name) => name.endsWith("-ready"))).toEqual([
    "mycc-mychannel-bar.org5.example.com-ready",
    "mycc-mychannel-foo27.org5.example.com-ready",
    "mycc-mychannel-peer0.org1.example.com-ready",
  ]);
});
