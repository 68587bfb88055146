import { expect, test } from "vitest";
import type { Health } from "../../quorum/rules.js";
import type { ObservedQuorum } from "../../status/observed.js";
import { healthyObservation, plan } from "../../status/testing.js";
import { type BftResponse, bftRules } from "../ordering/bft/quorum-rules.js";
import { fabricStatus } from "./status.js";

/** Orderers of `mychannel`: `L` leads, `F` follows, `-` is down. */
function orderers(roles: string): ObservedQuorum {
  const members = [...roles].map((role, index): [string, BftResponse] => [
    `orderer${index}`,
    role === "-"
      ? { container: { status: "exited", restarts: 0 }, serves: false, heights: {} }
      : {
          container: { status: "running", restarts: 0 },
          serves: true,
          heights: { mychannel: 9 },
          consents: { mychannel: { leads: role === "L", view: 0 } },
        },
  ]);
  const health: Health<BftResponse> = { rules: bftRules, members: Object.fromEntries(members) };
  return { name: "orderers", quorum: { members: members.map(([name]) => ({ name })) }, health };
}

test.each([
  { roles: "FLFF", line: "4 of 4 orderers; mychannel led by orderer1", says: [] },
  {
    roles: "FLF-",
    line: "3 of 4 orderers; mychannel led by orderer1",
    says: ["warn orderers: 3 of 4 are up, and 3 must sign each block: one more failure stops ordering"],
  },
  {
    roles: "FF--",
    line: "2 of 4 orderers",
    says: ["bad orderers: 2 of 4 are up, and 3 must sign each block: nothing is ordered"],
  },
  { roles: "L", line: "1 of 1 orderers; mychannel led by orderer0", says: [] },
])("prints $line for orderers in the roles $roles", ({ roles, line, says }) => {
  const observed = healthyObservation({ quorums: [orderers(roles)], heights: { mychannel: 9 } });
  expect(fabricStatus.lines(fabricStatus.parts(plan, observed))).toEqual([`BFT: ${line}`]);
  expect(
    fabricStatus.findings(plan, observed, new Set()).map((one) => `${one.level} ${one.subject}: ${one.says}`),
  ).toEqual(says);
});
