import { inputLimits } from "../../files/limits.js";
import { type Count, entriesIn } from "../counts.js";
import type { ChannelSettings, FabricSettings } from "./schema.js";

const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

const definitionsOf = ({ chaincodes }: ChannelSettings) =>
  sum(Object.values(chaincodes).map(({ next }) => (next ? 2 : 1)));

/** Counts the parts of a Fabric network, including those that multiply. */
export function fabricCounts({ ordering, organizations, partners, channels }: FabricSettings): Count[] {
  const members = Object.values(organizations);
  const peerCounts = new Map(
    Object.entries(organizations).map(([name, { peers }]) => [name, entriesIn(peers)]),
  );
  const peersOf = (channel: ChannelSettings) =>
    sum(channel.organizations.map((name) => channel.peers[name]?.length ?? peerCounts.get(name) ?? 0));
  const ofChannels = (count: (channel: ChannelSettings) => number) => sum(Object.values(channels).map(count));
  const messaging = "kafka" in ordering ? entriesIn(ordering.kafka, ordering.zookeeper) : 0;
  const fewerPeers = "list fewer `organizations` or `peers` in the channels";
  return [
    {
      path: "fabric.organizations",
      of: "organisations and partners",
      count: entriesIn(organizations, partners),
      limit: inputLimits.organizations,
      remedy: "remove organisations, or split the network",
    },
    {
      path: "fabric",
      of: "nodes",
      count: messaging + entriesIn(ordering.orderers, ...members.flatMap((one) => [one.orderers, one.peers])),
      limit: inputLimits.nodes,
      remedy: "remove nodes, or move organisations to their own stacks (docs/guides/partners.md)",
    },
    {
      path: "fabric.organizations",
      of: "listed users",
      count: sum(members.map(({ users }) => users.length)),
      limit: inputLimits.users,
      remedy: "remove users, and let them enrol at Fabric CA (docs/guides/fabric-ca.md)",
    },
    {
      path: "fabric.channels",
      of: "channels",
      count: entriesIn(channels),
      limit: inputLimits.channels,
      remedy: "remove channels, and keep their data apart with private data collections",
    },
    {
      path: "fabric.channels",
      of: "channel memberships, one for each peer in each channel",
      count: ofChannels(peersOf),
      limit: inputLimits.memberships,
      remedy: fewerPeers,
    },
    {
      path: "fabric.channels",
      of: "chaincodes",
      count: ofChannels(definitionsOf),
      limit: inputLimits.contracts,
      remedy: "remove chaincodes. One chaincode can hold several contracts",
    },
    {
      path: "fabric.channels",
      of: "chaincode containers, one for each chaincode on each peer of its channel",
      count: ofChannels((channel) => definitionsOf(channel) * peersOf(channel)),
      limit: inputLimits.contractContainers,
      remedy: `remove chaincodes, or ${fewerPeers}`,
    },
  ];
}
