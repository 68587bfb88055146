import type { FiscoPlan, PlannedFiscoCertificate, SubjectName } from "../types.js";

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
    planCa(certificateId.chain, "secp256k1", subjectName("chain", "chain"), certificateId.chain),
    ...agencies.flatMap(({ name, nodes }) => {
      const agency = certificateId.agency(name);
      return [
        planCa(agency, "secp256k1", subjectName(name, "agency"), certificateId.chain),
        ...nodes.map((node) =>
          planLeaf(certificateId.node(node), "secp256k1", subjectName(node, "node"), agency),
        ),
        ...(sdkCertificate === "ec"
          ? [planLeaf(certificateId.sdk(name), "secp256k1", subjectName("sdk", "sdk"), agency)]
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
  // Nodes and SDKs have the same name on the RSA channel.
  const subject = subjectName("FISCO-BCOS", "agency");
  return [
    planCa(issuer, "rsa-2048", subjectName(agency, "chain"), issuer),
    ...nodes.map((node) => planLeaf(certificateId.channelNode(node), "rsa-2048", subject, issuer)),
    planLeaf(certificateId.sdk(agency), "rsa-2048", subject, issuer),
  ];
}

type Kind = PlannedFiscoCertificate["key"];

function planCa(id: string, key: Kind, subject: SubjectName, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: "authority", issuer };
}

function planLeaf(id: string, key: Kind, subject: SubjectName, issuer: string): PlannedFiscoCertificate {
  return { id, key, subject, use: key === "secp256k1" ? "node" : "channel", issuer };
}

/** Returns a subject as the gen_… functions in FISCO-BCOS tools/build_chain.sh write it. */
function subjectName(commonName: string, organizationalUnit: string): SubjectName {
  return { commonName, organization: "fisco-bcos", organizationalUnit };
}
