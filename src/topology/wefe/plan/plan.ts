import { parseCpuType } from "../../../config/cpu-type.js";
import type { Finding } from "../../../config/findings.js";
import { wefeHardware } from "../../../config/wefe/tiers.js";
import { gatewayOf } from "../../../protocols/formats/ipv4.js";
import type { NetworkPart, NetworkPlanner } from "../../network-type.js";
import type { Networks, PlannedPartner } from "../../plan/model/plan.js";
import type { PlannedBridge } from "../../plan/model/server.js";
import { byName, sortedEntries } from "../../plan/names.js";
import { mergedSecrets } from "../../plan/package-secrets.js";
import { mountedMemorySettings } from "../rules/memory-settings.js";
import { nestedBindFindings } from "../rules/privileges.js";
import { type FederationAddresses, resolveFederationAddresses } from "./addresses.js";
import { contractFilesOf } from "./contract-files.js";
import { contractsAction } from "./contracts.js";
import { serviceFinding, settingFinding } from "./findings.js";
import { manualSteps, passwordSteps } from "./manual-steps.js";
import { cycleFindings, orderOf } from "./order.js";
import { packageFinding } from "./package/findings.js";
import { type NeededVendorImage, vendorImageFindings } from "./package/images.js";
import type { VendorService } from "./package/types.js";
import { rootOrganizationsOf } from "./root-organization.js";
import { hideInChange, hideInPlacement, hideInService, knownCredentials } from "./secrets.js";
import { bridgeName, planService, type ServicePlan } from "./service.js";
import { placementOf, withFiles } from "./service-files.js";
import {
  type DeployedSide,
  deployedSidesOf,
  type SideService,
  servicesOfSide,
  servicesToDeploy,
  sideServices,
  sideServicesOn,
  unionName,
} from "./sides.js";
import type { WefeChange, WefeContext, WefePlan, WefeSidePlan } from "./types.js";

/**
 * Plans a WeFe federation. The union and each member run all their services on a single server.
 */
export function wefePlanner(context: WefeContext): NetworkPlanner {
  return { claimPorts: () => claimPorts(context), plan: (before) => wefePart(context, before) };
}

/** The port of a gateway for other members. */
const gatewayPort = 50_052;

/** Reserves the package's fixed ports, so that they are not assigned to other services. */
function claimPorts(context: WefeContext): void {
  for (const { side, vendor } of servicesOf(context))
    for (const { published } of vendor.ports) context.ports.claim(side.server, published);
}

function servicesOf(context: WefeContext): SideService[] {
  return deployedSidesOf(context).flatMap((side) => sideServices(side, context.vendorPackage.services));
}

