import { isIPv6, SocketAddress } from "node:net";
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

/** Checks that connections leave from the advertised address. Behind NAT, the server cannot know what others see. */
export function checkSource({ server, stack }: PreflightSpec, facts: Facts): PreflightRow[] {
  const { name, address, listenAddress } = server;
  const { sources, addresses, containers } = facts;
  if (!sources || (listenAddress !== undefined && !addresses?.includes(address))) return [];
  const canonical = isIPv6(address) ? new SocketAddress({ address, family: "ipv6" }).address : address;
  const desired = `connections come from ${address}, as in the certificates`;
  const [to, source] = Object.entries(sources).find(([, from]) => from !== canonical) ?? [];
  if (source === undefined) return [pass("source address", address, desired)];
  // A server that already runs the stack may be accepted by its name in reverse DNS.
  const row = containers.some((one) => one.stack === stack) ? warn : fail;
  const remedy = `set servers.${name}.address to ${source}, or give the server's route to ${to} the option src ${address}`;
  return [row("source address", `connections to ${to} come from ${source}`, desired, remedy)];
}
