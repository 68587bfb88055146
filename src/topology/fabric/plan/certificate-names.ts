import { isIP } from "node:net";

/** Names and addresses in a certificate's SAN. */
export interface CertificateNames {
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

/**
 * Returns the SANs of a node's TLS certificate: its full name, its first label and its server's addresses. Connections
 * under any other name fail (Fabric has ignored the common name since 2.0).
 */
export function certificateNames(node: string, addresses: readonly string[]): CertificateNames {
  const names = [node, node.split(".")[0] ?? node, ...addresses.filter((address) => !isIP(address))];
  return {
    dnsNames: [...new Set(names)],
    ipAddresses: [...new Set(addresses.filter((address) => isIP(address)))],
  };
}
