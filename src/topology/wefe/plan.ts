import { parseCpuType } from "../../config/cpu-type.js";
import type { Finding } from "../../config/findings.js";
import { wefeHardware } from "../../config/wefe/tiers.js";
import type { Networks } from "../model/plan.js";
import type { PlannedBridge, PlannedServer } from "../model/server.js";
import { byName } from "../names.js";
import type { NetworkPart, NetworkPlanner } from "../network-type.js";
import { mergedSecrets } from "../package-secrets.js";
import { type FederationAddresses, resolveFederationAddresses, unionPort } from "./addresses.js";
import type { WefeContext } from "./context.js";
import { contractFilesOf } from "./contract-files.js";
import { contractsStep } from "./contracts.js";
import { settingFinding, wefeFinding } from "./findings.js";
import { manualSteps } from "./manual-steps.js";
import { cycleFindings, orderOf } from "./order.js";
import { findVendorImages, type NeededVendorImage } from "./package/images.js";
import { nestedBindFindings } from "./privileges.js";
import { rootOrganizationsOf } from "./root-organization.js";
import { hideInChange, hideInPlacement, hideInService, knownCredentials } from "./secrets.js";
import { bridgeName, planService, sideServices } from "./service.js";
import { placementOf, type ServiceWithFiles, withFiles } from "./service-files.js";
import type { SideService } from "./side-service.js";
import { type DeployedSide, deployedSidesOf, servicesToDeploy, unionName } from "./sides.js";
import type { WefeChange, WefePlan, WefeSidePlan } from "./types.js";

/**
 * Plans a WeFe federation. The union and each member run all their services on a single server.
 */
export function wefePlanner(context: WefeContext): NetworkPlanner {
  return { claimPorts: () => claimPorts(context), plan: (before) => wefePart(context, before) };
}

/** Reserves the package's fixed ports, so that they are not assigned to other services. */
function claimPorts(context: WefeContext): void {
  for (const { side, vendor } of servicesOf(context))
    for (const { published } of vendor.ports) context.ports.claim(side.server, published);
}

function servicesOf(context: WefeContext): SideService[] {
  return deployedSidesOf(context).flatMap((side) =>
    sideServices(side, servicesToDeploy(side), context.vendorPackage.services),
  );
}

interface Planned extends ServiceWithFiles {
  readonly one: SideService;
}

function wefePart(context: WefeContext, { fisco }: Networks): NetworkPart {
  const { wefe, vendorPackage, placement, settings } = context;
  const sides = deployedSidesOf(context);
  const found = servicesOf(context);
  const union = sides.find(({ side }) => side === "union");
  const where = resolveFederationAddresses(
    wefe,
    union,
    fisco,
    settings.fisco?.console?.agency,
    placement.addressOf,
    publishedPort(found),
  );
  const planned: readonly Planned[] = withFiles(
    vendorPackage.files,
    found.map((one) => ({ ...planService(context, one, where), one })),
    where,
  );
  const servers = [...new Set(sides.map(({ server }) => server))].sort(byName);
  const subnet = planBridges(context, servers);
  const images = imageFindings(context, planned);
  const known = knownCredentials(vendorPackage);
  const services = planned.map(({ service }) => hideInService(service, known));
  const roots = rootOrganizationsOf(sides, found);
  const after = orderOf(found);
  const onChain = new Set(where.chain ? found.filter(looksUpContracts).map(({ name }) => name) : []);
  const placements = servers.flatMap((server) => {
    const own = planned.filter(({ service }) => service.server === server);
    const placement = placementOf(vendorPackage.files, server, own);
    return placement ? [hideInPlacement(placement)] : [];
  });
  return {
    services: services.map(({ shown }) => ({
      ...shown,
      after: [...(onChain.has(shown.name) ? [contractsStep] : []), ...(after[shown.name] ?? [])],
    })),
    quorums: [],
    bridges: subnet.bridges,
    secrets: mergedSecrets([...services, ...placements].map(({ secrets }) => secrets)),
    own: {
      wefe: federation(context, {
        sides,
        where,
        planned,
        placements: placements.map(({ shown }) => shown),
        bridgeChanges: subnet.changes,
        rootOrganizations: roots.named,
      }),
    },
    dials: dialsOf(sides, where),
    findings: [
      ...missingServices(
        sides,
        vendorPackage.services.map(({ folder }) => folder),
      ),
      ...subnet.findings,
      ...planned.flatMap(({ findings }) => findings),
      ...sharedData(planned),
      ...servers.flatMap((server) =>
        nestedBindFindings(
          found.filter(({ side }) => side.server === server).map(({ vendor }) => vendor),
          wefe.package,
        ),
      ),
      ...cycleFindings(found, after),
      ...roots.findings,
      ...(where.chain ? contractFilesOf(wefe, vendorPackage).findings : []),
      ...images,
    ],
  };
}

/** Checks whether a service needs chain consensus and the deployed contracts to start. */
function looksUpContracts({ catalogue, part }: SideService): boolean {
  return part === "main" && catalogue.needs.some(({ service }) => service === "chain");
}

