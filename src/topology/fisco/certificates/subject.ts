/** A distinguished name in build_chain.sh's form: `/CN=…/O=…/OU=…`, in this order. */
export interface SubjectName {
  readonly commonName: string;
  readonly organization: string;
  readonly organizationalUnit: string;
}

const organization = "fisco-bcos";

/** Subjects of the certificates of a chain (FISCO-BCOS tools/build_chain.sh, gen_… functions). */
export const subjects = {
  chain: (): SubjectName => ({ commonName: "chain", organization, organizationalUnit: "chain" }),
  agency: (agency: string): SubjectName => ({
    commonName: agency,
    organization,
    organizationalUnit: "agency",
  }),
  node: (node: string): SubjectName => ({ commonName: node, organization, organizationalUnit: "node" }),
  /** An SDK's subject, when the channel uses keys on secp256k1. */
  sdk: (): SubjectName => ({ commonName: "sdk", organization, organizationalUnit: "sdk" }),
  /** Subject of the RSA CA of an agency's SDK channel. */
  channelAuthority: (agency: string): SubjectName => ({
    commonName: agency,
    organization,
    organizationalUnit: "chain",
  }),
  /** Subject of both ends of the RSA channel: nodes and SDKs have the same name. */
  channel: (): SubjectName => ({
    commonName: "FISCO-BCOS",
    organization,
    organizationalUnit: "agency",
  }),
} as const;