function wefePart(context: WefeContext, { fisco }: Networks): NetworkPart {
  const { wefe, vendorPackage } = context;
  const sides = deployedSidesOf(context);
  const found = servicesOf(context);
  const union = sides.find(({ side }) => side === "union");
  const servers = [...new Set(sides.map(({ server }) => server))].sort(byName);
  const subnet = planBridges(context, servers);
  // Without a subnet, the plan has an error and is never applied.
  const gateway = gatewayOf(subnet.bridges[0]?.subnet ?? "192.0.2.0/24");
  const where = resolveFederationAddresses(context, { union, gateway }, found, fisco);
  const withoutFiles = found.map((one) => planService(context, one, found, where));
  const planned = withFiles(vendorPackage.files, withoutFiles, where);
  const known = knownCredentials(vendorPackage);
  const services = planned.map(({ service }) => hideInService(service, known));
  const roots = rootOrganizationsOf(sides, found);
  const after = orderOf(found);
  const onChain = new Set(where.chain ? found.filter(looksUpContracts).map(({ name }) => name) : []);
  const byServer = Map.groupBy(planned, ({ service }) => service.server);
  const placements = servers.flatMap((server) => {
    const own = byServer.get(server) ?? [];
    const placement = placementOf(vendorPackage.files, server, own);
    return placement ? [hideInPlacement(placement)] : [];
  });
  const url = where.unionUrl;
  const namedMembers = roots.named.map(({ member }) => member);
  const unsaved = planned
    .flatMap(({ findings }) => findings)
    .flatMap(({ rule, found }) => (rule === "wefe-directory-writable" && found) || []);
  const federation: WefePlan = {
    package: { path: wefe.package.path, sha256: vendorPackage.files.digest },
    union: union ? { ...sidePlan(union, found, where), kind: "placed", url } : { kind: "there", url },
    members: sides.filter(({ side }) => side === "member").map((side) => sidePlan(side, found, where)),
    placements: placements.map(({ shown }) => shown),
    changes: [...subnet.changes, ...planned.flatMap(({ changes }) => changes)].map(hideInChange),
    rootOrganizations: roots.named,
    byHand: [...passwordSteps(context, planned, where), ...manualSteps(sides, where, namedMembers)],
    ...(unsaved.length === 0 ? {} : { unsaved: [...new Set(unsaved)] }),
    memorySettings: planned.flatMap(({ service, sources }) =>
      mountedMemorySettings(vendorPackage.files, service.name, sources),
    ),
  };
  return {
    services: services.map(({ shown }) => ({
      ...shown,
      after: [...(onChain.has(shown.name) ? [contractsAction] : []), ...(after[shown.name] ?? [])],
    })),
    quorums: [],
    bridges: subnet.bridges,
    secrets: mergedSecrets([...services, ...placements].map(({ secrets }) => secrets)),
    own: { wefe: federation },
    dials: dialsOf(sides, where),
    partners: sortedEntries(wefe.partners ?? {}).map(([name, { address }]) => ({
      name,
      sources: [address],
      dials: partnerPorts(planned),
      endpoints: Object.keys(wefe.members).length > 0 ? [{ address, port: gatewayPort }] : [],
    })),
    findings: [
      ...sides.flatMap((side) => missingServices(side, vendorPackage.services)),
      ...subnet.findings,
      ...planned.flatMap(({ findings }) => findings),
      ...sharedData(found),
      ...servers.flatMap((server) =>
        nestedBindFindings(
          sideServicesOn(found, server).map(({ vendor }) => vendor),
          wefe.package,
        ),
      ),
      ...cycleFindings(found, after),
      ...roots.findings,
      ...(where.chain ? contractFilesOf(wefe, vendorPackage).findings : []),
      ...imageFindings(context, planned),
    ],
  };
}

/** Returns the ports that another owner's member connects to: the same as this stack's members. */
function partnerPorts(planned: readonly ServicePlan[]): PlannedPartner["dials"] {
  const ports = planned.flatMap(({ service: { role, ports } }) =>
    ports.flatMap(({ name, callers = [] }) =>
      callers.some((one) => one !== "clients") ? { role, port: name } : [],
    ),
  );
  return [...new Map(ports.map((one) => [one.port, one])).values()];
}

/** Checks whether a service needs chain consensus and the deployed contracts to start. */
function looksUpContracts({ catalogue, part }: SideService): boolean {
  return part === "main" && catalogue.needs.includes("chain");
}

function sidePlan(
  side: DeployedSide,
  found: readonly SideService[],
  where: FederationAddresses,
): WefeSidePlan {
  const logins = where.loginsOf(side);
  const own = servicesOfSide(found, side.name);
  return {
    side: side.side,
    name: side.name,
    server: side.server,
    tier: side.tier,
    row: wefeHardware(side.tier, side.side),
    services: own.map(({ name }) => name),
    optional: own.filter(({ catalogue }) => catalogue.part !== "always").map(({ name }) => name),
    ...(logins && { logins }),
  };
}

/** Plans a Docker network per server. The stack file's subnet overrides the package's (WeFe manual, 7.12). */
function planBridges({ stack, wefe, vendorPackage }: WefeContext, servers: readonly string[]) {
  const [own] = vendorPackage.networks.filter(
    ({ owner, subnet }) => owner === "package" && subnet !== undefined,
  );
  const subnet = wefe.subnet ?? own?.subnet;
  if (subnet === undefined)
    return {
      bridges: [],
      changes: [],
      findings: [
        settingFinding("wefe-network", "wefe.subnet", {
          message: "the Docker network has no subnet",
          found: "no network with a subnet in the package's compose files",
          allowed: "an IPv4 network in CIDR notation",
          remedy: "set wefe.subnet, e.g. 172.30.0.0/16",
        }),
      ],
    };
  const name = bridgeName(stack);
  const bridges = servers.map((server): PlannedBridge => ({ server, name, subnet }));
  if (own?.subnet === undefined || own.subnet === subnet) return { bridges, changes: [], findings: [] };
  const change = { file: own.place.file, key: `networks.${own.name}.subnet`, from: own.subnet, to: subnet };
  const changes = servers.map((server): WefeChange => ({ server, service: name, ...change }));
  return { bridges, changes, findings: [] };
}

