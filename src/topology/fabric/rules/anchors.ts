import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

/** An anchor is a peer of its organisation. */
export const anchorUnknown: Rule<FabricSettings> = {
  id: "anchor-unknown",
  severity: "error",
  holds: "each anchor must be a peer of its organisation and be listed only once",
  source: "Fabric docs, gossip.rst",
  check({ organizations }, at) {
    return Object.entries(organizations).flatMap(([name, { peers, anchors }]) =>
      anchors.flatMap((anchor, index) => {
        if (Object.hasOwn(peers, anchor) && anchors.indexOf(anchor) === index) return [];
        return [
          at(["organizations", name, "anchors", index], {
            message: Object.hasOwn(peers, anchor) ? "duplicate anchor" : "not a peer of this organisation",
            found: anchor,
            allowed: Object.keys(peers).join(", ") || "a peer; the organisation has none",
            remedy: "list one of its peers, once",
          }),
        ];
      }),
    );
  },
};

/** Checks for anchor peers, which the organisations of a channel need to discover each other's peers. */
export const anchorMissing: Rule<FabricSettings> = {
  id: "anchor-missing",
  severity: "warning",
  holds: "an organisation that shares a channel must have an anchor peer, for peer discovery",
  source: "Fabric docs, gossip.rst",
  check({ organizations, channels }, at) {
    const sharing = new Set(
      Object.values(channels).flatMap((channel) =>
        channel.organizations.length > 1 ? channel.organizations : [],
      ),
    );
    const without = Object.entries(organizations)
      .filter(([name, { anchors, foreign }]) => !foreign && sharing.has(name) && anchors.length === 0)
      .map(([name, { peers }]) =>
        at(["organizations", name, "anchors"], {
          message: "other organisations cannot discover its peers",
          found: "no anchors",
          allowed: Object.keys(peers).join(", "),
          remedy: "list one of its peers as an anchor, or accept anchor-missing",
        }),
      );
    const outside = Object.entries(channels)
      .filter(([, channel]) => channel.organizations.length > 1)
      .flatMap(([name, channel]) =>
        Object.entries(channel.peers).flatMap(([organization, peers]) => {
          const { anchors = [] } = organizations[organization] ?? {};
          if (anchors.length === 0 || peers.some((peer) => anchors.includes(peer))) return [];
          return [
            at(["channels", name, "peers", organization], {
              message: "other organisations cannot discover its peers in this channel",
              found: `no anchor among ${peers.join(", ")}`,
              allowed: anchors.join(", "),
              remedy: `add ${anchors[0]}, or also list one of these peers as an anchor`,
            }),
          ];
        }),
      );
    return [...without, ...outside];
  },
};
