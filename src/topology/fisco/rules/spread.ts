import type { Finding } from "../../../config/findings.js";
import { faultsTolerated, sum } from "../../../protocols/fisco/fault-tolerance.js";
import { byName } from "../../plan/names.js";
import { groupedBy } from "../../plan/services-on.js";
import type { At, Rule } from "../../rules/rule.js";
import { type NodeOnServer, placementsOf, sealersOf } from "../plan/placements.js";
import type { FiscoStack } from "./subject.js";

const path = ["fisco", "agencies"];

/** A failure domain whose loss halts the chain, or leaves too few sealers to tolerate a faulty one. */
interface Overloaded {
  readonly place: string;
  readonly sealers: readonly NodeOnServer[];
  /** The limit that it exceeds: f of the number of sealers, or f of their total weight. */
  readonly by: "count" | "weight";
}

const weightOf = (sealers: readonly NodeOnServer[]) => sum(sealers.map(({ weight }) => weight));

/** Returns the servers or zones that hold more than f. Servers without a zone belong to none. */
function overloaded({ fisco, servers }: FiscoStack, kind: "server" | "zone"): Overloaded[] {
  const all = sealersOf(fisco);
  const mayFail = faultsTolerated(weightOf(all));
  const placeOf = ({ settings: { server } }: NodeOnServer) =>
    (kind === "server" ? server : servers[server]?.zone) ?? "";
  return [...groupedBy(all, placeOf)]
    .filter(([place]) => place !== "")
    .sort(([a], [b]) => byName(a, b))
    .flatMap(([place, sealers]): Overloaded[] => {
      if (sealers.length > faultsTolerated(all.length)) return [{ place, sealers, by: "count" }];
      return weightOf(sealers) > mayFail ? [{ place, sealers, by: "weight" }] : [];
    });
}

/** Returns a finding for each failure domain that holds too many sealers or too much weight. */
function spreadFindings(stack: FiscoStack, kind: "server" | "zone", at: At): readonly Finding[] {
  const all = sealersOf(stack.fisco);
  const mayFail = faultsTolerated(all.length);
  // The rule fisco-quorum reports chains of fewer than 4 sealers.
  if (stack.fisco.acceptNoFaultTolerance || mayFail === 0) return [];
  // Each mistake is reported once: as the zone, unless all of the zone's sealers are on one server.
  const zones = overloaded(stack, "zone").filter(
    ({ sealers }) => new Set(sealers.map(({ settings }) => settings.server)).size > 1,
  );
  const servers = overloaded(stack, "server").filter(({ place }) =>
    zones.every((zone) => zone.place !== stack.servers[place]?.zone),
  );
  return (kind === "zone" ? zones : servers).map(({ place, sealers, by }) => {
    const names = sealers.map(({ name }) => name).join(", ");
    const held = weightOf(sealers);
    const total = weightOf(all);
    const halts = held > faultsTolerated(total);
    const message = halts
      ? `the chain stops when ${kind} ${place} is lost`
      : `${kind} ${place} has a third or more of the sealers`;
    return by === "count"
      ? at(path, {
          message,
          found: `${sealers.length} of ${all.length} sealers: ${names}`,
          allowed: `at most ${mayFail} per ${kind}, which requires ${Math.ceil(all.length / mayFail)} ${kind}s`,
          remedy: `spread the sealers over more ${kind}s, or set acceptNoFaultTolerance: true`,
        })
      : at(path, {
          message,
          found: `weight ${held} of ${total}: ${names}`,
          allowed: `less than a third of the total weight per ${kind}`,
          remedy: `lower the weight of ${names}, raise the other sealers' weights to a sum of ${2 * held + 1} or more, or set acceptNoFaultTolerance: true`,
        });
  });
}

/** The chain must tolerate the loss of any one server. */
export const serverFaults: Rule<FiscoStack> = {
  id: "fisco-server-faults",
  severity: "error",
  holds: "a chain must tolerate the loss of any one server, unless `acceptNoFaultTolerance` is set",
  source:
    "FISCO BCOS operation manual: a failure domain should contain no more consensus nodes than the chain can lose (f), by count and by weight",
  check: (stack, at) => spreadFindings(stack, "server", at),
};

/** The chain must tolerate the loss of any one zone. */
export const zoneFaults: Rule<FiscoStack> = {
  id: "fisco-zone-faults",
  severity: "error",
  holds: "a chain must tolerate the loss of any one zone, unless `acceptNoFaultTolerance` is set",
  source:
    "FISCO BCOS operation manual: a failure domain should contain no more consensus nodes than the chain can lose (f), by count and by weight; 4 nodes need 4 zones",
  check: (stack, at) => spreadFindings(stack, "zone", at),
};

/** A chain on one server is only suitable for the trial tier. */
export const singleServer: Rule<FiscoStack> = {
  id: "fisco-single-server",
  severity: "warning",
  holds: "outside the trial tier, a chain's nodes should run on more than one server",
  source: "project rule: a single machine failure would destroy every replica of the ledger",
  check(stack, at) {
    const spread = new Set(placementsOf(stack.fisco).map(({ settings }) => settings.server));
    const [first] = spread;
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
    const needed =
      sealersOf(fisco).length === 0 ||
      [...overloaded(stack, "server"), ...overloaded(stack, "zone")].length > 0;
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
