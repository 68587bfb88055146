import { secretPlaceholder, skippedChecks } from "../../../config/errors/redact.js";
import { type ChaincodeSettings, definitionsIn, type FabricSettings } from "../../../config/fabric/schema.js";
import type { SourceFinding } from "../../../config/fabric/source/types.js";
import type { Finding } from "../../../config/findings.js";
import { unknownServerViolation } from "../../rules/not-known.js";
import type { At, Rule, UpdateRule } from "../../rules/rule.js";
import { everyChaincode, type FabricStack } from "./stack.js";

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
          remedy: "remove the indexes, or set stateDatabase: couchdb for all organisations of the channel",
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

export const chaincodeSource: Rule<FabricStack> = {
  id: "chaincode-source",
  severity: "error",
  holds: "a chaincode must have either `image`, or a `path` that Docker can build",
  source: "project rule",
  check({ fabric }, at) {
    return everyChaincode(fabric).flatMap(({ image, source, build, path }) => {
      const allowed = "either path or image";
      if (image === undefined && source === undefined)
        return at(["fabric", ...path, "path"], {
          message: "the chaincode has neither a source directory nor an image",
          found: "nothing",
          allowed,
          remedy: "set `path` to the directory of its source, or `image` to a prebuilt image",
        });
      if (image === undefined || (source === undefined && build === undefined)) return [];
      return at(["fabric", ...path, source === undefined ? "build" : "path"], {
        message: "a prebuilt image is also set",
        found: `image: ${image}`,
        allowed,
        remedy: "remove the key, or remove `image` to build the chaincode from `path`",
      });
    });
  },
};

export const chaincodeBuild: Rule<FabricStack> = {
  id: "chaincode-build",
  severity: "error",
  holds:
    "a build must run on a known server, must have no secret argument, and needs a repository on a cluster",
  source: "project rule: cluster nodes can only pull images, and build arguments appear in the process list",
  check({ fabric, servers, cluster }, at) {
    const built = everyChaincode(fabric).filter(
      ({ source, image }) => source !== undefined && image === undefined,
    );
    return built.flatMap(({ build: { server, repository, args = {} } = {}, path }) => {
      const base = ["fabric", ...path, "build"];
      const secret = Object.keys(args).filter(
        (name) => args[name] === secretPlaceholder || /\/\/[^\s/:@]+:[^\s/@]+@/.test(args[name] ?? ""),
      );
      return [
        ...secret.map((name) =>
          at([...base, "args", name], {
            message: "a build argument cannot hold a secret, because it is stored and shown in plain text",
            found: skippedChecks,
            allowed: "a plain value without a password",
            remedy:
              "remove the key, and put the credentials in a private base image, or vendor the dependencies",
          }),
        ),
        ...(server === undefined || server in servers
          ? []
          : [at([...base, "server"], unknownServerViolation(server, Object.keys(servers)))]),
        ...(cluster && repository === undefined
          ? [
              at([...base, "repository"], {
                message: "the nodes of a cluster can only pull the image from a registry",
                found: "nothing",
                allowed: "a repository that this machine can push to",
                remedy: 'use a value such as "harbor.bank.internal/apps/mycc"',
              }),
            ]
          : []),
      ];
    });
  },
};

/** Returns what the loader has found for a rule. The package reader refuses a source that cannot be built or started at all. */
function findingsOf(
  id: SourceFinding["rule"],
  definitions: ReturnType<typeof definitionsIn>,
  at: At,
): Finding[] {
  return definitions.flatMap(({ settings, path }) => {
    const { detected }: ChaincodeSettings = settings;
    const own = detected?.findings.filter(({ rule }) => rule === id) ?? [];
    return own.map((violation) => at(["fabric", ...path, "path"], violation));
  });
}

export const chaincodeVariables: UpdateRule = {
  id: "chaincode-variables",
  severity: "error",
  holds:
    "without a stated `port`, a chaincode's own server must read its package ID and address from the stack's variables",
  source: "project rule: both change with every build",
  check({ settings: { fabric } }, at) {
    const derived = fabric ? definitionsIn(fabric).filter(({ settings }) => settings.port === undefined) : [];
    return findingsOf("chaincode-variables", derived, at);
  },
};

export const chaincodeMessageSize: Rule<FabricStack> = {
  id: "chaincode-message-size",
  severity: "warning",
  holds:
    "a Node.js chaincode should accept messages above gRPC's default of 4 MiB, as it does when a peer starts it",
  source: "fabric-chaincode-node, lib/server.js",
  check: ({ fabric }, at) => findingsOf("chaincode-message-size", definitionsIn(fabric), at),
};

export const chaincodeDependencies: Rule<FabricStack> = {
  id: "chaincode-dependencies",
  severity: "warning",
  holds: "a Node.js chaincode should have a lock file, without class-transformer 0.4.1",
  source: "fabric-chaincode-node, lib/jsontransactionserializer.js",
  check: ({ fabric }, at) => findingsOf("chaincode-dependencies", definitionsIn(fabric), at),
};
