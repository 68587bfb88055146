/** An IPv4 network as first address and prefix length. */
export interface Network {
  readonly first: number;
  readonly bits: number;
}

/** Reads `10.231.0.0/24` or a bare address (= /32). Returns undefined for anything that is not IPv4. */
export function parseNetwork(text: string): Network | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})(?:\/(\d{1,2}))?$/.exec(text);
  if (!match) return undefined;
  const parts = match.slice(1, 5).map(Number);
  const bits = match[5] === undefined ? 32 : Number(match[5]);
  if (bits > 32 || parts.some((part) => part > 255)) return undefined;
  const address = parts.reduce((sum, part) => sum * 256 + part, 0);
  const size = 2 ** (32 - bits);
  return { first: Math.floor(address / size) * size, bits };
}

/** Checks whether two networks share an address. */
export function overlaps(one: Network, other: Network): boolean {
  const end = ({ first, bits }: Network) => first + 2 ** (32 - bits);
  return one.first < end(other) && other.first < end(one);
}

/** Formats an address in dotted notation. */
export function addressText(address: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join(".");
}

/** Returns the first host address of a network, which Docker assigns to the bridge. @throws Error if not IPv4 */
export function gatewayOf(subnet: string): string {
  const network = parseNetwork(subnet);
  if (!network) throw new Error(`${subnet}: not an IPv4 network`);
  return addressText(network.first + 1);
}

/** Returns the placeholder for the address of a machine that does not exist yet. 240.0.0.0/4 is reserved (RFC 1112). */
export const unknownAddress = (index: number) => `240.0.${Math.floor(index / 250)}.${(index % 250) + 1}`;

export const isUnknownAddress = (address: string) => address.startsWith("240.0.");
