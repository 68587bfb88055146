import { expect, test } from "vitest";
import { fabricWith, pathsOf } from "../../../../test/support/topology/rules/stack.js";
import { channelName, channelOrganizations, channelPeers } from "./channel-organizations.js";

test.each([
  { organizations: ["Org1", "Org5"], paths: [] },
  { organizations: ["Org1"], paths: [] },
  { organizations: ["Org1", "Org2"], paths: ["channels.mychannel.organizations[1]"] },
  { organizations: ["Org1", "Org1"], paths: ["channels.mychannel.organizations[1]"] },
  { organizations: ["OrdererOrg", "Org1"], paths: ["channels.mychannel.organizations[0]"] },
])("reports $paths for a channel with organisations $organizations", ({ organizations, paths }) => {
  const fabric = fabricWith({ "fabric.channels.mychannel.organizations": organizations });
  expect(pathsOf(channelOrganizations, fabric)).toEqual(paths);
});

test.each([
  { peers: { Org5: ["foo27"] }, paths: [] },
  { peers: { Org5: ["foo27", "foo27"] }, paths: ["channels.mychannel.peers.Org5[1]"] },
  { peers: { Org5: ["peer0"] }, paths: ["channels.mychannel.peers.Org5[0]"] },
  { peers: { OrdererOrg: ["peer0"] }, paths: ["channels.mychannel.peers.OrdererOrg"] },
])("reports $paths when mychannel is restricted to $peers", ({ peers, paths }) => {
  expect(pathsOf(channelPeers, fabricWith({ "fabric.channels.mychannel.peers": peers }))).toEqual(paths);
});

test.each([
  { systemChannel: "system-channel", paths: [] },
  { systemChannel: "mychannel", paths: ["channels.mychannel"] },
])("reports $paths when the system channel is named $systemChannel", ({ systemChannel, paths }) => {
  const fabric = fabricWith({ "fabric.ordering.systemChannel": systemChannel });
  expect(pathsOf(channelName, fabric)).toEqual(paths);
});
