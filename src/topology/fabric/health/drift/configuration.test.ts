import { expect, test } from "vitest";
import { type Edit, editMsp, groupAt } from "../../../../../test/support/protocols/blocks/edits.js";
import {
  bftChannel,
  genesis,
  organization,
  raftChannel,
} from "../../../../../test/support/protocols/blocks/network.js";
import { channelRoot, type Genesis, withoutOrderer } from "../../../../protocols/fabric/blocks/index.js";
import { configDrift } from "./configuration.js";

const managed = { organizations: [], consenters: [] };
const drift = (present: ReturnType<typeof channelRoot>, desired: Genesis) =>
  configDrift(
    {
      channel: "c",
      kind: desired.ordering.consensus.type === "kafka" ? "system" : "application",
      desired,
      managed,
    },
    present,
  );
const foreign = Buffer.from(organization("Org5MSP").caCertificate);
const { ordering } = raftChannel;
const reset = "pulumi up --replace '**::c-config'";
const manual = "undo it with a channel update";

test.each([raftChannel, bftChannel, genesis])(
  "an untouched channel on $ordering.consensus.type has no drift",
  (channel) => {
    expect(drift(channelRoot(channel), channel)).toEqual([]);
  },
);

test.each<[string, string, string, Edit | Partial<Genesis>]>([
  ["MSP/Org1MSP/RootCAs/", "foreign CA", manual, editMsp((msp) => msp.addRootCerts(foreign))],
  ["MSP/Org1MSP/IntermediateCAs/", "foreign CA", manual, editMsp((msp) => msp.addIntermediateCerts(foreign))],
  ["MSP/Org1MSP/TLSRootCAs/", "foreign CA", manual, editMsp((msp) => msp.addTlsRootCerts(foreign))],
  ["MSP/Org1MSP/TLSRootCAs/", "none", reset, editMsp((msp) => msp.clearTlsRootCertsList())],
  ["MSP/Org1MSP/Admins/", "ca", manual, editMsp((msp) => msp.addAdmins(foreign))],
  ["MSP/Org1MSP/NodeOUs", "disabled", manual, editMsp((msp) => msp.clearFabricNodeOus())],
  [
    "Application/mod_policy",
    "Writers",
    manual,
    (root) => groupAt(root, "Application").setModPolicy("Writers"),
  ],
  ["Application/Org5MSP", "none", reset, { organizations: [organization("Org1MSP")] }],
  [
    "Application/X",
    "member",
    manual,
    { organizations: [...raftChannel.organizations, { ...organization("Org1MSP"), mspId: "X" }] },
  ],
  [
    "Application/Policies/Admins",
    "ANY Admins",
    reset,
    { agreement: { policies: { Admins: "ANY Admins" }, acls: {} } },
  ],
  [
    "Application/ACLs/event/Block",
    "Admins",
    reset,
    { agreement: { policies: {}, acls: { "event/Block": "Admins" } } },
  ],
  [
    "Orderer/BatchTimeout/timeout",
    "9s",
    reset,
    { ordering: { ...ordering, batch: { ...ordering.batch, timeoutMs: 9000 } } },
  ],
  ["Capabilities", "V3_0", manual, { version: "3.1" }],
])("a change to %s is reported as drift with the value %s", (name, found, remedy, change) => {
  const desired = { ...raftChannel, agreement: { policies: {}, acls: {} } };
  const present = channelRoot({ ...desired, ...change });
  if (typeof change === "function") change(present);
  expect(drift(present, desired)).toMatchObject([
    {
      name: expect.stringContaining(`c ${name}`),
      found: expect.stringContaining(found),
      remedy: expect.stringContaining(remedy),
    },
  ]);
});

test.each([raftChannel, bftChannel])(
  "missing and unexpected consenters are reported on $ordering.consensus.type",
  (channel) => {
    const all = channelRoot(channel);
    const fewer = withoutOrderer(all, "10.0.1.31:7050", ["OrdererMSP", "Org1MSP"])?.to ?? all;
    const name = "c Orderer/Consenters/10.0.1.31:7050";
    expect(drift(fewer, channel)[0]).toMatchObject({ name, found: "none", remedy: reset });
    const { consensus } = channel.ordering;
    const consenters = "consenters" in consensus ? consensus.consenters.slice(1) : [];
    const smaller = {
      ...channel,
      ordering: { ...channel.ordering, consensus: { ...consensus, consenters } },
    };
    expect(drift(all, smaller as Genesis)[0]).toMatchObject({ name, expected: "none" });
  },
);

test("a consenter with an expected address but an unknown certificate is reported", () => {
  const { consensus } = ordering;
  if (consensus.type !== "etcdraft") throw new Error("the channel is on Raft");
  const consenters = [
    { host: "10.0.1.31", port: 7050, certificate: String(foreign) },
    ...consensus.consenters,
  ];
  const present = channelRoot({
    ...raftChannel,
    ordering: { ...ordering, consensus: { ...consensus, consenters } },
  });
  expect(drift(present, raftChannel)).toMatchObject([{ name: "c Orderer/Consenters/10.0.1.31:7050" }]);
});
