import type { NetworkType } from "../network-type.js";
import { placedOn } from "../placed-on.js";
import { referenced, runRules } from "../rules/rule.js";
import { fiscoGenesisRule, fiscoGenesisSettings } from "./genesis-changes.js";
import { fiscoIdentities } from "./identities.js";
import { certificateIdIn, certificateName } from "./material.js";
import { placementsOf } from "./placements.js";
import { fiscoPlanner } from "./plan.js";
import { sealerRules } from "./quorum/sealer.js";
import { fiscoRoles } from "./roles.js";
import { fiscoStackRules } from "./rules/index.js";
import { fiscoStatus } from "./status/status.js";
import { fiscoText } from "./text.js";

/** The FISCO BCOS network type. */
export const fiscoNetworkType: NetworkType = {
  key: "fisco",
  rules: {
    groups: [
      { title: "FISCO BCOS chains", rules: fiscoStackRules },
      { title: "Running FISCO BCOS chains", rules: [fiscoGenesisRule] },
    ],
    settings(settings) {
      const { fisco } = settings;
      return fisco ? runRules(fiscoStackRules, { ...settings, fisco }) : [];
    },
  },
  servers: ({ fisco }) =>
    fisco
      ? [
          ...placementsOf(fisco).map(({ settings, path }) => ({
            server: settings.server,
            path: [...path, "server"],
          })),
          ...(fisco.console ? [{ server: fisco.console.server, path: ["fisco", "console", "server"] }] : []),
        ]
      : [],
  images: ({ fisco }) => [
    ...(fisco ? [referenced("fisco-bcos")] : []),
    ...(fisco?.console ? [referenced("fisco-console")] : []),
  ],
  onKnownServers({ servers, fisco }) {
    if (!fisco) return {};
    const { console, ...rest } = fisco;
    return {
      fisco: {
        ...rest,
        ...(console && Object.hasOwn(servers, console.server) ? { console } : {}),
        agencies: Object.fromEntries(
          Object.entries(fisco.agencies).map(([name, agency]) => [
            name,
            { ...agency, nodes: placedOn(servers, agency.nodes) },
          ]),
        ),
      },
    };
  },
  planner(context) {
    const { fisco } = context.settings;
    return fisco && fiscoPlanner({ ...context, fisco });
  },
  roles: fiscoRoles,
  phases: ["fisco-node", "fisco-console"],
  quorums: [sealerRules],
  genesis: fiscoGenesisSettings,
  identities: (_settings, plan) => fiscoIdentities(plan),
  status: fiscoStatus,
  certificate(material) {
    const id = certificateIdIn(material);
    return id === undefined ? undefined : certificateName(id);
  },
  // Certificates are derived from the genesis time and `validityDays`, so only changing `validityDays` reissues them.
  renewal: (certificate) =>
    certificate.startsWith("fisco ") ? "raise fisco.certificates.validityDays, then pulumi up" : undefined,
  text: ({ networks: { fisco } }) => fisco && fiscoText(fisco),
};
