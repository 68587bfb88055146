import type { FabricNode, OrganizationPeers } from "../../topology/fabric/state/specs.js";

/** A peer, with the certificate of its TLS CA. */
export interface Target {
  readonly mspId: string;
  readonly node: FabricNode;
  /** PEM. */
  readonly tlsCaCertificate: string;
}

/** Returns an organisation's peers. */
export function targetsIn({ mspId, tlsCaCertificate, peers }: OrganizationPeers): Target[] {
  return peers.map((node) => ({ mspId, node, tlsCaCertificate }));
}

/** Returns one peer of each organisation. */
export function firstPeers(organizations: readonly OrganizationPeers[]): Target[] {
  return organizations.flatMap((one) => targetsIn(one).slice(0, 1));
}
