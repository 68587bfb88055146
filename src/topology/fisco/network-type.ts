import type { FiscoSettings } from "../../config/fisco/schema.js";
import { isAir } from "../../protocols/fisco/release.js";
import { memberIdentity, type PlannedIdentity } from "../changes/identities.js";
import { bundleCommand } from "../health/exports.js";
import type { NetworkType } from "../network-type.js";
import type { Plan } from "../plan/model/plan.js";
import { placedOn } from "../plan/placed-on.js";
import { groupedBy } from "../plan/services-on.js";
import { referenced, runRules } from "../rules/rule.js";
import { changedCrypto, fiscoGenesisRule, fiscoGenesisSettings } from "./changes/genesis-changes.js";
import { withHistory } from "./changes/history.js";
import { refusedFiles } from "./changes/partners.js";
import { fiscoChangeRule, unsupportedChanges } from "./changes/refusals.js";
import { fiscoSources, predictFisco } from "./changes/summary.js";
import { sealerRules } from "./health/quorum/sealer.js";
import { fiscoStatus } from "./health/status.js";
import { certificateId } from "./plan/certificates/planned.js";
import { nodeImages } from "./plan/image.js";
import { certificateIdIn, certificateName } from "./plan/material.js";
import { sealerQuorum } from "./plan/node.js";
import { pending } from "./plan/partners/files.js";
import { isShared, partnerFileRule, partnerWeightRule } from "./plan/partners/plan.js";
import { duplicateNodes, placementsOf } from "./plan/placements.js";
import { fiscoPlanner } from "./plan/plan.js";
import { fiscoRoles } from "./plan/roles.js";
import { fiscoStackRules } from "./rules/index.js";
import type { FiscoStack } from "./rules/subject.js";
import { fiscoUpdateRules } from "./rules/updates.js";
import { deployedChain } from "./state.js";

/** The FISCO BCOS network type. */
export const fiscoNetworkType: NetworkType = {
  key: "fisco",
  rules: {
    groups: [
      { title: "FISCO BCOS chains", rules: [...fiscoStackRules, partnerFileRule, partnerWeightRule] },
      { title: "Running FISCO BCOS chains", rules: [fiscoGenesisRule, fiscoChangeRule] },
    ],
    settings(settings) {
      return settings.fisco ? runRules(fiscoStackRules, settings as FiscoStack) : [];
    },
    updates: fiscoUpdateRules,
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
  images(settings) {
    const { fisco } = settings;
    if (!fisco) return [];
    return [
      ...nodeImages(fisco, settings),
      ...(fisco.console && !isAir(fisco) ? [referenced("fisco-console")] : []),
    ];
  },
  onKnownServers({ servers, fisco }) {
    if (!fisco) return {};
    const { console, ...rest } = fisco;
    // The generic rules would report a duplicate name or port a second time.
    const duplicates = duplicateNodes(fisco);
    const unique = (nodes: FiscoSettings["agencies"][string]["nodes"]) =>
      Object.fromEntries(Object.entries(nodes).filter(([, node]) => !duplicates.includes(node)));
    return {
      fisco: {
        ...rest,
        ...(console && Object.hasOwn(servers, console.server) ? { console } : {}),
        agencies: Object.fromEntries(
          Object.entries(fisco.agencies).map(([name, agency]) => [
            name,
            { ...agency, nodes: placedOn(servers, unique(agency.nodes)) },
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
  availability: {
    channels: ({ networks: { fisco } }) =>
      fisco
        ? [
            {
              name: "chain",
              title: "the chain",
              quorums: [sealerQuorum],
              nodes: [],
              external: [],
              requirements: [],
            },
          ]
        : [],
  },
  status: fiscoStatus,
  exitReasons: [
    {
      pattern: /The Genesis Data is inconsistent/,
      explanation: "its volume holds the ledger of a chain with another genesis block",
    },
  ],
  history: {
    genesis: fiscoGenesisSettings,
    identities: (_settings, plan) => fiscoIdentities(plan),
    checkUpdate(plan, status, now) {
      const { fisco } = plan.networks;
      if (!fisco) return { plan, findings: [] };
      const refused = [
        ...changedCrypto(deployedChain(status).genesis, fisco),
        ...refusedFiles(fisco, status, now),
      ];
      if (refused.length > 0) return { plan, findings: refused };
      return { plan: withHistory(plan, fisco, status), findings: unsupportedChanges(plan, fisco, status) };
    },
    predict: ({ networks: { fisco } }, status) => fisco && predictFisco(fisco, status),
  },
  certificates: {
    sources: ({ networks: { fisco } }, status) => fisco && fiscoSources(fisco, status),
    outputName(material) {
      const id = certificateIdIn(material);
      return id === undefined ? undefined : certificateName(id);
    },
    // Certificates are derived from the genesis time and `validityDays`, so only changing `validityDays` reissues them.
    renewal: (certificate) =>
      certificate.startsWith("fisco ")
        ? "raise fisco.certificates.validityDays, then run pulumi up"
        : undefined,
    exportables: ({ networks: { fisco } }) =>
      (fisco?.sdks ?? []).map(({ agency }) => ({
        certificate: certificateName(certificateId.sdk(agency)),
        command: bundleCommand(agency),
        from: [fisco?.validityDays, fisco?.rotatedKeys?.[`sdk@${agency}`], fisco?.caRotation?.phase],
      })),
    probeClient: ({ fisco }, { name }) => {
      const agency = fisco && isAir(fisco) && fisco.nodes.find((node) => node.name === name)?.agency;
      return fisco?.sdks.find((sdk) => sdk.agency === agency)?.material;
    },
  },
};

/** Returns the identities of a chain's agencies and nodes. */
function fiscoIdentities(plan: Plan): PlannedIdentity[] {
  const { fisco } = plan.networks;
  if (!fisco || fisco.invitation === pending) return [];
  const { nodes } = fisco;
  // A chain without fault tolerance may change endpoints, because it is checked only after all sealers are updated.
  const endpoint =
    fisco.tolerance.mayFail !== 0 || isShared(fisco)
      ? { ports: { p2pPort: "p2p" } }
      : { ports: {}, address: "free" as const };
  return [...groupedBy(nodes, ({ agency }) => agency)].flatMap(([agency, own]) => [
    {
      id: `agency ${agency}`,
      path: `fisco.agencies.${agency}`,
      fixed: {},
      traits: own.map(({ name }) => `agency of ${name}`),
      within: [],
      reason: "its CA has signed the certificates of its nodes",
      alternative: "to use different agencies, create a new chain",
    },
    ...own.map(({ name }) =>
      memberIdentity(plan, name, {
        path: `fisco.agencies.${agency}.nodes.${name}`,
        within: [`agency ${agency}`],
        ...endpoint,
        movable: true,
        reason:
          "the chain knows it by the key of that name, and the running nodes connect to its current endpoint",
        alternative:
          "to give a node another address, move it to another server; to replace a node, add the new one in one update and remove the old one in the next",
      }),
    ),
  ]);
}
