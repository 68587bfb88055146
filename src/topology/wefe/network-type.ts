import { commonTier } from "../../config/enums.js";
import type { StackSettings } from "../../config/schema.js";
import { chainNodeMiB, wefeHardware } from "../../config/wefe/tiers.js";
import type { PlannedIdentity } from "../changes/identities.js";
import { sealerQuorum } from "../fisco/plan/node.js";
import type { FiscoPlan } from "../fisco/plan/types.js";
import type { AvailabilityRules, NetworkType } from "../network-type.js";
import type { Shared } from "../plan/context.js";
import { appliedPlan } from "../plan/model/plan.js";
import type { RoleTraits } from "../plan/model/role-traits.js";
import type { Limits } from "../plan/model/service.js";
import { placedOn } from "../plan/placed-on.js";
import { runRules } from "../rules/rule.js";
import { dataSaved, packageChanges } from "./changes/data.js";
import { chainOf } from "./plan/addresses.js";
import { contractFilesOf } from "./plan/contract-files.js";
import { wefePlanRules } from "./plan/findings.js";
import { deployedSides, wefeNeedsOf } from "./plan/needs.js";
import { packageRules } from "./plan/package/findings.js";
import { wefePlanner } from "./plan/plan.js";
import { registeredTwice } from "./plan/registration.js";
import { wefeStackRules } from "./rules/index.js";
import { memoryFits } from "./rules/memory-settings.js";
import { managerBehindPortal, passwordsChanged, passwordsStated } from "./rules/passwords.js";
import { sharedNetwork } from "./rules/placement.js";
import type { WefeStack } from "./rules/subject.js";

/** No service of a union or a member has a replica, so each side needs all of its own, except the websites. */
const wefeAvailability: AvailabilityRules = {
  channels({ networks: { wefe }, services }) {
    if (!wefe) return [];
    return [...(wefe.union.kind === "placed" ? [wefe.union] : []), ...wefe.members].map((side) => {
      const needed = services
        .filter(({ name, role }) => side.services.includes(name) && role !== "wefe-website")
        .map(({ name }) => name);
      const isUnion = side === wefe.union;
      return {
        name: side.name,
        title: isUnion ? "the union" : `member ${side.name}`,
        quorums: isUnion ? [sealerQuorum] : [],
        nodes: needed.map((name) => ({ name, principals: [name], sidecars: [] })),
        external: [],
        requirements: [{ title: "its service dependencies", policy: { outOf: needed.length, of: needed } }],
      };
    });
  },
};

/**
 * The roles of a federation. Services connect to WeFe's own host names, which resolve to servers. The planner creates a
 * volume for each data path in the compose files, and sets the callers of each port.
 */
const wefeRoles: Readonly<Record<string, RoleTraits>> = {
  // Only services on the same server connect to a data service (WeFe deployment manual, 3.3, 5, 7.13).
  "wefe-data": {
    title: "WeFe data",
    backup: "with owner",
    packaged: true,
    published: "on its server",
    reservedEnv: [
      {
        pattern:
          /^((MYSQL|MARIADB|MONGO_INITDB)_\w*(USER|USERNAME|PASSWORD|DATABASE|HOST|PORT)|CLICKHOUSE_(DB|USER|PASSWORD|CONFIG))\w*=/,
        reason: "the package's other services depend on this database's accounts, names and address",
      },
    ],
  },
  "wefe-service": {
    title: "WeFe services",
    backup: "with owner",
    packaged: true,
    dialsAs: [{ role: "fisco-node", port: "channel", host: "fisco.service" }],
    published: "anywhere",
  },
  "wefe-website": {
    title: "WeFe websites",
    backup: "with owner",
    packaged: true,
    published: "anywhere",
  },
};

