import { common } from "@hyperledger/fabric-protos";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { computeUpdate } from "../../../../../test/support/protocols/blocks/fabric-tools.js";
import { genesis, origin } from "../../../../../test/support/protocols/blocks/network.js";
import { configOf } from "../block.js";
import { genesisBlock } from "../index.js";
import { configUpdate } from "./update.js";

/** The system channel of the tests: orderers, a consortium and two organisations in it. */
const root = () =>
  configOf(genesisBlock(genesis, origin)).config.getChannelGroup() ?? new common.ConfigGroup();

const groupsIn = (group: common.ConfigGroup): common.ConfigGroup[] => [
  group,
  ...[...group.getGroupsMap().values()].flatMap(groupsIn),
];

const pick = (groups: readonly common.ConfigGroup[], at: number) =>
  groups[at % groups.length] ?? new common.ConfigGroup();

/** Edits that each change one configuration group. `seed` varies the content. */
const edits: Record<string, (group: common.ConfigGroup, name: string, seed: number) => void> = {
  "mod policy": (group, name) => group.setModPolicy(name),
  value(group, name, seed) {
    const value = new common.ConfigValue();
    value.setValue(Uint8Array.of(seed));
    value.setModPolicy(`Policy${seed % 2}`);
    group.getValuesMap().set(name, value);
  },
  policy(group, name, seed) {
    const policy = new common.ConfigPolicy();
    if (seed > 0) policy.setPolicy(new common.Policy());
    policy.getPolicy()?.setType(seed);
    policy.setModPolicy(`Policy${seed % 2}`);
    group.getPoliciesMap().set(name, policy);
  },
  "group in": (group, name, seed) => group.getGroupsMap().set(name, pick(groupsIn(root()), seed)),
  out(group, name) {
    for (const members of [group.getValuesMap(), group.getPoliciesMap(), group.getGroupsMap()])
      members.del(name);
  },
};
const edit = fc.record({
  group: fc.nat(),
  change: fc.constantFrom(...Object.values(edits)),
  name: fc.constantFrom("MSP", "BatchSize", "Admins", "Writers", "Org1MSP", "Orderer", "New"),
  seed: fc.nat({ max: 9 }),
});

/** The configuration after a few changes. */
const edited = fc.array(edit, { maxLength: 4 }).map((chosen) => {
  const created = root();
  for (const { group, change, name, seed } of chosen) change(pick(groupsIn(created), group), name, seed);
  return created;
});

/** Assigns a separate version to every element. */
function assignVersions(group: common.ConfigGroup, versions: () => number): common.ConfigGroup {
  for (const one of groupsIn(group))
    for (const element of [one, ...one.getValuesMap().values(), ...one.getPoliciesMap().values()])
      element.setVersion(versions());
  return group;
}

const versions = fc.iterator(fc.integer({ min: 0, max: 9 }));

test("differences in versions alone produce no update", async () => {
  await fc.assert(
    fc.property(edited, versions, (group, stream) => {
      const older = assignVersions(group.cloneMessage(), () => stream.next().value ?? 0);
      expect(configUpdate("mychannel", group, older)).toBeUndefined();
    }),
    { numRuns: 20 },
  );
});

describe("compared with Fabric's tools", () => {
  test("configtxlator computes the same update for any change", async () => {
    await fc.assert(
      fc.property(edited, edited, versions, (before, after, stream) => {
        const from = assignVersions(before, () => stream.next().value ?? 0);
        const ours = configUpdate("mychannel", from, after);
        expect(ours && decoded(ours.serializeBinary())).toEqual(configtxlatorUpdate(from, after));
      }),
      { numRuns: 15 },
    );
  });
});

const decoded = (update: Uint8Array) => common.ConfigUpdate.deserializeBinary(update).toObject();

function configtxlatorUpdate(from: common.ConfigGroup, to: common.ConfigGroup) {
  const config = (group: common.ConfigGroup) => {
    const created = new common.Config();
    created.setChannelGroup(group);
    return created.serializeBinary();
  };
  try {
    return decoded(computeUpdate("mychannel", config(from), config(to)));
  } catch (error) {
    if (String(error).includes("no differences detected")) return undefined;
    throw error;
  }
}
