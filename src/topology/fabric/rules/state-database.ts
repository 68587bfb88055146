import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";

/** All peers of a channel use the same kind of state database. Otherwise a rich query works on some of them only. */
export const stateDatabaseMixed: Rule<FabricSettings> = {
  id: "state-database-mixed",
  severity: "warning",
  holds: "all organisations of a channel must use the same type of state database",
  source: "Fabric docs, couchdb_as_state_database.rst: rich queries need CouchDB",
  check({ organizations, channels }, at) {
    return Object.entries(channels).flatMap(([name, channel]) => {
      const members = [...new Set(channel.organizations)].flatMap((member) => {
        const organization = organizations[member];
        return organization && !organization.foreign ? [{ member, kind: organization.stateDatabase }] : [];
      });
      if (new Set(members.map(({ kind }) => kind)).size < 2) return [];
      return [
        at(["channels", name, "organizations"], {
          message: "a chaincode's rich query succeeds on some of the channel's peers and fails on others",
          found: members.map(({ member, kind }) => `${member} ${kind}`).join(", "),
          allowed: "goleveldb for all, or couchdb for all",
          remedy:
            "give them the same stateDatabase; if no chaincode uses rich queries, accept state-database-mixed",
        }),
      ];
    });
  },
};
