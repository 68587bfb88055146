import type { Finding } from "../../../config/findings.js";
import { byName } from "../../names.js";
import type { At, Rule } from "../../rules/rule.js";
import { groupedBy } from "../../services-on.js";
import { faultTolerance } from "../fault-tolerance.js";
import { type NodeOnServer, placementsOf } from "../placements.js";
import type { FiscoStack } from "./subject.js";

const path = ["fisco", "agencies"];

/** Sealers by failure domain (server or zone). */
type Spread = ReadonlyMap<string, readonly NodeOnServer[]>;

function byServer({ fisco }: FiscoStack): Spread {
  return groupedBy(placementsOf(fisco), ({ settings }) => settings.server);
}

/** Groups sealers by zone, omitting those on a server without a zone. */
function byZone({ fisco, servers }: FiscoStack): Spread {
  const zoneOf = ({ settings }: NodeOnServer) => servers[settings.server]?.zone;
  const zoned = placementsOf(fisco).filter((node) => zoneOf(node) !== undefined);
  return groupedBy(zoned, (node) => zoneOf(node) ?? "");
}

/** Checks whether any failure domain has more sealers than the chain can lose. */
function holdsTooMany(spread: Spread, mayFail: number): boolean {
  return [...spread.values()].some((sealers) => sealers.length > mayFail);
}

/** Returns a finding for each failure domain that holds too many sealers. */
function spreadFindings(
  { fisco }: FiscoStack,
  spread: Spread,
  kind: "server" | "zone",
  at: At,
): readonly Finding[] {
  const { sealers: total, mayFail } = faultTolerance(placementsOf(fisco).length);
  // The rule fisco-quorum reports chains of fewer than 4 nodes.
  if (fisco.acceptNoFaultTolerance || mayFail === 0) return [];
  return [...spread]
    .filter(([, sealers]) => sealers.length > mayFail)
    .sort(([a], [b]) => byName(a, b))
    .map(([place, sealers]) =>
      at(path, {
        message: `the chain stops when ${kind} ${place} is lost`,
        found: `${sealers.length} of ${total} nodes: ${sealers.map(({ name }) => name).join(", ")}`,
        allowed: `at most ${mayFail} per ${kind}, which requires ${Math.ceil(total / mayFail)} ${kind}s`,
        remedy: `spread the nodes over more ${kind}s, or set acceptNoFaultTolerance: true`,
      }),
    );
}

/** The chain must tolerate the loss of any one server. */
export const serverFaults: Rule<FiscoStack> = {
  id: "fisco-server-faults",
  severity: "error",
  holds: "a chain must tolerate the loss of any one server, unless `acceptNoFaultTolerance` is set",
  source:
    "FISCO BCOS operation manual: a failure domain should contain no more consensus nodes than the chain can lose (f)",
  check: (stack, at) => spreadFindings(stack, byServer(stack), "server", at),
};

/** The chain must tolerate the loss of any one zone. */
export const zoneFaults: Rule<FiscoStack> = {
  id: "fisco-zone-faults",
  severity: "error",
  holds: "a chain must tolerate the loss of any one zone, unless `acceptNoFaultTolerance` is set",
  source:
    "FISCO BCOS operation manual: a failure domain should contain no more consensus nodes than the chain can lose (f); 4 nodes need 4 zones",
  check: (stack, at) => spreadFindings(stack, byZone(stack), "zone", at),
};

/** A chain on one server is only suitable for the trial tier. */
export const singleServer: Rule<FiscoStack> = {
  id: "fisco-single-server",
  severity: "warning",
  holds: "outside the trial tier, a chain's nodes should run on more than one server",
  source: "project rule: a single machine failure would destroy every replica of the ledger",
  check(stack, at) {
    const spread = byServer(stack);
    const [first] = spread.keys();
    // Without acceptNoFaultTolerance, fisco-quorum or fisco-server-faults reports an error.
    if (stack.tier === "trial" || !stack.fisco.acceptNoFaultTolerance) return [];
    if (spread.size !== 1 || first === undefined) return [];
    return [
      at(path, {
        message: "every replica of the ledger is on one server",
        found: `all on ${first}`,
        allowed: "2 servers or more",
        remedy: "move a node to another server, or add fisco-single-server to consortium:accept",
      }),
    ];
  },
};

/** An unnecessary acceptNoFaultTolerance would hide a later mistake. */
export const toleranceAccepted: Rule<FiscoStack> = {
  id: "fisco-accepts-nothing",
  severity: "warning",
  holds: "`acceptNoFaultTolerance` should be set only if losing one node, server or zone stops the chain",
  source: "project rule: the setting would hide the error if you later put too many nodes on one server",
  check(stack, at) {
    const { fisco } = stack;
    const { mayFail } = faultTolerance(placementsOf(fisco).length);
    const needed =
      mayFail === 0 || holdsTooMany(byServer(stack), mayFail) || holdsTooMany(byZone(stack), mayFail);
    if (!fisco.acceptNoFaultTolerance || needed) return [];
    return [
      at(["fisco", "acceptNoFaultTolerance"], {
        message: "this setting is not needed",
        found: "true",
        allowed: "false, because this chain tolerates the loss of any node, server or zone",
        remedy: "remove acceptNoFaultTolerance",
      }),
    ];
  },
};