/** The input for a federation's own part of the plan. */
interface FederationParts extends Pick<WefePlan, "placements" | "rootOrganizations"> {
  readonly sides: readonly DeployedSide[];
  readonly where: FederationAddresses;
  readonly planned: readonly Planned[];
  readonly bridgeChanges: readonly WefeChange[];
}

function federation({ wefe, vendorPackage }: WefeContext, parts: FederationParts): WefePlan {
  const { sides, where, planned, placements, bridgeChanges, rootOrganizations } = parts;
  const found = planned.map(({ one }) => one);
  const plans = sides.map((side) => sidePlan(side, found));
  const union = plans.find(({ side }) => side === "union");
  return {
    package: { path: wefe.package.path, sha256: vendorPackage.files.digest },
    union: union ? { ...union, kind: "placed", url: where.unionUrl } : { kind: "there", url: where.unionUrl },
    members: plans.filter(({ side }) => side === "member"),
    placements,
    changes: [...bridgeChanges, ...planned.flatMap(({ changes }) => changes)].map(hideInChange),
    rootOrganizations,
    byHand: manualSteps(
      sides,
      where,
      rootOrganizations.map(({ member }) => member),
    ),
  };
}

function sidePlan(side: DeployedSide, found: readonly SideService[]): WefeSidePlan {
  const own = found.filter((one) => one.side.name === side.name);
  return {
    side: side.side,
    name: side.name,
    server: side.server,
    tier: side.tier,
    row: wefeHardware(side.tier, side.side),
    services: own.map(({ name }) => name),
    optional: own.filter(({ catalogue }) => catalogue.part !== "always").map(({ name }) => name),
  };
}

/** Returns the published port of the union service, by default 8086. */
function publishedPort(services: readonly SideService[]): number {
  const ports =
    services
      .find(({ catalogue, part }) => catalogue.name === "wefe-union-service" && part === "main")
      ?.vendor.ports.map(({ published }) => published) ?? [];
  return ports.includes(unionPort) ? unionPort : (ports[0] ?? unionPort);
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
  return {
    bridges: servers.map((server): PlannedBridge => ({ server, name, subnet })),
    findings: [],
    changes:
      own?.subnet === undefined || own.subnet === subnet
        ? []
        : servers.map(
            (server): WefeChange => ({
              server,
              service: name,
              file: own.place.file,
              key: `networks.${own.name}.subnet`,
              from: own.subnet ?? "",
              to: subnet,
            }),
          ),
  };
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

function missingServices(sides: readonly DeployedSide[], folders: readonly string[]): Finding[] {
  return sides.flatMap((side) =>
    servicesToDeploy(side)
      .filter(({ name }) => !folders.includes(name))
      .map(({ name, part }) =>
        settingFinding(
          "wefe-service-missing",
          side.name === unionName ? "wefe.union" : `wefe.members.${side.name}`,
          {
            message: `the package defines no service ${name}`,
            found: `no readable compose file in the directory ${name}`,
            allowed: `${name}/docker-compose.yml`,
            remedy:
              part === "always"
                ? "get the complete package, or check whether this release renamed the service"
                : `extract the vendor's ${part} package into the WeFe package directory, or remove ${part} from \`optional\``,
          },
        ),
      ),
  );
}

/** Reports data paths that two services mount, because each service gets a separate volume. */
function sharedData(planned: readonly Planned[]): Finding[] {
  const first = new Map<string, Planned>();
  return planned.flatMap((one) =>
    one.one.vendor.mounts.flatMap((mount) => {
      if (mount.kind !== "data" || mount.source === "") return [];
      const key = `${one.service.server} ${mount.volume}`;
      const other = first.get(key);
      if (other === undefined || other === one) {
        first.set(key, one);
        return [];
      }
      const { vendor } = one.one;
      return [
        wefeFinding("wefe-data-shared", vendor.place, `services.${vendor.name}.volumes`, {
          message: `${other.one.vendor.name} and ${vendor.name} store data at the same path`,
          found: mount.source,
          allowed: "a separate path for each service",
          remedy:
            "accept this warning if the services do not share files at this path (e.g. logs); otherwise file a feature request for shared volumes",
        }),
      ];
    }),
  );
}

/** Reports images that are in no archive for their servers' architectures. */
function imageFindings(
  { settings, vendorPackage }: WefeContext,
  planned: readonly Planned[],
): readonly Finding[] {
  if (vendorPackage.archives === undefined) return [];
  const needed = new Map<string, { need: NeededVendorImage; architectures: Set<PlannedServer["arch"]> }>();
  for (const { one, service } of planned) {
    const { arch } = parseCpuType(settings.servers?.[service.server]?.arch ?? "amd64");
    const known = needed.get(service.image);
    if (known) known.architectures.add(arch);
    else
      needed.set(service.image, {
        need: {
          reference: service.image,
          service: one.vendor.name,
          place: one.vendor.place,
          architectures: [],
        },
        architectures: new Set([arch]),
      });
  }
  const all = [...needed.values()].map(({ need, architectures }) => ({
    ...need,
    architectures: [...architectures].sort(byName),
  }));
  // An image with a reference is pulled from a registry.
  const fromArchives = all.filter(({ reference }) => settings.images.references[reference] === undefined);
  return findVendorImages(fromArchives, vendorPackage.archives).findings;
}
