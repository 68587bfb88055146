import { type common, msp } from "@hyperledger/fabric-protos";
import { certificatesIn } from "../../formats/certificate-summary.js";
import { mergeList, type Scope } from "./changes/merge.js";
import { create } from "./message.js";
import { commonName, keyFingerprint, nodeUnits, revokedSerials } from "./policy/identity.js";
import { decode } from "./wire.js";

/** The public material of an organisation, as stored in a channel configuration. */
export interface PublicOrganization {
  /** Membership service id; also the name of its group in the configuration. */
  readonly mspId: string;
  /** Certificate of its identity CA, PEM. An intermediate CA is followed by its issuers up to the root. */
  readonly caCertificate: string;
  /** Certificate of its TLS CA, PEM. With `otherCas`, only the first certificate counts. */
  readonly tlsCaCertificate: string;
  /** During a CA rotation: the CAs that are trusted, but issue no certificates. */
  readonly otherCas?: Pick<PublicOrganization, "caCertificate" | "tlsCaCertificate">;
  /** Certificate revocation lists of its identity CA, one PEM block each. Default: none. */
  readonly crls?: readonly string[];
  readonly clientCas?: ClientCas;
}

/** An organisation's other CAs, which may issue only client certificates. Each item is one PEM block. */
export interface ClientCas {
  readonly roots: readonly string[];
  readonly intermediates: readonly string[];
  readonly crls: readonly string[];
}

/** Type number of Fabric's X.509 membership provider. */
const fabricProvider = 0;

/**
 * Builds an organisation's MSP with NodeOUs. A certificate's OU determines whether an identity is a client, peer, admin
 * or orderer. With client CAs, only the stack's CA may issue the last three, except during a CA rotation: an OU can
 * name only one CA. No admin certificates are listed.
 * @throws Error when a certificate is not one PEM block.
 */
export function mspConfig({
  mspId,
  caCertificate,
  tlsCaCertificate,
  otherCas,
  crls = [],
  clientCas: { roots, intermediates, crls: clientCrls } = { roots: [], intermediates: [], crls: [] },
}: PublicOrganization): msp.MSPConfig {
  const chains = [caCertificate, otherCas?.caCertificate ?? []].flat().map(certificatesIn);
  const [[issuing = ""] = []] = chains;
  const ca = pemBytes(issuing, `CA certificate of ${mspId}`);
  const [root = "", ...otherRoots] = chains.flatMap((chain) => chain.slice(-1));
  const bytesOf = (pem: string) => pemBytes(pem, `client CA of ${mspId}`);
  const tlsCas = otherCas
    ? [tlsCaCertificate.replace(/(?<=-----END CERTIFICATE-----).*/s, ""), otherCas.tlsCaCertificate]
    : [tlsCaCertificate];
  const unit = (name: string) =>
    create(msp.FabricOUIdentifier, {
      organizationalUnitIdentifier: name,
      certificate: roots.length > 0 && !otherCas && name !== "client" ? ca : undefined,
    });
  const config = create(msp.FabricMSPConfig, {
    name: mspId,
    rootCertsList: [...new Set([root, ...roots, ...otherRoots])].map(bytesOf),
    intermediateCertsList: [
      ...new Set([...chains.flatMap((chain) => chain.slice(0, -1)), ...intermediates]),
    ].map(bytesOf),
    tlsRootCertsList: tlsCas.map((pem) => pemBytes(pem, `TLS CA certificate of ${mspId}`)),
    revocationListList: [...crls, ...clientCrls].map((crl) => Buffer.from(crl)),
    cryptoConfig: create(msp.FabricCryptoConfig, {
      signatureHashFamily: "SHA2",
      identityIdentifierHashFunction: "SHA256",
    }),
    fabricNodeOus: create(msp.FabricNodeOUs, {
      enable: true,
      clientOuIdentifier: unit("client"),
      peerOuIdentifier: unit("peer"),
      adminOuIdentifier: unit("admin"),
      ordererOuIdentifier: unit("orderer"),
    }),
  });
  return wrapMsp(config);
}

/**
 * Merges the in-scope CAs and all CRLs of `desired` into a channel's serialised MSP. Other CAs, admins and all existing
 * CRLs are preserved, so a revocation is permanent. NodeOUs change only together with the client CAs or a CA rotation.
 * @returns `present` itself when nothing changes
 */
