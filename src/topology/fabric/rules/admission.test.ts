import { expect, test } from "vitest";
import { storedRecord, storedStatus } from "../../../../test/support/state/stored.js";
import { settingsWith } from "../../../../test/support/topology/rules/stack.js";
import { defaultPolicy, desiredDefinition } from "../../../protocols/fabric/definition.js";
import { recordName } from "../../../state/records.js";
import type { Plan } from "../../plan/model/plan.js";
import { runRules } from "../../rules/rule.js";
import { updateRules } from "../../rules/updates.js";
import { chaincodeRecord, channelRecord } from "../changes/history/records.js";

interface Admission {
  readonly own: string[];
  readonly admitted?: string[];
  readonly listed: string[];
  readonly committed?: string;
  readonly stated?: string;
}

function remedies({ own, admitted = [], listed, committed = defaultPolicy, stated }: Admission): string[] {
  const facts = { ordering: [], brokers: [], version: "2.5", consensus: "etcdraft", members: {} };
  const participants = { partners: admitted, orderers: [] };
  const definition = { name: "cc", version: "1", sequence: 1, policy: committed, collections: [] };
  const status = storedStatus([
    storedRecord(recordName(channelRecord, "trade"), {
      applied: { ...facts, kind: "application", organizations: own, participants },
    }),
    storedRecord(recordName(chaincodeRecord, "trade/cc"), { applied: desiredDefinition(definition) }),
  ]);
  const fabric = {
    partners: listed.map((name) => ({ name, mspId: name })),
    channels: [{ name: "trade", partners: listed, chaincodes: [{ name: "cc" }] }],
  };
  const written = { fabric: { channels: { trade: { chaincodes: { cc: { policy: stated } } } } } };
  const plan = { networks: { fabric } } as unknown as Plan;
  const rules = updateRules.filter(({ id }) => id === "admission-outage");
  return runRules(rules, { settings: settingsWith(), written, plan, status }).map(({ remedy }) => remedy);
}

test.each<Admission & { policy?: string }>([
  { own: ["A"], listed: ["P"], policy: "OutOf(1,'A.peer')" },
  { own: ["A", "B"], listed: ["P"] },
  { own: ["A", "B"], listed: ["P", "Q"], policy: "OutOf(2,'A.peer','B.peer')" },
  { own: ["A"], admitted: ["P"], listed: ["P"] },
  { own: ["A"], admitted: ["P"], listed: ["P", "Q"] },
  { own: ["A"], listed: ["P"], committed: "OutOf(1,'A.peer')" },
  { own: ["A"], listed: ["P"], stated: defaultPolicy },
])("admitting $listed to $own and $admitted first needs the policy $policy", ({ policy, ...admission }) => {
  expect(remedies(admission)).toEqual(
    policy ? [expect.stringContaining(`\`policy: ${policy}\` with \`sequence: 2\``)] : [],
  );
});
