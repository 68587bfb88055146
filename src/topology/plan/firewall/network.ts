import { isIP } from "node:net";

/**
 * Returns the text if it is an address or a CIDR network (`203.0.113.7`, `10.0.0.0/8`, `2001:db8::/32`), otherwise
 * undefined. Host names are not resolved, because firewalls match addresses.
 */
export function addressOrNetwork(text: string): string | undefined {
  const [address = "", prefix, ...more] = text.split("/");
  const family = isIP(address);
  if (family === 0 || more.length > 0 || address.includes("%")) return undefined;
  if (prefix === undefined) return text;
  const longest = family === 4 ? 32 : 128;
  return /^\d{1,3}$/.test(prefix) && Number(prefix) <= longest ? text : undefined;
}
