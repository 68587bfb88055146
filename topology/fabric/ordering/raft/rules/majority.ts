import type { Rule } from "../../../../rules/rule.js";
import { groupedBy } from "../../../../services-on.js";
import { everyOrderer } from "../../../organizations.js";
import type { FabricStack } from "../../../rules/stack.js";
import { bftQuorum, raftQuorum } from "../../quorum-size.js";

const path = ["fabric", "ordering", "orderers"];

/** One or two orderers order nothing while one of them is away. */
export const ordererSingle: Rule<FabricStack> = {
  id: "orderer-single",
  severity: "warning",
  holds: "Raft has 3 orderers or more, so that one may be away",
  source: "Fabric docs, raft_configuration.md: channels need a majority of their consenters",
  check({ fabric }, at) {
    const count = everyOrderer(fabric).length;
    if (count === 0 || count > 2) return [];
    return [
      at(path, {
        message: "no orderer may be away, not even for a restart",
        found: String(count),
        allowed: "3, or 5 to let two be away",
        remedy: "name 3 orderers, or accept orderer-single",
      }),
    ];
  },
};

/** No zone has so many orderers that the others cannot go on: on Raft they need a majority, on BFT more. */
export const ordererZones: Rule<FabricStack> = {
  id: "orderer-zones",
  needsServers: true,
  severity: "warning",
  holds: "outside trial no zone has so many orderers that the others cannot order",
  source: "Fabric docs, raft_configuration.md and bft_configuration.md",
  check({ tier, servers, fabric }, at) {
    const orderers = everyOrderer(fabric);
    const needed = (fabric.ordering.type === "BFT" ? bftQuorum : raftQuorum)(orderers.length);
    if (tier === "trial" || orderers.length < 3) return [];
    const zones = groupedBy(orderers, ({ server }) => servers[server]?.zone ?? "");
    return [...zones]
      .filter(([, { length }]) => orderers.length - length < needed)
      .map(([zone, { length }]) =>
        at(path, {
          message:
            zone === ""
              ? "the loss of one zone may stop ordering"
              : `ordering stops when zone ${zone} is lost`,
          found: `${length} of ${orderers.length} orderers in ${zone === "" ? "no known zone" : `zone ${zone}`}`,
          allowed: `at most ${orderers.length - needed} in one zone`,
          remedy: "spread them over more zones and write each server's zone, or accept orderer-zones",
        }),
      );
  },
};
