import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Rule } from "../../rules/rule.js";
import { everyChaincode } from "./stack.js";

/** Private data collections have unique names and consistent peer counts, as the peer requires at commit. */
export const collectionShape: Rule<FabricSettings> = {
  id: "collection",
  severity: "error",
  holds: "a chaincode's collections must have unique names and satisfy requiredPeerCount <= maxPeerCount",
  source: "Fabric docs, private-data-arch.rst; Fabric source, core/chaincode/lifecycle",
  check(fabric, at) {
    return everyChaincode(fabric).flatMap(({ collections, path: base }) =>
      collections.flatMap((collection, index) => {
        const path = [...base, "collections", index];
        const { name, requiredPeerCount = 0, maxPeerCount = 1 } = collection;
        const first = collections.findIndex((other) => other.name === name);
        const findings = [];
        if (first !== index)
          findings.push(
            at([...path, "name"], {
              message: "duplicate collection name",
              found: name,
              allowed: "a name that is unique in the chaincode",
              remedy: "rename one of the two; a collection that holds data must keep its name",
            }),
          );
        if (requiredPeerCount > maxPeerCount)
          findings.push(
            at([...path, "requiredPeerCount"], {
              message: "requiredPeerCount is greater than maxPeerCount",
              found: `requiredPeerCount ${requiredPeerCount}, maxPeerCount ${maxPeerCount}`,
              allowed: "requiredPeerCount <= maxPeerCount, which defaults to 1",
              remedy: "lower requiredPeerCount, or raise maxPeerCount",
            }),
          );
        return findings;
      }),
    );
  },
};
