/** Decides on which address each port of the package is published, and so who can reach it. */

import type { Finding } from "../../../config/findings.js";
import { endpoint } from "../../../runtime/endpoint.js";
import type { PlannedPort } from "../../plan/model/service.js";
import type { FederationAddresses } from "./addresses.js";
import { serviceFinding } from "./findings.js";
import { entriesBelow } from "./package/entries.js";
import type { PackageFiles, VendorPort } from "./package/types.js";
import { wefeHostNames } from "./services.js";
import { type SideService, servicesOfSide } from "./sides.js";

const everywhere = "0.0.0.0";

const isLoopback = ({ address = "" }: VendorPort) => address.startsWith("127.") || address === "::1";

/** Plans the ports that a service publishes. On the host network, Docker publishes none. */
export function portsOf(one: SideService, where: FederationAddresses) {
  const { vendor, catalogue } = one;
  const published = vendor.attachment.kind === "bridge" ? vendor.ports : [];
  const ports = published.map((port) => {
    const callers = remoteCallers(one, port, where);
    const isKept = where.loginsOf(one.side) === undefined;
    const binding = isKept ? formerBinding(one, port, where) : bindingOf(port, callers, where);
    const planned: PlannedPort = {
      name: catalogue.portNames[port.published] ?? port.name ?? `tcp-${port.published}`,
      port: port.published,
      ...binding,
      ...(port.target === port.published ? {} : { target: port.target }),
      ...(callers && binding.exposure === "public" ? { callers } : {}),
    };
    const from = endpoint(port.address ?? everywhere, port.published);
    return { planned, from, to: endpoint(binding.address, port.published) };
  });
  // A database's address is replaced by the Docker network's gateway, which fewer hosts can reach.
  const specific = published.filter(
    (port) => catalogue.stage !== "data" && port.address !== undefined && !isLoopback(port),
  );
  return {
    ports,
    findings: specific.map(({ address = "", published: port, target }) =>
      serviceFinding("wefe-port-address", vendor, "ports", {
        message: `${vendor.name} is published on a machine-specific address`,
        found: endpoint(address, port),
        allowed: "all addresses, or a loopback address",
        remedy: `remove the address from the compose file: ${port}:${target}`,
      }),
    ),
  };
}

/** Returns the callers on other hosts. Undefined if the port must be closed to them. */
function remoteCallers(
  { catalogue, part, side }: SideService,
  { published, target }: VendorPort,
  where: FederationAddresses,
): readonly string[] | undefined {
  if (part !== "main" || (where.loginsOf(side) === "closed" && !catalogue.opensAtOnce)) return undefined;
  return catalogue.remotePorts[published] ?? catalogue.remotePorts[target];
}

type Binding = Pick<PlannedPort, "exposure" | "address">;

/** Returns a binding that is never wider than the package's. */
function bindingOf(
  port: VendorPort,
  callers: readonly string[] | undefined,
  { gateway }: FederationAddresses,
): Binding {
  if (isLoopback(port))
    return { exposure: "loopback", address: port.address?.startsWith("127.") ? port.address : "127.0.0.1" };
  return callers && port.address === undefined
    ? { exposure: "public", address: everywhere }
    : { exposure: "bridge", address: gateway };
}

/** Returns the binding of a side that was deployed with all ports open. Backups and recoveries must not change it. */
function formerBinding(
  { catalogue, side }: SideService,
  port: VendorPort,
  where: FederationAddresses,
): Binding {
  if (catalogue.stage === "data") return { exposure: "private", address: where.addressOf(side.server) };
  return bindingOf(port, [], where);
}

/**
 * Returns the host name of a database that the package binds to loopback. Containers cannot reach that binding, so the
 * name is an alias of the database's container.
 */
export function aliasOf(
  { catalogue, part, vendor, side }: SideService,
  where: FederationAddresses,
): string | undefined {
  if (part !== "main" || where.loginsOf(side) === undefined || !vendor.ports.some(isLoopback))
    return undefined;
  return [...wefeHostNames].find(([, target]) => target === catalogue.name)?.[0];
}

/** Reports the ports that the package's binding would leave open to all hosts, or closed to the side's own services. */
export function bindingFindings(
  one: SideService,
  { all, files }: { readonly all: readonly SideService[]; readonly files: PackageFiles },
  where: FederationAddresses,
): Finding[] {
  const { vendor, catalogue, side, part } = one;
  if (where.loginsOf(side) === undefined || part !== "main") return [];
  if (vendor.attachment.kind === "host")
    return [
      serviceFinding("wefe-network", vendor, "network_mode", {
        message: `every host could reach all ports of ${vendor.name}`,
        found: "host",
        allowed: "the package's network",
        remedy: "replace network_mode by `ports`, and pin the edited package",
      }),
    ];
  if (catalogue.stage !== "data") return [];
  const alias = aliasOf(one, where);
  const texts = servicesOfSide(all, side.name)
    .flatMap((other) => other.vendor.mounts.filter(({ kind }) => kind === "package"))
    .flatMap(({ source }) => entriesBelow(files, source))
    .flatMap(({ path }) => (/\.(properties|conf|ya?ml)$/.test(path) ? (files.text(path) ?? []) : []));
  return vendor.ports.flatMap((port) => {
    const { published, target } = port;
    const mentions = (prefix: string) =>
      texts.some((text) => new RegExp(`${prefix}${published}\\b`).test(text));
    const missesServer = isLoopback(port) && mentions("host\\.service:");
    const missesContainer = alias !== undefined && published !== target && mentions("\\b");
    if (!missesServer && !missesContainer) return [];
    return serviceFinding("wefe-port-address", vendor, "ports", {
      message: `the other services connect to port ${published} of the server, but cannot reach its loopback address`,
      found: vendor.ports.map((each) => endpoint(each.address ?? everywhere, each.published)).join(", "),
      allowed: "no address",
      remedy: `remove the addresses from the ports of ${vendor.name}, and pin the edited package. The stack then publishes them only in the Docker network`,
    });
  });
}
