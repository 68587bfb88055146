import type { FabricSettings } from "../../../config/fabric/schema.js";
import { redactCredentials } from "../../../config/findings.js";
import type { Rule } from "../../rules/rule.js";
import { serverEnvironment } from "../chaincode-env.js";
import { everyChaincode } from "./stack.js";

/** Variables that the plan sets for every chaincode. */
const own = Object.keys(serverEnvironment({ port: 0, packageId: "", mspId: "" }));

/** Variable names that indicate a secret. */
const secretName = /password|passwd|secret|token|credential|private_?key/i;

/**
 * A chaincode's environment must not override the variables that its peer relies on, or contain secrets. Every channel
 * member runs the same chaincode, so no value would stay secret.
 */
export const chaincodeEnv: Rule<FabricSettings> = {
  id: "chaincode-env",
  severity: "error",
  holds: `a chaincode's \`env\` must not contain secrets or set ${own.join(", ")}`,
  source: "project rule: these variables are derived from the chaincode's package, port and organisation",
  check(fabric, at) {
    return everyChaincode(fabric).flatMap((chaincode) =>
      Object.entries(chaincode.env).flatMap(([name, value]) => {
        const path = [...chaincode.path, "env", name];
        if (own.includes(name))
          return at(path, {
            message: "this variable is reserved, because the stack sets it for every chaincode",
            found: name,
            allowed: "any other name",
            remedy: "remove the variable; the plan shows the value that the stack sets",
          });
        if (!secretName.test(name) && redactCredentials(value) === value) return [];
        return at(path, {
          message: "this variable holds a secret",
          found: "(not shown)",
          allowed: "non-sensitive values, because they appear in the plan and in the container's environment",
          remedy: "remove the variable, and change the secret if this file was committed",
        });
      }),
    );
  },
};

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
        // The state database of an unknown or external organisation cannot be determined.
        return !member || member.foreign || member.stateDatabase === "couchdb";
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
