import { assert, expect, test } from "vitest";
import {
  bftChannel,
  genesis,
  organization,
  raftChannel,
} from "../../../../../test/support/protocols/blocks/network.js";
import { type Managed, nextRevisions, updateScope } from "../../../../topology/fabric/changes/managed.js";
import { channelRoot, type Genesis } from "../channel-groups.js";
import { mergeMsp, mspConfig, mspSettings } from "../msp.js";
import { consenterSetting, settingsOf } from "../settings.js";
import { organizationGroups, planChanges } from "./next-change.js";

const nothing: Omit<Managed, "revisions"> = { organizations: [], consenters: [] };

/** Applies the changes in sequence, as the step does, and returns their descriptions. */
function changes(from: Genesis, to: Genesis, managed = nothing): string[] {
  const desired = channelRoot(to);
  const added = [
    ...managed.consenters.map(consenterSetting),
    ...organizationGroups.flatMap((path) => managed.organizations.map((mspId) => [...path, mspId].join("/"))),
  ];
  const before = nextRevisions({}, Object.fromEntries(added.map((name) => [name, "member"])));
  const scope = updateScope({ ...managed, revisions: nextRevisions(before, settingsOf(desired)) }, undefined);
  return planChanges(channelRoot(from), desired, scope).map(({ what }) => what);
}

const { ordering } = raftChannel;
if (ordering.consensus.type !== "etcdraft") throw new Error("the channel is on Raft");
const { consensus } = ordering;
const withConsenters = (...hosts: readonly string[]): Genesis => ({
  ...raftChannel,
  ordering: {
    ...ordering,
    consensus: {
      ...consensus,
      consenters: hosts.map((host) => ({
        host,
        port: 7050,
        certificate: organization("OrdererMSP").tlsCaCertificate,
      })),
    },
  },
});

test("an up-to-date system or application channel needs no change", () => {
  expect(changes(raftChannel, raftChannel)).toEqual([]);
  expect(changes(genesis, genesis)).toEqual([]);
});

test("an organisation can be added, and is removed only if the stack added it", () => {
  const alone = { ...raftChannel, organizations: [organization("Org1MSP")] };
  expect(changes(alone, raftChannel)).toEqual(["Org5MSP joins"]);
  expect(changes(raftChannel, alone)).toEqual([]);
  expect(changes(raftChannel, alone, { ...nothing, organizations: ["Org1MSP", "Org5MSP"] })).toEqual([
    "Org5MSP leaves",
  ]);
});

test("consenters are added one at a time, then removed one at a time", () => {
  const from = withConsenters("10.0.0.1", "10.0.0.2", "10.0.0.3");
  const to = withConsenters("10.0.0.3", "10.0.0.4", "10.0.0.5");
  expect(changes(from, to, { ...nothing, consenters: ["10.0.0.1:7050", "10.0.0.2:7050"] })).toEqual([
    "the orderer at 10.0.0.4:7050 becomes a consenter",
    "the orderer at 10.0.0.5:7050 becomes a consenter",
    "the orderer at 10.0.0.1:7050 is no longer a consenter",
    "the orderer at 10.0.0.2:7050 is no longer a consenter",
  ]);
});

test("a new organisation's orderer endpoints are published after its orderers become consenters", () => {
  const alone = {
    ...raftChannel,
    ordering: {
      ...ordering,
      organizations: ordering.organizations.slice(0, 1),
      consensus: { ...consensus, consenters: consensus.consenters.slice(0, 2) },
    },
  };
  expect(changes(alone, raftChannel)).toEqual([
    "Org1MSP joins",
    "the orderer at 10.0.1.41:7050 becomes a consenter",
    "Endpoints of Org1MSP changes",
  ]);
});

test("batch settings and Raft options change without affecting the consenters", () => {
  const batch = { ...ordering.batch, timeoutMs: 1000, maxMessageCount: 50 };
  const options = { ...consensus.options, tickInterval: 250 };
  const to = { ...raftChannel, ordering: { ...ordering, batch, consensus: { ...consensus, options } } };
  expect(changes(raftChannel, to)).toEqual([
    "BatchSize of Orderer, BatchTimeout of Orderer change",
    "the consensus options change",
  ]);
});