/** The WeFe network type. It has its own rule for unknown servers, and its images come from the package's archives. */
export const wefeNetworkType: NetworkType = {
  key: "wefe",
  availability: wefeAvailability,
  rules: {
    groups: [
      { title: "WeFe federations", rules: [...wefeStackRules, memoryFits] },
      {
        title: "Vendor packages (image archives are checked only by pulumi preview and up)",
        rules: [...packageRules, ...wefePlanRules],
      },
    ],
    settings(settings) {
      return settings.wefe ? runRules(wefeStackRules, settings as WefeStack) : [];
    },
    plan: (plan) => runRules([memoryFits], plan),
    updates: [passwordsStated, passwordsChanged, managerBehindPortal, sharedNetwork, dataSaved],
  },
  servers: () => [],
  images: () => [],
  onKnownServers({ servers, wefe }) {
    // A federation cannot be planned without its union.
    const union = wefe?.union.server;
    if (!wefe || (union !== undefined && !Object.hasOwn(servers, union))) return {};
    return { wefe: { ...wefe, members: placedOn(servers, wefe.members) } };
  },
  planner(context) {
    const { wefe } = context.settings;
    // Without the package, the services are unknown, so only the settings are validated.
    const vendorPackage = context.packages.wefe;
    return wefe && vendorPackage && wefePlanner({ ...context, wefe, vendorPackage });
  },
  roles: wefeRoles,
  phases: ["wefe-data", "wefe-service", "wefe-follower", "wefe-website"],
  quorums: [],
  exitReasons: [registeredTwice],
  history: {
    identities: (settings, { networks: { wefe, fisco } }) => [
      ...(wefe ? deployedSides(wefe) : []).map(({ side, name, server }) => ({
        id: side === "union" ? "the union" : `member ${name}`,
        path: side === "union" ? "wefe.union" : `wefe.members.${name}`,
        fixed: { server },
        traits: [`${side} on ${server}`],
        within: [`server ${server}`],
        reason: "it would start with empty databases",
        alternative: "if its server is lost, see docs/guides/recovery.md",
      })),
      ...(wefe && fisco ? registrationIdentity(settings, fisco) : []),
    ],
    planningInputs(status) {
      const deployed = appliedPlan(status)?.networks.wefe;
      const open = deployed && deployedSides(deployed).filter(({ logins }) => logins === undefined);
      return open ? { openWefeSides: open.map(({ name }) => name) } : {};
    },
    checkUpdate: (plan, status) => ({
      plan,
      findings: plan.networks.wefe ? packageChanges(appliedPlan(status), plan) : [],
    }),
    predict({ networks: { wefe } }, status) {
      const deployed = appliedPlan(status)?.networks.wefe?.package.sha256;
      const isNew = wefe && deployed && deployed !== wefe.package.sha256;
      return {
        unknown: isNew ? ["whether the new package has other passwords, which restarts their services"] : [],
      };
    },
  },
  requirements: {
    share: limitsOnUnionServer,
    needs: ({ networks: { wefe }, services }, server) => wefe && wefeNeedsOf(wefe, services, server),
    preflight({ services, networks: { wefe } }, server) {
      const runsWefe = services.some(
        (service) => service.server === server && Object.hasOwn(wefeRoles, service.role),
      );
      if (!runsWefe) return {};
      // Every member runs the wefe-flow service, and the union does not.
      const flow = wefe?.members.some((member) => member.server === server);
      return { vendorPackage: "wefe", ...(flow ? { wefeFlow: true } : {}) };
    },
  },
  vendorPackage: {
    hasOwnArchives({ wefe }) {
      const archives = wefe?.package.images;
      return archives !== undefined && archives.amd64.length + archives.arm64.length > 0;
    },
    archives: ({ wefe }) => wefe?.archives ?? [],
    contracts: ({ settings, packages }) => contractFilesOf(settings.wefe, packages.wefe).contracts,
    uploads({ networks: { wefe } }, { server, binds = [] }) {
      const placement = wefe?.placements.find((one) => one.server === server);
      if (!wefe || !placement || binds.length === 0) return undefined;
      return {
        files: placement.texts
          .map((one) => ({ ...one, path: `${placement.root}/${one.path}` }))
          .filter(({ path }) => binds.some(({ from }) => `${path}/`.startsWith(`${from}/`))),
        changedValues: wefe.changes.filter((one) => one.server === server),
      };
    },
  },
};

/** Returns the identity of the union service, which finds its record in MongoDB by the ID of its chain node. */
function registrationIdentity(
  { wefe, fisco }: Pick<StackSettings, "wefe" | "fisco">,
  chain: FiscoPlan,
): PlannedIdentity[] {
  if (wefe?.union.server === undefined || wefe.union.existing.fisco !== undefined) return [];
  const { server, existing } = wefe.union;
  const node = chainOf(chain, server, fisco?.console?.agency)?.node.name;
  if (node === undefined) return [];
  return [
    {
      id: "the union service",
      path: "fisco",
      derived: true,
      // If its server is lost, so is its own MongoDB, and it registers again.
      fixed: { "chain node": node, ...(existing.mongodb === undefined ? { server } : {}) },
      movable: true,
      traits: [],
      within: ["the union", `node ${node}`],
      reason: "it is registered under that node's ID, and exits if it connects to another node",
      alternative: `the union uses the first sealer or observer, by name, of the console's agency, and prefers those on ${server}. Keep that node's role and server and the console's agency, and give new nodes names that sort after it`,
    },
  ];
}

/**
 * Returns a chain node's limits. WeFe's sizing for a union includes the chain, so nodes on the union's server share
 * the remaining memory. Limits on other servers are unchanged.
 */
export function limitsOnUnionServer(
  limits: Limits,
  { tier, wefe }: Pick<StackSettings, "tier" | "wefe">,
  { server, beside, role }: Shared,
): Limits {
  if (role !== "fisco-node") return limits;
  if (!wefe || wefe.union.server !== server) return limits;
  const unionTier = wefe.union.tier ?? commonTier(tier);
  return {
    ...limits,
    memoryMiB: Math.min(limits.memoryMiB, chainNodeMiB(unionTier, beside)),
    // Among WeFe's services, a weight of 1024 is the whole server.
    cpuWeight: Math.round((1024 * limits.cpus) / wefeHardware(unionTier, "union").cpus),
  };
}
