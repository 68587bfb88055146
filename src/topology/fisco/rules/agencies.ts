import { suggestion } from "../../../config/findings.js";
import { faultTolerance, sum } from "../../../protocols/fisco/fault-tolerance.js";
import { isAir } from "../../../protocols/fisco/release.js";
import { groupedBy } from "../../plan/services-on.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { placementsOf, sealersOf } from "../plan/placements.js";
import type { FiscoStack } from "./subject.js";

/** An agency needs at least two nodes, because its applications connect only to its own nodes. */
export const agencyNodes: Rule<FiscoStack> = {
  id: "fisco-agency-nodes",
  severity: "warning",
  holds: "outside the trial tier, every agency should have at least 2 nodes",
  source:
    "FISCO BCOS operation manual: at least 2 nodes per institution; 2.9 nodes reject other agencies' SDKs (check_cert_issuer)",
  check({ tier, fisco }, at) {
    if (tier === "trial") return [];
    return Object.entries(fisco.agencies)
      .filter(([, { nodes }]) => Object.values(nodes).filter(({ role }) => role !== "free").length < 2)
      .map(([name, { nodes }]) =>
        at(["fisco", "agencies", name, "nodes"], {
          message: "a single node failure disconnects the agency's applications",
          found: Object.keys(nodes).join(", ") || "no node",
          allowed: "2 or more sealers or observers",
          remedy: "add a node, or add fisco-agency-nodes to consortium:accept",
        }),
      );
  },
};

/** Observers serve applications without slowing down consensus. */
export const agencyObservers: Rule<FiscoStack> = {
  id: "fisco-agency-observers",
  severity: "warning",
  holds: "outside the trial tier, an agency with several nodes on a 3.x chain should have an observer",
  source: "FISCO BCOS operation manual: some nodes of an institution should be observers",
  check({ tier, fisco }, at) {
    if (tier === "trial" || !isAir(fisco)) return [];
    return [...groupedBy(placementsOf(fisco), ({ agency }) => agency)]
      .filter(([, nodes]) => nodes.length > 1 && nodes.every(({ role }) => role === "sealer"))
      .map(([agency, nodes]) =>
        at(["fisco", "agencies", agency, "nodes"], {
          message: "all of the agency's applications put load on sealers",
          found: `${nodes.length} sealers and no observer`,
          allowed: "1 observer or more",
          remedy: "add a node with role: observer, or add fisco-agency-observers to consortium:accept",
        }),
      );
  },
};

/** An agency with more than f of the weight can halt the chain on its own. */
export const agencyWeight: Rule<FiscoStack> = {
  id: "fisco-agency-weight",
  severity: "warning",
  holds: "outside the trial tier, no agency of a 3.x chain should hold a third or more of the weight",
  source: "FISCO BCOS operation manual: the weights of the institutions follow their agreement",
  check({ tier, fisco }, at) {
    if (tier === "trial" || !isAir(fisco) || fisco.acceptNoFaultTolerance) return [];
    const sealers = sealersOf(fisco);
    const { weight: total, mayFail } = faultTolerance(sealers.map(({ weight }) => weight));
    return [...groupedBy(sealers, ({ agency }) => agency)].flatMap(([agency, own]) => {
      const held = sum(own.map(({ weight }) => weight));
      // The rules fisco-quorum and fisco-server-faults report a single sealer that can halt the chain.
      if (held <= mayFail || own.some(({ weight }) => weight > mayFail)) return [];
      return at(["fisco", "agencies", agency, "nodes"], {
        message: "the agency can halt the chain on its own",
        found: `weight ${held} of ${total}`,
        allowed: `at most ${mayFail}`,
        remedy:
          "change the weights or, if all agencies have agreed to them, add fisco-agency-weight to consortium:accept",
      });
    });
  },
};

/** Node names are unique in the chain: a node's container, volume and certificate have its name. */
export const uniqueNodeNames: Rule<FiscoStack> = {
  id: "fisco-node-twice",
  severity: "error",
  holds: "node names must be unique across all agencies, ignoring case",
  source: "project rule: the container, volume and certificate are named after the node",
  check({ fisco }, at) {
    return repeated(placementsOf(fisco), ({ name }) => name.toLowerCase()).flatMap(([first, ...others]) =>
      others.map(({ name, path }) =>
        at(path, {
          message: "duplicate node name",
          found: name,
          allowed: `unique names, ignoring case; agency ${first?.agency} has ${first?.name}`,
          remedy: "rename one of the two nodes",
        }),
      ),
    );
  },
};

/** The console uses its agency's certificate, so that agency must have a node to connect to. */
export const consoleAgency: Rule<FiscoStack> = {
  id: "fisco-console-agency",
  severity: "error",
  holds: "the console's agency must exist and have at least one node",
  source: "FISCO-BCOS libchannelserver: a node rejects SDKs of another agency",
  check({ fisco }, at) {
    if (!fisco.console || isAir(fisco)) return [];
    const known = Object.entries(fisco.agencies)
      .filter(([, { nodes }]) => Object.values(nodes).some(({ role }) => role !== "free"))
      .map(([name]) => name);
    const { agency } = fisco.console;
    if (known.includes(agency)) return [];
    return [
      at(["fisco", "console", "agency"], {
        message: "the agency does not exist or has no node",
        found: agency,
        allowed: known.join(", ") || "an agency with a node",
        remedy: suggestion(agency, known) ?? "use one of these agencies",
      }),
    ];
  },
};

/** With RSA for SDKs, an agency `node-a` and a node `a` would give two keys the same name in the state. */
export const agencyName: Rule<FiscoStack> = {
  id: "fisco-agency-name",
  severity: "error",
  holds: "in 2.9 with RSA SDK certificates, an agency must not be named node-NAME if a node is named NAME",
  source:
    "project rule: the agency's SDK CA key and the node's channel key would have the same name in the state",
  check({ fisco }, at) {
    if (isAir(fisco) || fisco.sdkCertificate === "ec") return [];
    const taken = new Map(placementsOf(fisco).map(({ name }) => [`node-${name}`, name]));
    return Object.keys(fisco.agencies).flatMap((agency) => {
      const node = taken.get(agency);
      if (node === undefined) return [];
      return at(["fisco", "agencies", agency], {
        message: "the name conflicts with a node name",
        found: agency,
        allowed: `any name except node-NAME, where NAME is a node; node ${node} exists`,
        remedy: "rename the agency or the node",
      });
    });
  },
};
