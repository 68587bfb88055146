import type { FabricSettings } from "../../../config/fabric/schema.js";
import { suggestion } from "../../../config/findings.js";
import { hasSystemChannel } from "../../../protocols/fabric/consensus-traits.js";
import type { Rule } from "../../rules/rule.js";

/** A channel must list only organisations of the network, without duplicates. */
export const channelOrganizations: Rule<FabricSettings> = {
  id: "channel-organization",
  severity: "error",
  holds: "a channel must list only organisations of the network, without duplicates",
  source: "project rule",
  check({ channels, organizations, partners }, at) {
    const known = Object.keys({ ...organizations, ...partners });
    const isKnown = new Set(known);
    return Object.entries(channels).flatMap(([name, channel]) => {
      const listed = Map.groupBy(channel.organizations.keys(), (index) => channel.organizations[index]);
      return channel.organizations.flatMap((organization, index) => {
        const unknown = !isKnown.has(organization);
        if (!unknown && listed.get(organization)?.[0] === index) return [];
        const missing = known.filter((one) => !listed.has(one));
        return at(["channels", name, "organizations", index], {
          message: unknown ? "unknown organisation" : "duplicate organisation",
          found: organization,
          allowed: known.join(", "),
          remedy: (unknown && suggestion(organization, missing)) || "correct the name, or remove it",
        });
      });
    });
  },
};

/** A channel must list only peers of its own organisations, without duplicates. */
export const channelPeers: Rule<FabricSettings> = {
  id: "channel-peer",
  severity: "error",
  holds: "a channel must list only peers of its own organisations, without duplicates",
  source: "project rule",
  check({ channels, organizations }, at) {
    return Object.entries(channels).flatMap(([name, channel]) =>
      Object.entries(channel.peers).flatMap(([organization, peers]) => {
        const path = ["channels", name, "peers", organization];
        if (!channel.organizations.includes(organization))
          return at(path, {
            message: "this organisation is not in the channel",
            found: organization,
            allowed: channel.organizations.join(", "),
            remedy: suggestion(organization, channel.organizations) || "remove this entry",
          });
        const known = Object.keys(organizations[organization]?.peers ?? {});
        return peers.flatMap((peer, index) => {
          const unknown = !known.includes(peer);
          if (!unknown && peers.indexOf(peer) === index) return [];
          return at([...path, index], {
            message: unknown ? "not a peer of this organisation" : "duplicate peer",
            found: peer,
            allowed: known.join(", "),
            remedy: (unknown && suggestion(peer, known)) || "correct the name, or remove it",
          });
        });
      }),
    );
  },
};

/** A channel must not have the name of the system channel. */
export const channelName: Rule<FabricSettings> = {
  id: "channel-name",
  severity: "error",
  holds: "a channel must not have the same name as the system channel",
  source: "Fabric docs, kafka.rst: Kafka ordering has a system channel",
  check({ channels, ordering }, at) {
    if (!hasSystemChannel(ordering) || !Object.hasOwn(channels, ordering.systemChannel)) return [];
    return at(["channels", ordering.systemChannel], {
      message: "this name is already used by the system channel",
      found: ordering.systemChannel,
      allowed: "another name",
      remedy: "rename the channel, or set ordering.systemChannel before the network is created",
    });
  },
};
