import { expect, test } from "vitest";
import { fabricPlanOf, referenceStack } from "../../../../../test/support/topology/stack.js";
import { desiredDefinition } from "../../../../protocols/fabric/definition.js";
import type { DeployedFabric } from "../../state/status.js";
import { fabricRefusals, plannedFacts } from "./refusals.js";

const fabric = { ...fabricPlanOf(referenceStack(), "prod").networks.fabric, version: "2.5" } as const;
const applied = { ...plannedFacts(fabric, "mychannel"), kind: "application", members: {} } as const;
const withOrg9 = { ...applied, organizations: ["Org1MSP", "Org9MSP"] };
const volumes = (version: string) => new Map([["Org1-peers", { started: { version, images: [] } }]]);
const withCollection = desiredDefinition({
  name: "mycc",
  version: "1",
  sequence: 1,
  policy: "OR('Org1MSP.peer')",
  collections: [{ name: "prices", policy: "OR('Org1MSP.member')" }],
});

test.each<{ what: string; status: Partial<DeployedFabric>; paths: string[] }>([
  { what: "an unchanged channel", status: { channels: new Map([["mychannel", { applied }]]) }, paths: [] },
  {
    what: "a removed organisation that must sign in a channel",
    status: { channels: new Map([["mychannel", { applied: withOrg9 }]]) },
    paths: ["fabric.organizations"],
  },
  {
    what: "a removed organisation in the system channel",
    status: { channels: new Map([["system-channel", { applied: { ...withOrg9, kind: "system" } }]]) },
    paths: [],
  },
  { what: "volumes of an older version", status: { versions: volumes("2.4") }, paths: [] },
  { what: "volumes of a newer version", status: { versions: volumes("3.1") }, paths: ["fabric.version"] },
  {
    what: "a removed channel with newer capabilities",
    status: {
      versions: volumes("2.5"),
      channels: new Map([["old", { applied: { ...applied, version: "3.1" }, removed: true }]]),
    },
    paths: ["fabric.version"],
  },
  {
    what: "a channel that was removed earlier",
    status: { channels: new Map([["old", { applied, removed: true }]]) },
    paths: [],
  },
  { what: "a channel whose creation failed", status: { channels: new Map([["typo", {}]]) }, paths: [] },
  {
    what: "a committed collection",
    status: { chaincodes: new Map([["mychannel/mycc", { applied: withCollection }]]) },
    paths: ["fabric.channels.mychannel.chaincodes.mycc"],
  },
])("a status with $what causes errors at $paths", ({ status, paths }) => {
  const all = {
    channels: new Map(),
    chaincodes: new Map(),
    sequences: new Map(),
    versions: new Map(),
    ...status,
  };
  expect(fabricRefusals(fabric, all).map(({ path }) => path)).toEqual(paths);
});

test.each([
  { started: 1, sequence: 3, refused: true },
  { started: 2, sequence: 2, refused: false },
  { started: 2, sequence: 3, refused: false },
  { started: 2, sequence: 4, refused: true },
])(
  "with sequence 1 applied and $started started, $sequence is refused: $refused",
  ({ started, sequence, refused }) => {
    const channels = fabric.channels.map((one) => ({
      ...one,
      chaincodes: one.chaincodes.map((written) => ({ ...written, sequence })),
    }));
    const status = {
      channels: new Map(),
      versions: new Map(),
      chaincodes: new Map([
        ["mychannel/mycc", { applied: { sequence: 1, content: '{"policy":{"channel":"/P"}}' } }],
      ]),
      sequences: new Map([["mychannel/mycc", { started }]]),
    };
    expect(fabricRefusals({ ...fabric, channels }, status)).toHaveLength(refused ? 1 : 0);
  },
);

test("`init` alone does not redefine a committed chaincode, and the remedy has its arguments", () => {
  const [written] = fabric.channels.flatMap(({ chaincodes }) => chaincodes);
  if (!written) throw new Error("no chaincode");
  const remedies = (committed: object) =>
    fabricRefusals(fabric, {
      channels: new Map(),
      versions: new Map(),
      sequences: new Map(),
      chaincodes: new Map([
        ["mychannel/mycc", { applied: desiredDefinition({ ...written, sequence: 1, ...committed }) }],
      ]),
    }).map(({ remedy }) => remedy);
  expect(remedies({})).toEqual([]);
  expect(remedies({ init: undefined })).toEqual([
    "remove the key, and run: npx consortium chaincode invoke --channel mychannel --org ORGANIZATION -- mycc init A 10 B 20",
  ]);
});
