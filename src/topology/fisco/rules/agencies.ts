import { suggestion } from "../../../config/findings.js";
import { type Rule, repeated } from "../../rules/rule.js";
import { placementsOf } from "../placements.js";
import type { FiscoStack } from "./subject.js";

/** An agency needs at least two nodes, because its applications cannot use another agency's nodes. */
export const agencyNodes: Rule<FiscoStack> = {
  id: "fisco-agency-nodes",
  severity: "warning",
  holds: "outside the trial tier, every agency should have at least 2 nodes",
  source:
    "FISCO BCOS operation manual: at least 2 nodes per institution; nodes reject other agencies' SDKs (check_cert_issuer)",
  check({ tier, fisco }, at) {
    if (tier === "trial") return [];
    return Object.entries(fisco.agencies)
      .filter(([, { nodes }]) => Object.keys(nodes).length < 2)
      .map(([name, { nodes }]) =>
        at(["fisco", "agencies", name, "nodes"], {
          message: "a single node failure disconnects the agency's applications",
          found: Object.keys(nodes).join(", ") || "no node",
          allowed: "2 nodes or more",
          remedy: "add a node, or add fisco-agency-nodes to consortium:accept",
        }),
      );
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
    if (!fisco.console) return [];
    const known = Object.entries(fisco.agencies)
      .filter(([, { nodes }]) => Object.keys(nodes).length > 0)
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
  holds: "with RSA SDK certificates, an agency must not be named node-NAME if a node is named NAME",
  source:
    "project rule: the agency's SDK CA key and the node's channel key would have the same name in the state",
  check({ fisco }, at) {
    if (fisco.sdkCertificate !== "rsa") return [];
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
