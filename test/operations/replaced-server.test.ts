import { expect, test, vi } from "vitest";
import { currentMode } from "../../components/journal.js";
import { fabricCommandHooks } from "../../src/operations/fabric/command-hooks.js";
import { FakeStack } from "./support/stack.js";
import { stacks } from "./support/stacks.js";

const onServer = ["orderer2.example.com", "peer1.org1.example.com"];

/** The server o3 had an orderer and a peer, and its new machine has no volume of these members. */
function withReplacedServer(lost = onServer): FakeStack {
  const input = structuredClone(stacks.raft);
  input.fabric.organizations.Org1.peers.peer1 = "o3";
  delete input.servers?.p2;
  const stack = new FakeStack(input);
  const names = [...onServer, "orderer0.example.com", "orderer1.example.com", "peer0.org1.example.com"];
  const volumes = Object.fromEntries(
    names.map((name) => [`dev-${name}-ledger`, lost.includes(name) ? "absent" : "data"] as const),
  );
  const members = Object.fromEntries(names.map((name) => [name, { server: "", volumes: [] }]));
  stack.quorumState = { volumes, stamp: { network: "3f9a", since: "", members } };
  for (const name of lost) stack.nodes.get(name).status = "absent";
  vi.spyOn(fabricCommandHooks.members ?? expect.unreachable(), "remove").mockResolvedValue();
  stack.effects.before("up --refresh", () => {
    expect(currentMode()?.rebuilt).toEqual(lost);
    for (const name of lost) stack.nodes.get(name).status = "running";
  });
  return stack;
}

test("the members of different quorums on one server are rebuilt by one update", async () => {
  const stack = withReplacedServer();
  const output = await stack.expectSuccess("recover node server:o3");
  for (const name of onServer) expect(output).toContain(`${name} is rebuilt`);
  expect(stack.effects.matching(/^up/)).toEqual(["up --refresh", "up"]);
  expect(stack.journal).toEqual([]);
});

test("a failed rebuild of a server is continued with the same selector", async () => {
  const stack = withReplacedServer();
  stack.effects.fail("up --refresh");
  await stack.expectFailure("recover node server:o3", "npx consortium recover node server:o3 --stack dev");
});

test("--with-data deletes the data of no more than one member", async () => {
  const stack = withReplacedServer();
  expect((await stack.run("recover node server:o3 --with-data")).output).toContain("exactly one is required");
  expect(stack.effects.all).toEqual([]);
});

test("a member that still has its data is left alone, and each is named if all do", async () => {
  const stack = withReplacedServer(["peer1.org1.example.com"]);
  expect(await stack.expectSuccess("recover node server:o3")).not.toContain("orderer2");
  await withReplacedServer([]).expectRefusal(
    "recover node server:o3",
    "for peer1.org1.example.com alone with --with-data",
  );
});
