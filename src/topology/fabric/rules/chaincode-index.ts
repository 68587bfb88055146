import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

/** A chaincode's indexes refer to an existing CouchDB and collection. Otherwise peers silently ignore them. */
export const chaincodeIndex: Rule<FabricSettings> = {
  id: "chaincode-index",
  severity: "error",
  holds: "chaincode indexes require a peer with CouchDB and must refer only to that chaincode's collections",
  source: "Fabric docs, couchdb_tutorial.rst",
  check({ organizations, channels }, at) {
    return Object.entries(channels).flatMap(([channel, { organizations: members, chaincodes }]) => {
      const indexed = members.some((name) => {
        const member = Object.hasOwn(organizations, name) ? organizations[name] : undefined;
        // The state database of an unknown or foreign organisation cannot be determined.
        return !member || member.foreign || member.stateDatabase === "couchdb";
      });
      return Object.entries(chaincodes).flatMap(([chaincode, { indexes, collections }]) => {
        const path = ["channels", channel, "chaincodes", chaincode, "indexes"];
        const names = collections.map(({ name }) => name);
        if (Object.keys(indexes).length === 0) return [];
        if (!indexed)
          return [
            at(path, {
              message: "no peer of this channel has a CouchDB in which to create the indexes",
              found: Object.keys(indexes).join(", "),
              allowed: "indexes where an organisation of the channel has stateDatabase: couchdb",
              remedy: "remove them, or give an organisation of the channel stateDatabase: couchdb",
            }),
          ];
        return Object.entries(indexes).flatMap(([index, { collection }]) =>
          collection === undefined || names.includes(collection)
            ? []
            : [
                at([...path, index, "collection"], {
                  message: "not a collection of this chaincode",
                  found: collection,
                  allowed: names.join(", ") || "none: it has no collections",
                  remedy: "specify one of its collections, or omit it to index the channel state",
                }),
              ],
        );
      });
    });
  },
};
