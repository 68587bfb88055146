import type { PreflightSpec } from "../specs.js";
import type { Facts } from "./facts.js";
import { fail, type PreflightRow, pass, warn } from "./report.js";

/** Checks that services can bind to the server's listen address, and that the server reaches its advertised address. */
export function checkAddress({ server }: PreflightSpec, { addresses, reachability }: Facts): PreflightRow[] {
  const { name, address, listenAddress = address } = server;
  if (addresses === undefined) return [];
  const desired = `${listenAddress} on an interface`;
  const candidates = addresses.filter((one) => !one.startsWith("127."));
  if (listenAddress !== "0.0.0.0" && !addresses.includes(listenAddress)) {
    const remedy =
      server.listenAddress === undefined
        ? `if ${address} reaches the server through NAT, set servers.${name}.listenAddress to the address behind it, or to 0.0.0.0; otherwise correct servers.${name}.address`
        : `set servers.${name}.listenAddress to one of the server's addresses, or to 0.0.0.0`;
    return [
      fail("listen address", `the server has ${candidates.join(", ") || "no address"}`, desired, remedy),
    ];
  }
  const own = reachability[name];
  if (own === undefined || own === "open" || own === "refused")
    return [pass("listen address", listenAddress, desired)];
  const remedy = `enable hairpin NAT, or make ${address} resolve on the server; without that, its services cannot use a registry or each other at this address (docs/guides/networking.md)`;
  return [warn("listen address", `${address} from the server itself: ${own}`, `${address} responds`, remedy)];
}
