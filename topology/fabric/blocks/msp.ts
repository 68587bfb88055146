import { msp } from "@hyperledger/fabric-protos";

/** An organisation's public half: what a channel's configuration says about it. */
export interface PublicOrganization {
  /** Membership service id; also the name of its group in the configuration. */
  readonly mspId: string;
  /** Certificate of its identity CA, PEM. */
  readonly caCertificate: string;
  /** Certificate of its TLS CA, PEM. */
  readonly tlsCaCertificate: string;
  /** Certificate revocation lists of its identity CA, one PEM block each. Default: none. */
  readonly crls?: readonly string[];
}

/** Type number of Fabric's X.509 membership provider. */
const fabricProvider = 0;

/**
 * An organisation's MSP with NodeOUs. The organisational unit in a certificate decides whether an identity is a client,
 * peer, admin or orderer, under any of the organisation's CAs. No admin certificates are listed.
 * @throws Error when a certificate is not one PEM block.
 */
export function mspConfig(organization: PublicOrganization): msp.MSPConfig {
  const units = new msp.FabricNodeOUs();
  units.setEnable(true);
  units.setClientOuIdentifier(unit("client"));
  units.setPeerOuIdentifier(unit("peer"));
  units.setAdminOuIdentifier(unit("admin"));
  units.setOrdererOuIdentifier(unit("orderer"));

  const crypto = new msp.FabricCryptoConfig();
  crypto.setSignatureHashFamily("SHA2");
  crypto.setIdentityIdentifierHashFunction("SHA256");

  const config = new msp.FabricMSPConfig();
  config.setName(organization.mspId);
  config.addRootCerts(pemBytes(organization.caCertificate, `CA certificate of ${organization.mspId}`));
  config.addTlsRootCerts(
    pemBytes(organization.tlsCaCertificate, `TLS CA certificate of ${organization.mspId}`),
  );
  config.setRevocationListList((organization.crls ?? []).map((crl) => Buffer.from(crl)));
  config.setCryptoConfig(crypto);
  config.setFabricNodeOus(units);
  return wrap(config);
}

/**
 * Adds the CAs and CRLs of `wanted` to a channel's serialised MSP. Nothing is removed, so a revocation is permanent.
 * @returns `present` itself when it lacks nothing
 */
export function mergeMsp(present: Uint8Array, wanted: Uint8Array): Uint8Array {
  const [merged, ours] = [readMsp(present), readMsp(wanted)];
  const roots = missingFrom(merged.getRootCertsList_asU8(), ours.getRootCertsList_asU8());
  const tlsRoots = missingFrom(merged.getTlsRootCertsList_asU8(), ours.getTlsRootCertsList_asU8());
  const crls = missingFrom(merged.getRevocationListList_asU8(), ours.getRevocationListList_asU8());
  if (roots.length + tlsRoots.length + crls.length === 0) return present;
  for (const root of roots) merged.addRootCerts(root);
  for (const root of tlsRoots) merged.addTlsRootCerts(root);
  for (const crl of crls) merged.addRevocationList(crl);
  return wrap(merged).serializeBinary();
}

function missingFrom(present: readonly Uint8Array[], wanted: readonly Uint8Array[]): Uint8Array[] {
  return wanted.filter((one) => !present.some((other) => Buffer.from(one).equals(other)));
}

function wrap(config: msp.FabricMSPConfig): msp.MSPConfig {
  const wrapped = new msp.MSPConfig();
  wrapped.setType(fabricProvider);
  wrapped.setConfig(config.serializeBinary());
  return wrapped;
}

/** MSP id of a serialised MSP, as a channel's configuration holds it. */
export function mspIdOf(serialized: Uint8Array): string {
  return readMsp(serialized).getName();
}

function readMsp(serialized: Uint8Array): msp.FabricMSPConfig {
  return msp.FabricMSPConfig.deserializeBinary(msp.MSPConfig.deserializeBinary(serialized).getConfig_asU8());
}

function unit(name: string): msp.FabricOUIdentifier {
  const identifier = new msp.FabricOUIdentifier();
  identifier.setOrganizationalUnitIdentifier(name);
  return identifier;
}

/** A certificate as Fabric stores it. @throws Error when it is not one PEM block; `what` names it there. */
export function pemBytes(pem: string, what: string): Uint8Array {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g) ?? [];
  if (blocks.length !== 1) throw new Error(`${what}: expected one PEM certificate, found ${blocks.length}`);
  return Buffer.from(`${blocks[0]}\n`);
}
