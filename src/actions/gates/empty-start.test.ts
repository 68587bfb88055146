import { expect, test } from "vitest";
import type { SshError } from "../../runtime/ssh/errors.js";
import type { StoredQuorumState } from "../records/bootstrap-marker.js";
import type { GateQuorum } from "../specs.js";
import { refuseEmptyStart } from "./empty-start.js";

const member = (nth: number) => ({ name: `peer${nth}`, server: { name: `s${nth}` }, volumes: [`v${nth}`] });
const quorum = {
  stack: "prod",
  name: "peers-Org1",
  members: [member(0), member(1)],
} as unknown as GateQuorum;
const marker = (name: string) => ({
  network: "3f9a",
  since: "",
  members: { [name]: { server: "s1", volumes: [] } },
});

/** The first member is empty. @param second undefined if its server is unreachable */
function outcome(second: Partial<StoredQuorumState> | undefined, accepted: string[] = []): Promise<string> {
  const kept = new Map<string, StoredQuorumState>([["s0", { volumes: { v0: "empty" }, accepted: [] }]]);
  if (second) kept.set("s1", { volumes: { v1: "absent" }, accepted: [], ...second });
  const unreachable = new Map(second ? [] : [["s1", {} as SshError]]);
  return Promise.try(refuseEmptyStart, quorum, { kept, unreachable }, accepted).then(() => "passes", String);
}

const refused = "Not started: peer0 on s0, peer1 on s1";

test.each([
  { when: "no member has data", second: {}, result: refused },
  { when: "a marker lists only a former member", second: { stamp: marker("peer9") }, result: refused },
  { when: "an abandoned restore has left its consent", second: { accepted: ["peer1"] }, result: refused },
  { when: "a member was restored", second: { volumes: { v1: "data" } }, result: "passes" },
  {
    when: "a marker lists a member, which the gate checks",
    second: { stamp: marker("peer1") },
    result: "passes",
  },
  { when: "a server is unreachable, which the gate reports", second: undefined, result: "passes" },
] as const)("if $when: $result", async ({ second, result }) => {
  expect(await outcome(second)).toContain(result);
});

test("only the acceptance for this quorum lets it start empty, and the remedy keeps the others", async () => {
  expect(await outcome({}, ["data-loss", "empty-start:peers-Org2"])).toMatch(
    /CONSORTIUM_ACCEPT=prod:data-loss,empty-start:peers-Org2,empty-start:peers-Org1$/,
  );
  expect(await outcome({}, ["empty-start:peers-Org1"])).toBe("passes");
});
