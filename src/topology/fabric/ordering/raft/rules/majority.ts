import type { Rule } from "../../../../rules/rule.js";
import { groupedBy } from "../../../../services-on.js";
import { everyOrderer } from "../../../organizations.js";
import type { FabricStack } from "../../../rules/stack.js";
import { quorumSize } from "../../traits.js";

const path = ["fabric", "ordering", "orderers"];

/** With one or two orderers, ordering stops while any of them is down. */
export const ordererSingle: Rule<FabricStack> = {
  id: "orderer-single",
  severity: "warning",
  holds: "Raft must have at least 3 orderers, to tolerate an orderer failure",
  source: "Fabric docs, raft_configuration.md: channels need a majority of their consenters",
  check({ fabric }, at) {
    const count = everyOrderer(fabric).length;
    if (count === 0 || count > 2) return [];
    return [
      at(path, {
        message: "ordering stops when any orderer is down, even for a restart",
        found: String(count),
        allowed: "3, or 5 to tolerate two failures",
        remedy: "define 3 orderers, or add orderer-single to consortium:accept",
      }),
    ];
  },
};

/** The orderers keep their quorum when any one zone is lost: a majority on Raft, more on BFT. */
export const ordererZones: Rule<FabricStack> = {
  id: "orderer-zones",
  needsServers: true,
  severity: "warning",
  holds: "outside the trial tier, the orderers must keep their quorum when any one zone is lost",
  source: "Fabric docs, raft_configuration.md and bft_configuration.md",
  check({ tier, servers, fabric }, at) {
    const orderers = everyOrderer(fabric);
    const needed = quorumSize(fabric.ordering, orderers.length);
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
          remedy:
            "spread the orderers over more zones and set each server's zone, or add orderer-zones to consortium:accept",
        }),
      );
  },
};
