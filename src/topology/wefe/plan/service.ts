import type { Finding } from "../../../config/findings.js";
import { wefeLimits } from "../../../config/wefe/tiers.js";
import { containerOf, openFilesFor } from "../../plan/context.js";
import type {
  Healthcheck,
  Limits,
  PlannedService,
  PlannedVolume,
  VolumeMount,
} from "../../plan/model/service.js";
import { volumeName } from "../../plan/names.js";
import { groupedBy } from "../../plan/services-on.js";
import { dataFindings } from "../changes/data.js";
import { privilegeFindings } from "../rules/privileges.js";
import { type FederationAddresses, resolveHost } from "./addresses.js";
import { serviceFinding } from "./findings.js";
import { readyChecks } from "./order.js";
import type { VendorService } from "./package/types.js";
import { aliasOf, bindingFindings, portsOf } from "./ports.js";
import { oldArmImages, type WefeStage, wefeHostNames } from "./services.js";
import { type SideService, sideServicesOn } from "./sides.js";
import type { WefeChange, WefeContext } from "./types.js";

/** A planned service, with the changes to the vendor's settings and the findings about them. */
export interface ServicePlan {
  /** The package's service from which it was planned. */
  readonly origin: SideService;
  readonly service: PlannedService;
  readonly changes: readonly WefeChange[];
  readonly findings: readonly Finding[];
}

const roles: Readonly<Record<WefeStage, { readonly role: string; readonly phase: string }>> = {
  data: { role: "wefe-data", phase: "wefe-data" },
  services: { role: "wefe-service", phase: "wefe-service" },
  followers: { role: "wefe-service", phase: "wefe-follower" },
  websites: { role: "wefe-website", phase: "wefe-website" },
};

/** The minimum time for a data service to flush to disk when it stops. Docker's default of 10 s may be too short. */
const dataStopSeconds = 60;

/** Returns the name of a federation's Docker network, which is the same on all its servers. */
export function bridgeName(stack: string): string {
  return `${stack}-wefe`;
}

/** Plans one service of the package on one server. {@link withFiles} adds its files. */
export function planService(
  context: WefeContext,
  one: SideService,
  all: readonly SideService[],
  where: FederationAddresses,
): ServicePlan {
  const { side, catalogue, vendor, name } = one;
  const image = imageOf(context, one);
  const hosts = hostsOf(one, all, where);
  const published = portsOf(one, where);
  const ports = published.ports.map(({ planned }) => planned);
  const rebound = published.ports.filter(({ from, to }) => from !== to);
  const { role, phase } = roles[catalogue.stage];
  const stopSeconds =
    catalogue.stage === "data" ? Math.max(vendor.stopSeconds, dataStopSeconds) : vendor.stopSeconds;
  const limits = limitsOf(one);
  const healthcheck =
    limits.reservedMiB === undefined ? healthcheckOf(vendor) : killedFirst(healthcheckOf(vendor));
  const network = networkOf(context, one, where);
  return {
    origin: one,
    service: {
      name,
      container: containerOf(context, name),
      owner: side.name,
      role,
      phase,
      server: side.server,
      image: image.name,
      command: vendor.command,
      env: vendor.env,
      hosts: hosts.hosts,
      volumes: volumesOf(context, one),
      files: [],
      ports,
      limits,
      stopSeconds,
      ...(network.bridge ? { bridge: network.bridge } : {}),
      ...(healthcheck ? { healthcheck } : {}),
      ...(Object.keys(vendor.options).length === 0 ? {} : { options: vendor.options }),
      ready: [
        ...readyChecks(one, ports, context.placement.addressOf(side.server)),
        ...(one.part === "main" ? catalogue.checks : []),
      ],
    },
    changes: [
      ...image.changes,
      ...hosts.changes,
      ...rebound.map((port) => change(one, `ports.${port.planned.port}`, port)),
    ],
    findings: [
      ...hosts.findings,
      ...published.findings,
      ...bindingFindings(one, { all, files: context.vendorPackage.files }, where),
      ...network.findings,
      ...platformOf(context, one),
      ...privilegeFindings(vendor, context.wefe.package),
      ...dataFindings(context.vendorPackage.files, one),
    ],
  };
}

function change(
  { side, name, vendor }: SideService,
  key: string,
  { from, to }: { readonly from: string; readonly to: string },
): WefeChange {
  return {
    server: side.server,
    service: name,
    file: vendor.place.file,
    key: `services.${vendor.name}.${key}`,
    from,
    to,
  };
}

/** Returns the vendor's image, or its replacement for ARM before v8.2 (WeFe deployment manual, 7.9, 7.10). */
function imageOf({ settings }: WefeContext, one: SideService) {
  const { vendor, catalogue, side, part } = one;
  const isOldArm = settings.servers?.[side.server]?.arch === "arm64-v8.0";
  const replacement = isOldArm && part === "main" ? oldArmImages[catalogue.name] : undefined;
  if (replacement === undefined) return { name: vendor.image, changes: [] };
  return { name: replacement, changes: [change(one, "image", { from: vendor.image, to: replacement })] };
}