export function mergeMsp(present: Uint8Array, desired: Uint8Array, inScope: Scope): Uint8Array {
  const merged = readMsp(present);
  const planned = readMsp(desired);
  const before = Buffer.from(merged.serializeBinary());
  const roots = (list: "RootCAs" | "IntermediateCAs" | "TLSRootCAs") => {
    const settingOf = (one: Uint8Array) => certificateSetting(planned, list, one);
    return mergeList(certificateLists(merged)[list], certificateLists(planned)[list], settingOf, inScope);
  };
  const intermediateCount = merged.getIntermediateCertsList().length;
  const rootCount = merged.getRootCertsList().length;
  merged.setRootCertsList(roots("RootCAs"));
  merged.setIntermediateCertsList(roots("IntermediateCAs"));
  const trusted = merged.getRootCertsList_asU8().map(keyFingerprint);
  const [, ...clientRoots] = planned.getRootCertsList_asU8().map(keyFingerprint);
  // The planned restriction arrives with a client CA, and stays until the last other root is removed. Under a single
  // root, it must follow the rotation of an intermediate CA.
  const isChanged = rootCount > 1 || intermediateCount !== merged.getIntermediateCertsList().length;
  if (clientRoots.some((one) => trusted.includes(one)) || (isChanged && trusted.length === 1)) {
    // Fabric requires the restriction to name one of the MSP's own certificates, which a renewal does not replace.
    for (const [, unit] of nodeUnits(planned)) {
      const stored =
        merged.getRootCertsList_asU8()[trusted.indexOf(keyFingerprint(unit?.getCertificate_asU8() ?? ""))];
      if (stored && unit?.getCertificate_asU8().length) unit.setCertificate(stored);
    }
    merged.setFabricNodeOus(planned.getFabricNodeOus());
  }
  merged.setTlsRootCertsList(roots("TLSRootCAs"));
  const kept = merged.getRevocationListList_asB64();
  merged.setRevocationListList([
    ...kept,
    ...planned.getRevocationListList_asB64().filter((crl) => !kept.includes(crl)),
  ]);
  return before.equals(merged.serializeBinary()) ? present : wrapMsp(merged).serializeBinary();
}

/** Returns an MSP's settings. They are named by MSP id, because Fabric requires all copies of an MSP to be equal. */
export function mspSettings(serialized: Uint8Array): (readonly [string, string])[] {
  const config = readMsp(serialized);
  const name = `MSP/${pathSegment(config.getName())}`;
  return [
    ...Object.entries(certificateLists(config)).flatMap(([list, certificates]) =>
      certificates.map((one) => [certificateSetting(config, list, one), commonName(one)] as const),
    ),
    ...revokedSerials(config).map((serial) => [`${name}/CRL/${serial}`, "revoked"] as const),
    ...unitSettings(config).map(([key, text]) => [`${name}/${key}`, text] as const),
  ];
}

/** Escapes an MSP ID or an OU, which may be any text, so that it cannot imitate another setting. */
export const pathSegment = (text: string): string =>
  text.replace(/[^\w.-]/g, (one) => `%${one.charCodeAt(0)};`);

/** Returns the settings of an MSP that are not lists of certificates or CRLs. */
export function unitSettings(config: msp.FabricMSPConfig): (readonly [string, string])[] {
  const unitText = (unit: msp.FabricOUIdentifier | undefined) => {
    const pinned = unit?.getCertificate_asU8();
    if (!unit) return "none";
    return `OU=${pathSegment(unit.getOrganizationalUnitIdentifier())}${pinned?.length ? ` of CA ${keyFingerprint(pinned)}` : ""}`;
  };
  return [
    [
      "NodeOUs",
      nodeUnits(config)
        .map(([role, unit]) => `${role}: ${unitText(unit)}`)
        .join(", ") || "disabled",
    ],
    ["RequiredOUs", config.getOrganizationalUnitIdentifiersList().map(unitText).join(", ") || "none"],
    ["CryptoConfig", Object.values(config.getCryptoConfig()?.toObject() ?? {}).join(", ")],
  ];
}

/**
 * Returns the serialised MSPs of a group and its descendants, by MSP id.
 * @throws Error if an MSP has two versions. Fabric rejects that, so the configuration is forged
 */
