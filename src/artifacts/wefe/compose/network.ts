import { gatewayOf } from "../../../protocols/formats/ipv4.js";
import type { VendorAttachment, VendorNetwork } from "../../../topology/wefe/plan/package/types.js";
import type { Cursor } from "./cursor.js";

/** Reads a service's network attachment from `network_mode` and `networks`. */
export function readAttachment(
  networkMode: Cursor | undefined,
  networks: Cursor | undefined,
): VendorAttachment | undefined {
  if (networkMode !== undefined) {
    if (networks !== undefined) networkMode.refuse("cannot be combined with `networks`", "keep one of them");
    const mode = networkMode.oneOf(["host", "none", "bridge"], "use the networks of the package");
    if (mode === undefined) return undefined;
    return mode === "bridge" ? { kind: "bridge", network: "bridge", aliases: [] } : { kind: mode };
  }
  if (networks === undefined) return { kind: "bridge", network: "default", aliases: [] };
  const named =
    networks.value.kind === "map"
      ? networks.entries()
      : networks.items().map((item) => [item.text() ?? "", undefined] as const);
  const [first, second] = named;
  if (first === undefined) return { kind: "bridge", network: "default", aliases: [] };
  if (second !== undefined)
    return networks.refuse(
      "puts the service on several networks",
      "keep only one network, because each server has a single network for the package",
    );
  const [network, cursor] = first;
  const settings = cursor?.mappedKeys("services.NAME.networks.NAME");
  return { kind: "bridge", network, aliases: settings?.aliases?.texts() ?? [] };
}

/** Reads the networks that a compose file defines. */
export function readNetworks(networks: Cursor | undefined): VendorNetwork[] {
  return (networks?.entries() ?? []).map(([name, cursor]): VendorNetwork => {
    const { driver, ipam, external } = cursor.mappedKeys("networks.NAME");
    driver?.oneOf(["bridge", "default"], "use the driver bridge");
    const isExternal = external?.value.kind === "map" || external?.flag() === true;
    const subnet = ipam === undefined ? undefined : readIpam(ipam);
    return {
      name,
      place: cursor.at,
      ...(subnet === undefined ? {} : { subnet }),
      owner: isExternal ? "external" : "package",
    };
  });
}

function readIpam(cursor: Cursor): string | undefined {
  const { config, driver } = cursor.mappedKeys("networks.NAME.ipam");
  driver?.oneOf(["default"], "remove it");
  const [only, second] = config?.items() ?? [];
  if (only === undefined) return undefined;
  if (second !== undefined) return second.refuse("is a second range", "keep only the IPv4 range");
  const { subnet, gateway } = only.mappedKeys("networks.NAME.ipam.config[]");
  const range = subnet?.text();
  if (subnet !== undefined && range !== undefined && !isIpv4Range(range))
    return subnet.refuse("is not an IPv4 range", "write it as 172.30.0.0/16");
  const first = range === undefined ? undefined : gatewayOf(range);
  if (gateway !== undefined && gateway.text() !== first)
    gateway.refuse("is not Docker's default gateway address", "remove it", first);
  return range;
}

/** Checks whether a string is an IPv4 range such as `172.30.0.0/16`. */
function isIpv4Range(text: string): boolean {
  const match = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\/(\d+)$/.exec(text);
  if (!match) return false;
  const bytes = match.slice(1, 5).map(Number);
  const prefix = Number(match[5]);
  return bytes.every((byte) => byte <= 255) && prefix >= 1 && prefix <= 30;
}
