import type { Path } from "../../config/findings.js";
import type { FiscoSettings } from "../../config/fisco/schema.js";
import { byName } from "../names.js";

/** A configured node and its configuration path. */
export interface NodeOnServer {
  readonly name: string;
  readonly agency: string;
  readonly settings: FiscoSettings["agencies"][string]["nodes"][string];
  /** Path of the entry below the stack's configuration. */
  readonly path: Path;
}

/** Lists a chain's nodes in natural order: `node2` before `node10`. */
export function placementsOf({ agencies }: Pick<FiscoSettings, "agencies">): NodeOnServer[] {
  return Object.entries(agencies)
    .flatMap(([agency, { nodes }]) =>
      Object.entries(nodes).map(
        ([name, settings]): NodeOnServer => ({
          name,
          agency,
          settings,
          path: ["fisco", "agencies", agency, "nodes", name],
        }),
      ),
    )
    .sort((a, b) => byName(a.name, b.name) || byName(a.agency, b.agency));
}
