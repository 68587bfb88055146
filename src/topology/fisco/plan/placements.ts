import type { Path } from "../../../config/findings.js";
import type { FiscoSettings } from "../../../config/fisco/schema.js";
import { isAir } from "../../../protocols/fisco/release.js";
import type { Standing } from "../../../protocols/fisco/transactions.js";
import { byName } from "../../plan/names.js";
import { repeated } from "../../rules/rule.js";

/** A configured node and its configuration path. */
export interface NodeOnServer extends Standing {
  readonly name: string;
  readonly agency: string;
  readonly settings: FiscoSettings["agencies"][string]["nodes"][string];
  /** Path of the entry below the stack's configuration. */
  readonly path: Path;
}

/** Lists a chain's nodes in natural order: `node2` before `node10`. */
export function placementsOf(fisco: Pick<FiscoSettings, "version" | "agencies">): NodeOnServer[] {
  return Object.entries(fisco.agencies)
    .flatMap(([agency, { nodes }]) =>
      Object.entries(nodes).map(([name, settings]): NodeOnServer => {
        const { role = "sealer", weight = 1 } = settings;
        const path = ["fisco", "agencies", agency, "nodes", name];
        // The rule fisco-release-setting rejects a weight in 2.9.
        return {
          name,
          agency,
          settings,
          path,
          role,
          weight: role !== "sealer" ? 0 : isAir(fisco) ? weight : 1,
        };
      }),
    )
    .sort((a, b) => byName(a.name, b.name) || byName(a.agency, b.agency));
}

/** Lists a chain's sealers. */
export function sealersOf(fisco: Pick<FiscoSettings, "version" | "agencies">): NodeOnServer[] {
  return placementsOf(fisco).filter(({ role }) => role === "sealer");
}

/** Returns the settings of the nodes that repeat a name, or a configured port on the same server. */
export function duplicateNodes(
  fisco: Pick<FiscoSettings, "version" | "agencies">,
): NodeOnServer["settings"][] {
  const claims = placementsOf(fisco).flatMap(({ name, settings }) => {
    const { server, p2pPort, channelPort, rpcPort } = settings;
    const ports = [p2pPort, channelPort, rpcPort].flatMap((port) => (port ? `${server} ${port}` : []));
    return [name.toLowerCase(), ...ports].map((claim) => ({ claim, settings }));
  });
  return repeated(claims, ({ claim }) => claim).flatMap(([, ...others]) => others.map((one) => one.settings));
}
