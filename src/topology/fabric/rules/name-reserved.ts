import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Named, Rule } from "../../rules/rule.js";
import { clustersOf } from "../ordering/clusters.js";
import { operator } from "../ordering/kafka/messaging.js";
import { everyOrganization } from "../organizations.js";

/** First labels of an organisation's CA names: ca.example.com, tlsca.example.com, adminca.example.com. */
const caNames = ["ca", "tlsca", "adminca"];

/**
 * A node must not have the name of its organisation's CA, nor a cluster member that of the health check client. Their
 * certificates would have the same subject.
 */
export const nameReserved: Rule<FabricSettings> = {
  id: "name-reserved",
  severity: "error",
  holds:
    "orderers and peers must not be named ca, tlsca or adminca. Brokers and ZooKeeper servers must not be named operator",
  source: "Fabric's cryptogen: an organisation's CAs are ca.DOMAIN and tlsca.DOMAIN; project rule",
  check(fabric, at) {
    const nodes = everyOrganization(fabric).flatMap((organization) => organization.nodes);
    const members = clustersOf(fabric.ordering).flatMap(([role, cluster]) =>
      Object.keys(cluster).map((name) => ({ name, path: ["ordering", role, name] })),
    );
    const complaints = (named: readonly Named[], taken: readonly string[], owner: string) =>
      named
        .filter(({ name }) => taken.includes(name.toLowerCase()))
        .map(({ name, path }) =>
          at(path, {
            message: `the name of ${owner}`,
            found: name,
            allowed: `any name but ${taken.join(" and ")}`,
            remedy: "rename it",
          }),
        );
    return [
      ...complaints(nodes, caNames, "the organisation's CA"),
      ...complaints(members, [operator], "the clusters' health check client"),
    ];
  },
};