test("capabilities are raised with the version and never lowered", () => {
  const older = { ...raftChannel, version: "2.4" } as const;
  expect(changes(older, raftChannel)).toEqual(["capabilities rise to V2_5 of Application"]);
  expect(changes(raftChannel, older)).toEqual([]);
});

test("an orderer with new keys is removed and added again, so Raft assigns it a new id", () => {
  const renewed = (mspId: string): Genesis => ({
    ...raftChannel,
    ordering: {
      ...ordering,
      consensus: {
        ...consensus,
        consenters: ["10.0.0.1", "10.0.0.2"].map((host, index) => ({
          host,
          port: 7050,
          certificate: organization(index === 1 ? mspId : "OrdererMSP").tlsCaCertificate,
        })),
      },
    },
  });
  expect(changes(renewed("OrdererMSP"), renewed("Org1MSP"))).toEqual([
    "the orderer at 10.0.0.2:7050 has new keys and is not a consenter until it catches up",
    "the orderer at 10.0.0.2:7050 becomes a consenter",
  ]);
});

test("policies change before the ACLs that reference them, and both revert to the defaults", () => {
  const agreement = {
    policies: { Endorsement: "ANY Endorsement", Auditors: "OR('Org1MSP.client')" },
    acls: { "event/Block": "Auditors" },
  };
  const agreed = { ...raftChannel, agreement };
  expect(changes(raftChannel, agreed)).toEqual([
    "policy Auditors of Application, policy Endorsement of Application change",
    "ACLs of Application changes",
  ]);
  expect(changes(agreed, { ...raftChannel, agreement: { policies: {}, acls: {} } })).toEqual([
    "policy Endorsement of Application changes",
    "ACLs of Application changes",
  ]);
});

test("a consenter is removed before a CRL of the same run is applied", () => {
  const organizations = [organization("Org1MSP"), { ...organization("Org5MSP"), crls: ["a CRL"] }];
  const to = { ...withConsenters("10.0.0.1"), organizations };
  expect(
    changes(withConsenters("10.0.0.1", "10.0.0.2"), to, { ...nothing, consenters: ["10.0.0.2:7050"] }),
  ).toEqual(["the orderer at 10.0.0.2:7050 is no longer a consenter", "MSP of Org5MSP changes"]);
});

test.each([raftChannel, bftChannel])(
  "$ordering.consensus.type consenters that keep their keys get new hosts in one update",
  (channel) => {
    const withHosts = (...hosts: string[]): Genesis => {
      const { consensus: all } = channel.ordering;
      const consenters = ("consenters" in all ? all.consenters : []).slice(0, 3).map((one, index) => ({
        ...one,
        host: hosts[index] ?? "",
        certificate: organization(["OrdererMSP", "Org1MSP", "Org5MSP"][index] ?? "").tlsCaCertificate,
      }));
      return {
        ...channel,
        ordering: { ...channel.ordering, consensus: Object.assign({}, all, { consenters }) },
      };
    };
    expect(
      changes(
        withHosts("10.0.0.1", "10.0.0.2", "c.example"),
        withHosts("a.example", "b.example", "c.example"),
      ),
    ).toEqual(["consenters get new hosts: a.example, b.example"]);
  },
);

test("a client CA is trusted only together with the restriction of the other roles, and both end together", () => {
  const plain = organization("Org1MSP");
  const clientCas = { roots: [organization("Org5MSP").tlsCaCertificate], intermediates: [], crls: [] };
  const [without, trusting] = [plain, { ...plain, clientCas }].map((one) => mspConfig(one).serializeBinary());
  assert(without && trusting);
  const onlyRoots = (name: string) => name.includes("/RootCAs/");
  expect(Object.fromEntries(mspSettings(trusting))["MSP/Org1MSP/NodeOUs"]).toMatch(
    /^admin: OU=admin of CA \w+, client: OU=client, orderer: OU=orderer of CA \w+, peer: OU=peer of CA \w+$/,
  );
  expect(mergeMsp(without, trusting, onlyRoots)).toEqual(trusting);
  expect(mergeMsp(trusting, without, onlyRoots)).toEqual(without);
  expect(mergeMsp(trusting, without, (name) => !onlyRoots(name))).toBe(trusting);
});
