import { expect, test, vi } from "vitest";
import type { OperatedOrganization, Operations } from "../specs.js";
import { type CalledChaincode, callChaincodes } from "./chaincode-probe.js";

const responses = vi.hoisted(() => new Map<string | undefined, object>());
vi.mock("../targets.js", () => ({ targetsIn: () => [{ node: { name: "peer0" } }] }));
vi.mock("../as-user.js", () => ({
  asUser: ({ user }: { user?: string }, _: unknown, work: (client: object) => unknown) =>
    work({ query: async () => responses.get(user) }),
}));

const works = { payload: Buffer.from("10") };
const fails = { failure: "other", reason: "no account A" };
const denied = {
  failure: "other",
  reason: "failed evaluating policy on signed data during check policy [/Channel/Application/Operators]",
};

test.each([
  { user: denied, admin: works, problem: undefined },
  { user: denied, admin: denied, problem: expect.objectContaining({ isDenied: true }) },
  {
    user: denied,
    admin: fails,
    problem: { message: "fails its check query: no account A", isOutdated: false },
  },
  {
    user: fails,
    admin: works,
    problem: { message: "fails its check query: no account A", isOutdated: false },
  },
])("only a denied call is repeated as the admin: case %#", async ({ user, admin, problem }) => {
  responses.set(undefined, user).set("Admin", admin);
  const called = {
    service: "cc",
    peer: "peer0",
    channel: "ch",
    name: "cc",
    check: { function: "query", args: [] },
  };
  const organization = { peers: [] } as unknown as OperatedOrganization;
  const found = await callChaincodes({} as Operations, organization, [called as unknown as CalledChaincode]);
  expect([...found]).toEqual([["cc", problem]]);
});
