import { certificatesIn } from "../../../protocols/formats/certificate-summary.js";
import type { PlannedFile } from "../../plan/model/service.js";
import type { MessagingCluster } from "./types.js";

/**
 * Names of the certificates, keys and passwords that files refer to. The components resolve them; the plan never
 * holds their content.
 */
export const material = {
  /** Certificate of an organisation's identity CA, or of its root if it is an intermediate. */
  ca: (organization: string) => `${organization}/ca`,
  /** Local CRL of an organisation's identity CA. It exists once the key of an admin or a node is revoked. */
  crl: (organization: string) => `${organization}/crl`,
  /** During a CA rotation: the identity CA that is trusted, but issues no certificates. */
  otherCa: (organization: string) => `${organization}/other-ca`,
  /** CRL of that CA. */
  otherCrl: (organization: string) => `${organization}/other-crl`,
  /** Certificates of an organisation's TLS CAs. There are two during a CA rotation. */
  tlsCa: (organization: string) => `${organization}/tlsca`,
  /** Certificates of the CAs whose clients may use the admin port of an organisation's orderers. */
  adminCa: (organization: string) => `${organization}/adminca`,
  /** Certificate and key of the CA in an organisation's Fabric CA server. */
  clientCa: (organization: string) => `${organization}/clientca`,
  clientCaKey: (organization: string) => `${organization}/clientca-key`,
  /** That server's first identities, with their passwords. */
  registry: (organization: string) => `${organization}/registry`,
  /** Signed requests for the configurations of an organisation's channels, as JSON. Only with monitoring. */
  trustRequests: (organization: string) => `${organization}/trust-requests`,
  /** Enrollment certificate of an identity, e.g. `peer0.org1.example.com` or `Admin@org1.example.com`. */
  certificate: (identity: string) => `${identity}/msp/cert`,
  key: (identity: string) => `${identity}/msp/key`,
  tlsCertificate: (identity: string) => `${identity}/tls/cert`,
  tlsKey: (identity: string) => `${identity}/tls/key`,
  /** The plain-text password of a peer's CouchDB. */
  couchdbPassword: (peer: string) => `couchdb/${peer}/password`,
  /** CouchDB's `[admins]` section with that password. */
  couchdbAdmins: (peer: string) => `couchdb/${peer}/admins`,
  /** Certificate of a messaging cluster's CA. */
  clusterCa: (cluster: MessagingCluster) => `messaging/${cluster}/ca`,
  /** A holder's PKCS#8 key and certificate in one file, which is the format of the JVM's PEM key stores. */
  clusterPair: (cluster: MessagingCluster, holder: string) => `messaging/${cluster}/${holder}/pair`,
  clusterKey: (cluster: MessagingCluster, holder: string) => `messaging/${cluster}/${holder}/key`,
  clusterCertificate: (cluster: MessagingCluster, holder: string) => `messaging/${cluster}/${holder}/cert`,
  genesisBlock: "genesis",
} as const;

/** A certificate's OU determines whether it is a client, peer, admin or orderer, under any CA of the MSP. */
export const nodeOUs = `NodeOUs:
  Enable: true
  ClientOUIdentifier: { OrganizationalUnitIdentifier: client }
  PeerOUIdentifier: { OrganizationalUnitIdentifier: peer }
  AdminOUIdentifier: { OrganizationalUnitIdentifier: admin }
  OrdererOUIdentifier: { OrganizationalUnitIdentifier: orderer }
`;

/** Plans a world-readable file with literal content. */
export const textFile = (path: string, content: string): PlannedFile => ({
  path,
  mode: "0644",
  source: { kind: "text", text: content },
});

/** Plans a world-readable file that holds the named material. */
export const publicFile = (path: string, name: string): PlannedFile => ({
  path,
  mode: "0644",
  source: { kind: "material", name },
});

/** Plans a file that holds the named material and that only its owner can read. */
export const secretFile = (path: string, name: string): PlannedFile => ({
  path,
  mode: "0600",
  source: { kind: "material", name },
});

/** Plans a node's local MSP and TLS pair under `directory`, in Fabric's layout and without other nodes' keys. */
export function nodeFiles(directory: string, organization: string, node: string): PlannedFile[] {
  return [
    textFile(`${directory}/msp/config.yaml`, nodeOUs),
    publicFile(`${directory}/msp/cacerts/ca.pem`, material.ca(organization)),
    publicFile(`${directory}/msp/tlscacerts/tlsca.pem`, material.tlsCa(organization)),
    publicFile(`${directory}/msp/signcerts/cert.pem`, material.certificate(node)),
    secretFile(`${directory}/msp/keystore/key.pem`, material.key(node)),
    publicFile(`${directory}/tls/ca.crt`, material.tlsCa(organization)),
    publicFile(`${directory}/tls/server.crt`, material.tlsCertificate(node)),
    secretFile(`${directory}/tls/server.key`, material.tlsKey(node)),
  ];
}

/** Adds material to a node's local MSP, if its files include one. @param added material names or texts, by path in the MSP */
export function withMspFiles(
  files: readonly PlannedFile[],
  added: Readonly<Record<string, string | { readonly text: string }>>,
): readonly PlannedFile[] {
  const msp = files.find(({ path }) => path.endsWith("/msp/config.yaml"))?.path.replace(/[^/]+$/, "");
  if (msp === undefined) return files;
  const missing = Object.entries(added).filter(([path]) => files.every((file) => file.path !== msp + path));
  return [
    ...files,
    ...missing.map(([path, one]) =>
      typeof one === "string" ? publicFile(msp + path, one) : textFile(msp + path, one.text),
    ),
  ];
}

/** Returns the CA files of a client's MSP. @param chain an identity CA, followed by any issuers */
export function mspCaFiles(chain: string): Record<string, string> {
  const all = certificatesIn(chain);
  const intermediates = all.slice(0, -1).map((pem, index) => [`msp/intermediatecerts/${index}.pem`, pem]);
  return { "msp/cacerts/ca.pem": all.at(-1) ?? "", ...Object.fromEntries(intermediates) };
}
