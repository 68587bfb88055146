import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

/** An organisation needs a peer to endorse or read, unless it only runs orderers. */
export const organizationPeers: Rule<FabricSettings> = {
  id: "organization-peers",
  severity: "error",
  holds: "every organisation must run a peer, unless it runs orderers and belongs to no channel",
  source: "project rule: an organisation without a peer cannot endorse transactions or read the ledger",
  check({ organizations, channels }, at) {
    const members = Object.values(channels).flatMap((channel) => channel.organizations);
    return Object.entries(organizations)
      .filter(([, { peers }]) => Object.keys(peers).length === 0)
      .filter(([name, { orderers }]) => Object.keys(orderers).length === 0 || members.includes(name))
      .map(([name, { orderers }]) =>
        at(["organizations", name, "peers"], {
          message: "the organisation has no peers",
          found: "no peers",
          allowed: "one peer or more",
          remedy: `add a peer, e.g. peers: { peer0: SERVER }, or ${Object.keys(orderers).length === 0 ? `remove ${name}. An organisation of clients only is not supported: add its users to one that has peers` : `remove ${name} from the channels`}`,
        }),
      );
  },
};

/** An anchor is a peer of its organisation. */
export const anchorUnknown: Rule<FabricSettings> = {
  id: "anchor-unknown",
  severity: "error",
  holds: "each anchor must be a peer of its organisation and be listed only once",
  source: "Fabric docs, gossip.rst",
  check({ organizations }, at) {
    return Object.entries(organizations).flatMap(([name, { peers, anchors = [] }]) =>
      anchors.flatMap((anchor, index) => {
        if (Object.hasOwn(peers, anchor) && anchors.indexOf(anchor) === index) return [];
        return at(["organizations", name, "anchors", index], {
          message: Object.hasOwn(peers, anchor) ? "duplicate anchor" : "not a peer of this organisation",
          found: anchor,
          allowed: Object.keys(peers).join(", ") || "a peer; the organisation has none",
          remedy: "list only the organisation's own peers, each once",
        });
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
        channel.organizations.length > 1 || channel.invitation !== undefined ? channel.organizations : [],
      ),
    );
    const without = Object.entries(organizations)
      .filter(([name, { anchors }]) => sharing.has(name) && anchors?.length === 0)
      .map(([name, { peers }]) =>
        at(["organizations", name, "anchors"], {
          message: "other organisations cannot discover this organisation's peers",
          found: "no anchors",
          allowed: Object.keys(peers).join(", "),
          remedy: "remove the key to make every peer an anchor, or add anchor-missing to consortium:accept",
        }),
      );
    const outside = Object.entries(channels)
      .filter(([, channel]) => channel.organizations.length > 1)
      .flatMap(([name, channel]) =>
        Object.entries(channel.peers).flatMap(([organization, peers]) => {
          const { anchors = [] } = organizations[organization] ?? {};
          if (anchors.length === 0 || peers.some((peer) => anchors.includes(peer))) return [];
          return at(["channels", name, "peers", organization], {
            message: "other organisations cannot discover this organisation's peers in this channel",
            found: `no anchor among ${peers.join(", ")}`,
            allowed: anchors.join(", "),
            remedy: `add ${anchors[0]} to this list, or make one of the listed peers an anchor`,
          });
        }),
      );
    return [...without, ...outside];
  },
};

/** Only a channel that is deployed with both databases can have this warning without the error `state-database-uniform`. */
export const stateDatabaseMixed: Rule<FabricSettings> = {
  id: "state-database-mixed",
  severity: "warning",
  holds: "all organisations of a channel must use the same type of state database",
  source: "Fabric docs, couchdb_as_state_database.rst; only CouchDB rejects some keys and values",
  check({ organizations, channels }, at) {
    return Object.entries(channels).flatMap(([name, channel]) => {
      const members = [...new Set(channel.organizations)].flatMap((member) => {
        const organization = organizations[member];
        return organization ? [{ member, kind: organization.stateDatabase }] : [];
      });
      if (new Set(members.map(({ kind }) => kind)).size < 2) return [];
      return at(["channels", name, "organizations"], {
        message:
          "a write of a key or JSON field that starts with _ is valid only on the goleveldb peers, so the peers' states can differ permanently. Rich queries work only on the others",
        found: members.map(({ member, kind }) => `${member} ${kind}`).join(", "),
        allowed: "goleveldb for all, or couchdb for all",
        remedy:
          "give the organisations the same stateDatabase; for a deployed channel whose endorsement policies always need a couchdb peer, you can add state-database-mixed to consortium:accept",
      });
    });
  },
};
