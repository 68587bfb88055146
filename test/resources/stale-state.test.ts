import { beforeAll, expect, test, vi } from "vitest";
import type { GateMember } from "../../src/actions/specs.js";
import { storedAction, storedResource, storedStatus } from "../support/state/stored.js";
import { type Registration, runProgram } from "./program.js";
import { referencedStack } from "./stack.js";

const { ran, deletionChecks } = vi.hoisted(() => ({
  ran: [] as string[],
  deletionChecks: new Map<string, (member: GateMember) => Promise<void>>(),
}));

// The state is stale: it matches the stack file, but the servers record a newer revision.
vi.mock("../../src/program/previous-state.js", async (original) => ({
  ...(await original<object>()),
  readPreviousStatus: async () =>
    storedStatus([
      storedResource("random:index/randomId:RandomId", "fabric-id", { hex: "0011223344556677" }),
      storedAction("index:Revision", { digest: "0000000000000000", identities: [], imageIds: {} }),
    ]),
}));
vi.mock("../../src/program/revision.js", async (original) => ({
  ...(await original<object>()),
  planDigest: () => "0000000000000000",
}));
vi.mock("../../src/actions/registry.js", () => ({
  loadAction: async (name: string) => ({
    async run() {
      ran.push(name);
      if (name === "check-revision") throw new Error("the state is stale");
      return {};
    },
  }),
}));
vi.mock("../../src/program/quorum/deletion-guard.js", async (original) => {
  const { DeletionGuard } = await original<typeof import("../../src/program/quorum/deletion-guard.js")>();
  return {
    DeletionGuard: class extends DeletionGuard {
      constructor(...args: ConstructorParameters<typeof DeletionGuard>) {
        super(...args);
        deletionChecks.set(args[0], args[2]);
      }
    },
  };
});

let all: Registration[] = [];
beforeAll(async () => {
  all = await runProgram("test", referencedStack());
}, 120_000);

test("an update without changes skips the stale state check", () => expect(ran).toEqual([]));

test.each([
  "revision",
  "mychannel-config",
  "mychannel-mycc-approve-Org1",
  "test-orderer0.example.com",
  "o1-prepare",
  "orderer0.example.com-tls-cert",
])("the stale state check runs before %s is created or replaced", (name) =>
  expect(all.find((one) => one.name === name)?.beforeCreate[0]).toBe("current-state"),
);

test("a stale state blocks the deletion of quorum members, and is checked only once", async () => {
  for (const quorum of ["orderers", "peers-Org5"])
    await expect(deletionChecks.get(quorum)?.({ name: "any" } as GateMember)).rejects.toThrow("is stale");
  expect(ran).toEqual(["check-revision"]);
});
