import type { FabricSettings } from "../../config/fabric/schema.js";
import { type Named, named } from "../rules/rule.js";
import { clustersOf } from "./ordering/clusters.js";
import { everyOrganization } from "./organizations.js";

/** Returns the names in a Fabric network, in groups within which they must be unique. */
export function nameSpaces(fabric: FabricSettings): Named[][] {
  const organizations = everyOrganization(fabric);
  return [
    clustersOf(fabric.ordering).flatMap(([role, members]) => named(["fabric", "ordering", role], members)),
    organizations.map(({ name, path: [base = "", own = ""] }) => ({
      name,
      path: ["fabric", base, own, ...(base === "ordering" ? ["name"] : [])],
    })),
    named(["fabric", "channels"], fabric.channels),
    ...organizations.flatMap(({ nodes, users, path }) => [
      nodes.map((node) => ({ name: node.name, path: ["fabric", ...node.path] })),
      [
        { name: "Admin", path: [] },
        ...users.map((user, index) => ({ name: user, path: ["fabric", ...path, "users", index] })),
      ],
    ]),
  ];
}