/**
 * Returns the connections between servers. Members connect to the union, the union's manager website and each other's
 * gateways. WeFe's documentation lists no other connections.
 */
function dialsOf(
  sides: readonly DeployedSide[],
  { union }: FederationAddresses,
): (readonly [string, string])[] {
  const members = sides.filter(({ side }) => side === "member");
  return members.flatMap(({ server }) => [
    ...(union ? [[server, union.server] as const] : []),
    ...members.filter((other) => other.server !== server).map((other) => [server, other.server] as const),
  ]);
}

function missingServices(side: DeployedSide, vendors: readonly VendorService[]): Finding[] {
  const path = side.name === unionName ? "wefe.union" : `wefe.members.${side.name}`;
  return servicesToDeploy(side)
    .filter(({ name }) => !vendors.some(({ folder }) => folder === name))
    .map(({ name, part }) =>
      settingFinding("wefe-service-missing", path, {
        message: `the package defines no service ${name}`,
        found: `no readable compose file in the directory ${name}`,
        allowed: `${name}/docker-compose.yml`,
        remedy:
          part === "always"
            ? "get the complete package, or check whether this release renamed the service"
            : `extract the vendor's ${part} package into the WeFe package directory, or remove ${part} from \`optional\``,
      }),
    );
}

/** Reports data paths that two services mount, because each service gets a separate volume. */
function sharedData(services: readonly SideService[]): Finding[] {
  const owners = new Map<string, SideService>();
  return services.flatMap((service) =>
    service.vendor.mounts.flatMap((mount) => {
      if (mount.kind !== "data" || mount.source === "") return [];
      const key = `${service.side.server} ${mount.volume}`;
      const owner = owners.get(key) ?? service;
      owners.set(key, owner);
      if (owner === service) return [];
      return serviceFinding("wefe-data-shared", service.vendor, "volumes", {
        message: `${owner.vendor.name} and ${service.vendor.name} store data at the same path`,
        found: mount.source,
        allowed: "a separate path for each service",
        remedy:
          "accept this warning if the services do not share files at this path (e.g. logs); otherwise file a feature request for shared volumes",
      });
    }),
  );
}

/** Reports images that are in no archive for their servers' architectures. */
function imageFindings(
  { settings, wefe, vendorPackage: { archives = [] } }: WefeContext,
  planned: readonly ServicePlan[],
): readonly Finding[] {
  const needed = new Map<string, NeededVendorImage>();
  for (const { origin, service } of planned) {
    // An image with a reference is pulled from a registry.
    if (settings.images.references[service.image] !== undefined) continue;
    const { arch } = parseCpuType(settings.servers?.[service.server]?.arch ?? "amd64");
    const { name, place } = origin.vendor;
    const need = needed.get(service.image) ?? {
      reference: service.image,
      service: name,
      place,
      architectures: [],
    };
    needed.set(service.image, {
      ...need,
      architectures: [...new Set([...need.architectures, arch])].sort(byName),
    });
  }
  if (archives.length > 0) return vendorImageFindings([...needed.values()], archives);
  // The archives were not read, but each architecture needs at least one.
  return [...new Set([...needed.values()].flatMap(({ architectures }) => architectures))]
    .filter((arch) => wefe.package.images[arch].length === 0)
    .map((arch) =>
      packageFinding(
        "package-image-missing",
        {
          message: `no image archive is listed for the ${arch} servers`,
          allowed: "the vendor's archives, which contain the images of all services",
          remedy: 'add it, with a value such as [{"path":"vendor/allImages.tar"}]',
        },
        `wefe.package.images.${arch}`,
      ),
    );
}
