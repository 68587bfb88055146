import { addressText, overlaps, parseNetwork } from "../../src/protocols/formats/ipv4.js";

/** Returns the first unused /24 in 10.231.0.0/16. Throws if none is free. */
export function chooseSubnet(taken: readonly string[]): string {
  // Ignore default routes, which overlap every subnet.
  const networks = taken.map(parseNetwork).filter((network) => network !== undefined && network.bits > 0);
  for (let third = 0; third < 256; third++) {
    const candidate = `10.231.${third}.0/24`;
    const network = parseNetwork(candidate);
    if (network && !networks.some((other) => other && overlaps(network, other))) return candidate;
  }
  throw new Error("no free /24 in 10.231.0.0/16: all are used by routes or Docker networks on this machine");
}

/** Returns the host address for a zero-based index in a /24, starting at `.11`. The gateway is `.1`. */
export function hostAddress(subnet: string, index: number): string {
  const network = parseNetwork(subnet);
  if (!network) throw new Error(`${subnet}: not an IPv4 network`);
  return addressText(network.first + 11 + index);
}

/** Returns the address of a host behind NAT. Public addresses are in the lower half of the /24, private ones in the upper. */
export function privateAddressOf(publicAddress: string): string {
  return publicAddress.replace(/\d+$/, (last) => String(Number(last) + 128));
}