export function mspValues(group: common.ConfigGroup): Map<string, Uint8Array> {
  const own = group.getValuesMap().get("MSP")?.getValue_asU8();
  const all = new Map(own ? [[mspIdOf(own), own]] : []);
  const content = (value: Uint8Array) => Buffer.from(decode.wrappedMsp(value).serializeBinary());
  for (const [mspId, value] of [...group.getGroupsMap().values()].flatMap((child) => [...mspValues(child)])) {
    const known = all.get(mspId);
    if (known && !content(known).equals(content(value)))
      throw new Error(`the configuration has two versions of the MSP ${pathSegment(mspId)}`);
    all.set(mspId, value);
  }
  return all;
}

/**
 * Returns a copy of a configuration with these organisations' CRLs and the second CAs of their rotations added, or
 * undefined if nothing changes.
 * @param retiredCas fingerprints of the CAs to remove, as `sha256:HASH`
 */
export function withCrls(
  root: common.ConfigGroup,
  organizations: readonly PublicOrganization[],
  retiredCas: readonly string[] = [],
): common.ConfigGroup | undefined {
  let changed = false;
  const visit = (group: common.ConfigGroup) => {
    for (const child of group.getGroupsMap().values()) visit(child);
    const value = group.getValuesMap().get("MSP");
    if (!value) return;
    const present = value.getValue_asU8();
    const own = organizations.find(({ mspId }) => mspId === mspIdOf(present));
    if (!own) return;
    // A former channel may have an earlier organisation with this MSP ID, which accepts none of these certificates.
    const { RootCAs, IntermediateCAs } = certificateLists(readMsp(present));
    if (![...RootCAs, ...IntermediateCAs].map(keyFingerprint).includes(keyFingerprint(own.caCertificate)))
      return;
    const rotated = [
      ...Object.values(own.otherCas ?? {})
        .flatMap(certificatesIn)
        .map(keyFingerprint),
      ...retiredCas.map((key) => key.slice("sha256:".length).slice(0, 32)),
    ];
    const inScope: Scope = (setting) => rotated.some((key) => setting.endsWith(`/${key}`));
    const merged = mergeMsp(present, mspConfig(own).serializeBinary(), inScope);
    changed ||= merged !== present;
    value.setValue(merged);
  };
  const to = root.cloneMessage();
  visit(to);
  return changed ? to : undefined;
}

/** Returns the MSPs of a configuration, by MSP id. */
export function mspsOf(root: common.ConfigGroup): Map<string, msp.FabricMSPConfig> {
  return new Map([...mspValues(root)].map(([mspId, value]) => [mspId, readMsp(value)]));
}

/** Returns an MSP's lists of certificates, by the name of their settings. */
export function certificateLists(config: msp.FabricMSPConfig) {
  return {
    RootCAs: config.getRootCertsList_asU8(),
    IntermediateCAs: config.getIntermediateCertsList_asU8(),
    TLSRootCAs: config.getTlsRootCertsList_asU8(),
    TLSIntermediateCAs: config.getTlsIntermediateCertsList_asU8(),
    Admins: config.getAdminsList_asU8(),
  };
}

function certificateSetting(config: msp.FabricMSPConfig, list: string, certificate: Uint8Array): string {
  return `MSP/${pathSegment(config.getName())}/${list}/${keyFingerprint(certificate)}`;
}

/** Wraps an X.509 MSP as a channel stores it. */
export function wrapMsp(config: msp.FabricMSPConfig): msp.MSPConfig {
  return create(msp.MSPConfig, { type: fabricProvider, config: config.serializeBinary() });
}

/** Returns the MSP id of a serialised MSP. */
export function mspIdOf(serialized: Uint8Array): string {
  return decode.mspName(decode.wrappedMsp(serialized).getConfig_asU8()).getName();
}

/** Decodes an MSP. For an Idemix MSP, only the name is read. */
export function readMsp(serialized: Uint8Array, onUnknown?: () => void): msp.FabricMSPConfig {
  const wrapped = decode.wrappedMsp(serialized, onUnknown);
  return (wrapped.getType() === fabricProvider ? decode.msp : decode.mspName)(
    wrapped.getConfig_asU8(),
    onUnknown,
  );
}

/** Encodes a certificate as Fabric stores it. @throws Error naming `what` unless it is exactly one PEM block */
export function pemBytes(pem: string, what: string): Uint8Array {
  const blocks = pem.match(/-----BEGIN CERTIFICATE-----[\s\S]+?-----END CERTIFICATE-----/g) ?? [];
  if (blocks.length !== 1) throw new Error(`${what}: expected one PEM certificate, found ${blocks.length}`);
  return Buffer.from(`${blocks[0]}\n`);
}
