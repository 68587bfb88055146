import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";
import { everyChaincode } from "./stack.js";

/** A chaincode's indexes refer to an existing CouchDB and collection. Otherwise peers silently ignore them. */
export const chaincodeIndex: Rule<FabricSettings> = {
  id: "chaincode-index",
  severity: "error",
  holds: "chaincode indexes require a peer with CouchDB and must refer only to that chaincode's collections",
  source: "Fabric docs, couchdb_tutorial.rst",
  check(fabric, at) {
    const { organizations } = fabric;
    return everyChaincode(fabric).flatMap(({ channel, indexes, collections, path }) => {
      const indexed = channel.organizations.some((name) => {
        const member = Object.hasOwn(organizations, name) ? organizations[name] : undefined;
        // The state database of an unknown organisation cannot be determined.
        return !member || member.stateDatabase === "couchdb";
      });
      const names = collections.map(({ name }) => name);
      if (Object.keys(indexes).length === 0) return [];
      if (!indexed)
        return at([...path, "indexes"], {
          message: "no peer of this channel has a CouchDB in which to create the indexes",
          found: Object.keys(indexes).join(", "),
          allowed: "indexes only if an organisation of the channel has stateDatabase: couchdb",
          remedy: "remove the indexes, or set stateDatabase: couchdb for an organisation of the channel",
        });
      return Object.entries(indexes).flatMap(([index, { collection }]) => {
        if (collection === undefined || names.includes(collection)) return [];
        return at([...path, "indexes", index, "collection"], {
          message: "not a collection of this chaincode",
          found: collection,
          allowed: names.join(", ") || "none, because the chaincode has no collections",
          remedy:
            "specify one of the chaincode's collections, or omit `collection` to index the channel state",
        });
      });
    });
  },
};
