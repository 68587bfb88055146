import type { BftOrderingSettings, RaftOrderingSettings } from "../../../config/fabric/ordering.js";
import type { Finding } from "../../../config/findings.js";
import { quorumSize } from "../../../protocols/fabric/consensus-traits.js";
import { groupedBy } from "../../plan/services-on.js";
import { type Rule, type RuleGroup, runRules } from "../../rules/rule.js";
import { everyOrderer } from "../plan/organizations.js";
import { type FabricStack, onlyJoins } from "./stack.js";

const path = ["fabric", "ordering", "orderers"];

/** With one or two orderers, ordering stops while any of them is down. */
const ordererSingle: Rule<FabricStack> = {
  id: "orderer-single",
  severity: "warning",
  holds: "Raft must have at least 3 orderers, to tolerate an orderer failure",
  source: "Fabric docs, raft_configuration.md: channels need a majority of their consenters",
  check({ fabric }, at) {
    const count = everyOrderer(fabric).length;
    if (count === 0 || count > 2 || onlyJoins(fabric)) return [];
    return at(path, {
      message: "ordering stops when any orderer is down, even for a restart",
      found: String(count),
      allowed: "3, or 5 to tolerate two failures",
      remedy: "define 3 orderers, or add orderer-single to consortium:accept",
    });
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
    if (tier === "trial" || orderers.length < 3 || onlyJoins(fabric)) return [];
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

/** The ordering organisation and its orderers are either both set or both absent. */
export const orderingOrganization: Rule<RaftOrderingSettings | BftOrderingSettings> = {
  id: "ordering-organization",
  severity: "error",
  holds: "`ordering.organization` and `ordering.orderers` must be set together",
  source: "project rule: an orderer's name and certificates derive from its organisation",
  check({ organization, orderers }, at) {
    const names = Object.keys(orderers);
    if (!organization && names.length > 0)
      return at(["organization"], {
        message: "the orderers have no organisation",
        found: `no organisation for ${names.join(", ")}`,
        allowed: "the organisation that runs the orderers",
        remedy:
          "set organization: { domain: example.com }, or list the orderers under an organisation with peers",
      });
    if (organization && names.length === 0)
      return at(["orderers"], {
        message: `${organization.name} runs no orderer`,
        found: "no orderers",
        allowed: "one orderer or more",
        remedy:
          "list the organisation's orderers, or remove ordering.organization if other organisations run all orderers",
      });
    return [];
  },
};

/** The heartbeat interval is shorter than the election timeout. */
const raftTicks: Rule<RaftOrderingSettings> = {
  id: "raft-ticks",
  severity: "error",
  holds: "the election timeout must be longer than the heartbeat interval",
  source:
    "Fabric: orderer/consensus/etcdraft rejects electionTick <= heartbeatTick; raft_configuration.md recommends a ratio of 10",
  check({ options: { electionTick, heartbeatTick } }, at) {
    if (electionTick > heartbeatTick) return [];
    return at(["options", "electionTick"], {
      message: "a new leader would be elected before the current one sends a heartbeat",
      found: `${electionTick}, with heartbeatTick ${heartbeatTick}`,
      allowed: `more than ${heartbeatTick}`,
      remedy: `set electionTick: ${heartbeatTick * 10}`,
    });
  },
};

/**
 * With gRPC 1.48 or 1.53, each attempt to reconnect to a consenter blocks the Raft loop until it times out after 20 s.
 * Since gRPC 1.56, only the first attempt does (gRFC A62).
 */
const raftVersion: Rule<FabricStack> = {
  id: "raft-version",
  severity: "error",
  holds: "Raft must not run on Fabric 2.5.0 to 2.5.5",
  source: "Fabric: orderer/common/cluster with the gRPC version in go.mod; hyperledger/fabric#4201",
  check({ fabric, images }, at) {
    const tag = /fabric-orderer:v?([\d.]+)/.exec(images.references["fabric-orderer"] ?? "")?.[1] ?? "";
    const version = [fabric.version, tag].find((one) => /^2\.5\.[0-5]$/.test(one));
    if (version === undefined) return [];
    const isSetting = version === fabric.version;
    return at(isSetting ? ["fabric", "version"] : ["images", "references", "fabric-orderer"], {
      message: "these orderers lose their leader repeatedly while the packets of one orderer are dropped",
      found: version,
      allowed: "2.5.6 or later",
      remedy: isSetting
        ? 'set version: "2.5", or a later patch version'
        : "use a later image; change both tag and digest",
    });
  },
};

const stackRules: readonly Rule<FabricStack>[] = [ordererSingle, ordererZones, raftVersion];
const orderingRules: readonly Rule<RaftOrderingSettings>[] = [orderingOrganization, raftTicks];

/** Rules about orderers on Raft. */
export const raftRuleGroup: RuleGroup = { title: "Raft", rules: [...stackRules, ...orderingRules] };

/** Validates a Raft ordering service. */
export function raftFindings(stack: FabricStack): Finding[] {
  const { ordering } = stack.fabric;
  if (ordering.type !== "etcdraft") return [];
  return [...runRules(stackRules, stack), ...runRules(orderingRules, ordering, ["fabric", "ordering"])];
}
