import type { FabricSettings } from "../../../config/fabric/schema.js";
import type { Path } from "../../../config/findings.js";
import { nodeName } from "../../names.js";
import { hostNameProblem } from "../../rules/host-name.js";
import type { Rule } from "../../rules/rule.js";
import { clustersOf } from "../ordering/clusters.js";
import { everyOrganization, type WrittenOrganization } from "../organizations.js";

interface HostName {
  readonly name: string;
  readonly path: Path;
  /** A suggested valid name. */
  readonly instead: string;
}

/** ZooKeeper and Kafka use unqualified host names. Orderer and peer names include their organisation's domain. */
export const hostName: Rule<FabricSettings> = {
  id: "host-name",
  severity: "error",
  holds: "a service's host name must not parse as an IP address or be reserved for the local machine",
  source: "inet_aton and Java's InetAddress; RFC 6761; Docker's /etc/hosts",
  check(fabric, at) {
    const names: HostName[] = [
      ...clustersOf(fabric.ordering).flatMap(([role, members]) =>
        Object.entries(members).map(([name, { id }]) => ({
          name,
          path: ["ordering", role, name],
          instead: `${role}${id}`,
        })),
      ),
      ...everyOrganization(fabric).flatMap(namesBelow),
    ];
    return names.flatMap(({ name, path, instead }) => {
      const reason = hostNameProblem(name);
      return reason === undefined
        ? []
        : [
            at(path, {
              message: "a name that would not resolve to the service",
              found: `${name}: ${reason}`,
              allowed: "a name that resolves only through the stack's host entries",
              remedy: `rename it, e.g. ${instead}`,
            }),
          ];
    });
  },
};

/** Returns the names of an organisation's nodes, or only the domain if it makes all of them invalid. */
function namesBelow({ domain, path, nodes }: WrittenOrganization): HostName[] {
  if (hostNameProblem(nodeName("node", domain)) !== undefined)
    return [{ name: nodeName("node", domain), path: [...path, "domain"], instead: "org1.example.com" }];
  return nodes.map((node) => ({
    name: nodeName(node.name, domain),
    path: node.path,
    instead: `node${node.name}`,
  }));
}
