import { expect, test, vi } from "vitest";
import * as volumes from "../../src/runtime/volume.js";
import { extended, newChain, type Stored, storedNetwork } from "../support/actions/fabric/stored-network.js";
import { storedCommand } from "../support/state/stored.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const old = extended(newChain("etcdraft"), 1);
const current = extended(old, 1);
const orderers = ["orderer0", "orderer1", "orderer2"];
const start = "service start orderer0.example.com orderer1.example.com orderer2.example.com";

/** Returns a stack whose orderers are stopped and have these blocks. Its peers have the current ones. */
function stoppedWith(blocks: Stored): FakeStack {
  const input = structuredClone(stacks.raft);
  // The addresses of the consenters in the blocks.
  for (const [name, address] of Object.entries({ o1: "10.0.1.31", o2: "10.0.1.32", o3: "10.0.1.41" }))
    Object.assign(input.servers?.[name] ?? {}, { address });
  const stack = new FakeStack(input);
  const { shellOf } = storedNetwork([blocks], [current]);
  vi.spyOn(volumes, "withVolumes").mockImplementation((_connections, _access, work) =>
    work(async ({ name }) => shellOf(name.startsWith("orderer") ? "o0" : "p0")),
  );
  for (const name of orderers) stack.nodes.get(name).status = "exited";
  return stack;
}

function withPartner(stack: FakeStack, confirmedStack: string): FakeStack {
  stack.resources = [
    ...stack.resources,
    storedCommand("partner-check", { stack: "dev", partners: ["Insurer"] }),
  ];
  vi.stubEnv("CONSORTIUM_ACCEPT", `${confirmedStack}:partner-fork`);
  return stack;
}

test("orderers start if they have all blocks of the peers", async () => {
  const stack = stoppedWith(current);
  await stack.expectSuccess(start);
  expect(stack.nodes.down()).toEqual([]);
});

test("orderers that lack a peer's block do not start, even with the confirmation for partners", async () => {
  await withPartner(stoppedWith(old), "dev").expectRefusal(start, "lack blocks that a peer has committed");
});

test("orderers that lack a peer's block are not restarted", async () => {
  const stack = stoppedWith(old);
  for (const name of orderers) stack.nodes.get(name).status = "running";
  await stack.expectRefusal("service restart orderer1.example.com", "lack blocks that a peer has committed");
});

test.each(["", "prod"])(
  "with partners, a cold start of dev is refused with the confirmation %j",
  async (name) => {
    await withPartner(stoppedWith(current), name).expectRefusal(start, "CONSORTIUM_ACCEPT=dev:partner-fork");
  },
);

test("with partners, a cold start succeeds once it is confirmed", async () => {
  await withPartner(stoppedWith(current), "dev").expectSuccess(start);
});

test("with partners, a start needs no confirmation while an orderer runs", async () => {
  const stack = withPartner(stoppedWith(current), "");
  stack.nodes.get("orderer0").status = "running";
  await stack.expectSuccess(start);
});
