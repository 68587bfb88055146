import type { FiscoPlan, PlannedFiscoCertificate } from "../types.js";
import { subjects } from "./subject.js";

/** IDs of a chain's certificates. Each also identifies the certificate's key. */
export const certificateId = {
  chain: "chain",
  agency: (agency: string) => `agency/${agency}`,
  node: (node: string) => `node/${node}`,
  /** The RSA CA of an agency's SDK channel. */
  channelAuthority: (agency: string) => `channel/${agency}`,
  /** A node's certificate on its RSA channel. */
  channelNode: (node: string) => `channel-node/${node}`,
  sdk: (agency: string) => `sdk/${agency}`,
} as const;

/**
 * Lists all certificates of a chain, each CA before the certificates that it signs. Each agency trusts only its own
 * RSA channel CA, so an SDK can connect only to its own agency's nodes.
 */
export function planCertificates({
  agencies,
  sdkCertificate,
}: Pick<FiscoPlan, "agencies" | "sdkCertificate">): PlannedFiscoCertificate[] {
  return [
    planCa(certificateId.chain, "secp256k1", subjects.chain(), certificateId.chain),
    ...agencies.flatMap(({ name, nodes }) => {
      const agency = certificateId.agency(name);
      return [
        planCa(agency, "secp256k1", subjects.agency(name), certificateId.chain),
        ...nodes.map((node) => planLeaf(certificateId.node(node), "secp256k1", subjects.node(node), agency)),
        ...(sdkCertificate === "ec"
          ? [planLeaf(certificateId.sdk(name), "secp256k1", subjects.sdk(), agency)]
          : planChannelCertificates(name, nodes)),
      ];
    }),
  ];
}

/**
 * Returns the IDs of certificates whose keys can never be replaced on a running chain: the chain CA, the nodes
 * and the CAs of agencies with nodes. SDK channel keys can be replaced, as can all keys of an agency without nodes.
 */
export function identityIds({ agencies }: Pick<FiscoPlan, "agencies">): string[] {
  return [
    certificateId.chain,
    ...agencies
      .filter(({ nodes }) => nodes.length > 0)
      .flatMap(({ name, nodes }) => [certificateId.agency(name), ...nodes.map(certificateId.node)]),
  ];
}

function planChannelCertificates(agency: string, nodes: readonly string[]): PlannedFiscoCertificate[] {
  const issuer = certificateId.channelAuthority(agency);
  return [
    planCa(issuer, "rsa-2048", subjects.channelAuthority(agency), issuer),
    ...nodes.map((node) => planLeaf(certificateId.channelNode(node), "rsa-2048", subjects.channel(), issuer)),
    planLeaf(certificateId.sdk(agency), "rsa-2048", subjects.channel(), issuer),
  ];
}

type Kind = PlannedFiscoCertificate["key"];
type Subject = PlannedFiscoCertificate["subject"];

function planCa(id: string, key: Kind, subject: Subject, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: "authority", issuer };
}

function planLeaf(id: string, key: Kind, subject: Subject, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: key === "secp256k1" ? "node" : "channel", issuer };
}