function hostsOf(one: SideService, all: readonly SideService[], where: FederationAddresses) {
  const { vendor, side } = one;
  const hosts: Record<string, string> = {};
  const changes: WefeChange[] = [];
  const findings: Finding[] = [];
  const aliases = sideServicesOn(all, side.server).flatMap((other) => aliasOf(other, where) ?? []);
  for (const [name, written] of Object.entries(vendor.hosts)) {
    // A host entry would hide the alias.
    if (aliases.includes(name)) continue;
    const key = `extra_hosts.${name}`;
    const target = wefeHostNames.get(name) ?? (written === "host-gateway" ? "own" : undefined);
    const address = target && resolveHost(target, side, where);
    if (address !== undefined) {
      hosts[name] = address;
      if (address !== written) changes.push(change(one, key, { from: written, to: address }));
    } else if (target === undefined)
      findings.push(
        serviceFinding("wefe-host-name", vendor, key, {
          message: `the host name ${name} is unknown`,
          found: `${name}:${written}`,
          allowed: [...wefeHostNames.keys()].join(", "),
          remedy:
            "look up the name in this release's documentation; the name must be added to consortium's WeFe catalogue",
        }),
      );
  }
  return { hosts, changes, findings };
}

/** Plans a volume for each data source of a service. A compose file may mount one source at several paths. */
function volumesOf(context: WefeContext, { vendor, name }: SideService): PlannedVolume[] {
  const data = vendor.mounts.filter((mount) => mount.kind === "data");
  return [...groupedBy(data, ({ volume }) => volume)].flatMap(([volume, mounts]) =>
    mountedAt(
      { name: volumeName(context.stack, name, volume), frozen: {} },
      mounts.map(({ path, access }) => (access === "read" ? { path, access } : { path })),
    ),
  );
}

/** Returns a volume with these mounts, or an empty list if there are none. */
export function mountedAt(
  { name, frozen }: Pick<PlannedVolume, "name" | "frozen">,
  [first, ...alsoAt]: readonly VolumeMount[],
): PlannedVolume[] {
  return first === undefined ? [] : [{ name, ...first, frozen, ...(alsoAt.length === 0 ? {} : { alsoAt }) }];
}

/** Returns the service's share of the union's or member's resources, or the vendor's limit if that is lower. */
function limitsOf({ vendor, side, catalogue }: SideService): Limits {
  const share = wefeLimits(side.tier, side.side, catalogue.name);
  const { memoryMiB = share.memoryMiB, cpus, openFiles: written } = vendor.limits;
  return {
    memoryMiB: Math.min(memoryMiB, share.memoryMiB),
    ...(share.reservedMiB !== undefined &&
      memoryMiB > share.reservedMiB && { reservedMiB: share.reservedMiB }),
    // The CPU share is applied as a weight, not as a limit. If the vendor's file sets a CPU limit, that limit is kept.
    ...(cpus === undefined ? { cpus: share.cpus, cpuWeight: share.cpuWeight } : { cpus, cpuLimit: cpus }),
    openFiles: written ?? openFilesFor(side.tier),
  };
}

function healthcheckOf({ healthcheck }: VendorService): Healthcheck | undefined {
  if (healthcheck !== "disabled") return healthcheck;
  return { test: ["NONE"], intervalSeconds: 0, timeoutSeconds: 0, retries: 0, startSeconds: 0 };
}

const raiseOomScores = "for file in /proc/[0-9]*/oom_score_adj; do echo 1000 >$file; done 2>/dev/null";

/**
 * Makes the kernel end this container's processes first, so that a job which exhausts the server's memory costs no database.
 * The Docker provider has no `oomScoreAdj`, and the image's entrypoint is unknown here. Docker runs the health check in
 * the container after every start, and new processes inherit the score.
 */
function killedFirst(vendor: Healthcheck | undefined): Healthcheck {
  const [form, ...words] = vendor?.test ?? [];
  const prefix = ["CMD", "sh", "-c", `${raiseOomScores}; exec "$@"`, "sh"];
  if (vendor && form === "CMD") return { ...vendor, test: [...prefix, ...words] };
  if (vendor && form === "CMD-SHELL") return { ...vendor, test: [...prefix, "sh", "-c", ...words] };
  return { test: [...prefix, "true"], intervalSeconds: 15, timeoutSeconds: 30, retries: 3, startSeconds: 0 };
}

function networkOf(context: WefeContext, one: SideService, where: FederationAddresses) {
  const { vendor } = one;
  const { attachment } = vendor;
  if (attachment.kind === "bridge") {
    const aliases = new Set([vendor.name, vendor.containerName ?? vendor.name, ...attachment.aliases]);
    aliases.add(aliasOf(one, where) ?? vendor.name);
    return { bridge: { network: bridgeName(context.stack), aliases: [...aliases] }, findings: [] };
  }
  if (attachment.kind === "host") return { findings: [] };
  return {
    findings: [
      serviceFinding("wefe-network", vendor, "network_mode", {
        message: `${vendor.name} has no network`,
        found: "none",
        allowed: "the package's network",
        remedy: "remove network_mode",
      }),
    ],
  };
}

function platformOf({ settings }: WefeContext, { vendor, side }: SideService): Finding[] {
  const arch = settings.servers?.[side.server]?.arch ?? "amd64";
  if (vendor.platform === undefined || arch.startsWith(vendor.platform)) return [];
  return [
    serviceFinding("wefe-platform", vendor, "platform", {
      message: `${vendor.name} requires ${vendor.platform}, but server ${side.server} is ${arch}`,
      found: vendor.platform,
      allowed: arch,
      remedy:
        "remove `platform` if there is an image for the server's architecture, or choose another server",
    }),
  ];
}
