/** The public files of Fabric organisations and channels that owners exchange. */
import { type common, msp } from "@hyperledger/fabric-protos";
import { z } from "zod";
import { endpointSchema, mspId } from "../../../config/fabric/common-schemas.js";
import { name } from "../../../config/server-schema.js";
import { hostAliases, InvalidFileError, type Sealed, unseal } from "../../../protocols/exchange.js";
import { bytesOf } from "../../../protocols/fabric/blocks/group.js";
import {
  configOf,
  hasValidDataHash,
  mspsOf,
  readBlock,
  readChannelConfig,
} from "../../../protocols/fabric/blocks/index.js";
import { create } from "../../../protocols/fabric/blocks/message.js";
import { wrapMsp } from "../../../protocols/fabric/blocks/msp.js";
import { consentersOfOrganization, organizationsIn } from "../../../protocols/fabric/blocks/partners.js";
import { isValidCrl, keyFingerprint } from "../../../protocols/fabric/blocks/policy/identity.js";
import { endorsementPolicyAt } from "../../../protocols/fabric/blocks/policy/signers.js";
import { isPlainPem, parseCertificate } from "../../../protocols/fabric/blocks/policy/x509.js";
import { anchorsOf } from "../../../protocols/fabric/blocks/read.js";
import { decode } from "../../../protocols/fabric/blocks/wire.js";
import { certificatesIn } from "../../../protocols/formats/certificate-summary.js";
import { endpointText, hostsOf, parseEndpoint } from "./endpoints.js";
import type { ForeignNodes, Invitation, Partner } from "./types.js";

const pemText = (base64: string) => Buffer.from(base64, "base64").toString();

const plainCertificate = (base64: string) =>
  isPlainPem(pemText(base64), "CERTIFICATE") ? parseCertificate(pemText(base64)) : undefined;

const certificate = z.base64().refine(plainCertificate, "not one PEM certificate in base64");
const cas = z.array(
  z.base64().refine((one) => plainCertificate(one)?.ca, "not one PEM CA certificate in base64"),
);
const unit = z
  .strictObject({ organizational_unit_identifier: z.string().min(1), certificate: certificate.optional() })
  .optional();
const endpoints = z.array(endpointSchema.transform(endpointText)).max(1000);

/** The MSP's fields have the names and the encoding that the Fabric operations console uses. */
const bundleShape = {
  name,
  msp_id: mspId,
  root_certs: cas.min(1),
  intermediate_certs: cas,
  tls_root_certs: cas.min(1),
  tls_intermediate_certs: cas,
  admins: z.array(certificate),
  revocation_list: z.array(
    z
      .base64()
      .refine((one) => isValidCrl(Buffer.from(one, "base64")), "not a CRL with an Authority Key Identifier"),
  ),
  fabric_node_ous: z.strictObject({
    enable: z.boolean(),
    admin_ou_identifier: unit,
    client_ou_identifier: unit,
    peer_ou_identifier: unit,
    orderer_ou_identifier: unit,
  }),
  /** The certificate of the admin who has signed the file. */
  signer: certificate.optional(),
  anchors: endpoints,
  peers: endpoints,
  orderers: endpoints,
  hosts: hostAliases,
};

/** The public data of an organisation. */
export type Bundle = z.output<z.ZodObject<typeof bundleShape>>;

export const bundleKind = "fabric-bundle";

/** Parses a bundle. @throws InvalidFileError */
export function readBundle(text: string): Sealed<Bundle> {
  const bundle = unseal(bundleKind, bundleShape, text);
  const { admins, fabric_node_ous: units, anchors, peers, orderers, hosts } = bundle;
  if (admins.length === 0 && !(units.enable && units.admin_ou_identifier))
    throw new InvalidFileError("the MSP has neither an admin certificate nor an admin NodeOU");
  if (anchors.some((one) => !peers.includes(one)))
    throw new InvalidFileError("it has an anchor that is not one of its peers");
  const own = [...peers, ...orderers].map((one) => parseEndpoint(one).host);
  const other = Object.keys(hosts).find((host) => !own.includes(host));
  if (other) throw new InvalidFileError(`it has an address for ${other}, which is not one of its nodes`);
  return bundle;
}

/** Returns the fields of a bundle that describe an MSP. */
export function bundleFieldsOf(config: msp.FabricMSPConfig) {
  const units = config.getFabricNodeOus();
  const unitOf = (one: msp.FabricOUIdentifier | undefined) =>
    one && {
      organizational_unit_identifier: one.getOrganizationalUnitIdentifier(),
      certificate: one.getCertificate_asB64() || undefined,
    };
  return {
    msp_id: config.getName(),
    root_certs: config.getRootCertsList_asB64(),
    intermediate_certs: config.getIntermediateCertsList_asB64(),
    tls_root_certs: config.getTlsRootCertsList_asB64(),
    tls_intermediate_certs: config.getTlsIntermediateCertsList_asB64(),
    admins: config.getAdminsList_asB64(),
    revocation_list: config.getRevocationListList_asB64(),
    fabric_node_ous: {
      enable: units?.getEnable() ?? false,
      admin_ou_identifier: unitOf(units?.getAdminOuIdentifier()),
      client_ou_identifier: unitOf(units?.getClientOuIdentifier()),
      peer_ou_identifier: unitOf(units?.getPeerOuIdentifier()),
      orderer_ou_identifier: unitOf(units?.getOrdererOuIdentifier()),
    },
  } satisfies Partial<Bundle>;
}

/** Returns the partner that a bundle describes. @param local its name in the stack file */
export function partnerOf(local: string, bundle: Sealed<Bundle>): Partner {
  const { msp_id, fabric_node_ous: units, peers, orderers, hosts, expires, fingerprint } = bundle;
  const unitOf = (one: z.output<typeof unit>) =>
    one &&
    create(msp.FabricOUIdentifier, {
      organizationalUnitIdentifier: one.organizational_unit_identifier,
      certificate: one.certificate,
    });
  const config = create(msp.FabricMSPConfig, {
    name: msp_id,
    rootCertsList: bundle.root_certs,
    intermediateCertsList: bundle.intermediate_certs,
    tlsRootCertsList: bundle.tls_root_certs,
    tlsIntermediateCertsList: bundle.tls_intermediate_certs,
    adminsList: bundle.admins,
    revocationListList: bundle.revocation_list,
    cryptoConfig: create(msp.FabricCryptoConfig, {
      signatureHashFamily: "SHA2",
      identityIdentifierHashFunction: "SHA256",
    }),
    fabricNodeOus: create(msp.FabricNodeOUs, {
      enable: units.enable,
      adminOuIdentifier: unitOf(units.admin_ou_identifier),
      clientOuIdentifier: unitOf(units.client_ou_identifier),
      peerOuIdentifier: unitOf(units.peer_ou_identifier),
      ordererOuIdentifier: unitOf(units.orderer_ou_identifier),
    }),
  });
  return {
    name: local,
    mspId: msp_id,
    peers,
    orderers,
    hosts,
    expires,
    fingerprint,
    msp: Buffer.from(wrapMsp(config).serializeBinary()).toString("base64"),
    anchors: bundle.anchors.map(parseEndpoint),
    tlsCas: tlsCasOf(config),
  };
}

function tlsCasOf(config: msp.FabricMSPConfig | undefined): string {
  const all = config
    ? [...config.getTlsRootCertsList_asB64(), ...config.getTlsIntermediateCertsList_asB64()]
    : [];
  // For TLS, Fabric reads every block with this label, and no other.
  return all
    .flatMap((one) => certificatesIn(pemText(one)))
    .map((one) => (one.startsWith("-----BEGIN CERTIFICATE-----") && parseCertificate(one)?.toString()) || "")
    .join("");
}

const invitationShape = {
  genesisBlock: z.base64(),
  /** The latest configuration block, in which the invited organisation is a member. */
  configBlock: z.base64(),
  /** The channel's height when the invitation was written. */
  height: z.int().min(1),
  /** The peers that the sender knows, by MSP ID. */
  peers: z.record(mspId, endpoints),
  hosts: hostAliases,
  /** The committed definitions, as `chaincode list` shows them. */
  chaincodes: z.record(z.string().regex(/^[\w-]+$/), z.string().regex(/^[ -~]*$/)),
};

/** What an organisation needs to join a channel that others order. */
export type InvitationFile = z.output<z.ZodObject<typeof invitationShape>>;

export const invitationKind = "fabric-invitation";

/** Parses an invitation. @throws InvalidFileError */
export function readInvitation(text: string): Sealed<InvitationFile> & { readonly invitation: Invitation } {
  const file = unseal(invitationKind, invitationShape, text);
  try {
    return { ...file, invitation: invitationOf(file) };
  } catch (error) {
    if (error instanceof InvalidFileError) throw error;
    throw new InvalidFileError("it has a block that is truncated, or is not a configuration block");
  }
}

function invitationOf({ genesisBlock, configBlock, height, peers, hosts }: InvitationFile): Invitation {
  const first = Buffer.from(genesisBlock, "base64");
  const latest = Buffer.from(configBlock, "base64");
  const genesis = configOf(first);
  const config = configOf(latest);
  if (!hasValidDataHash(first) || !hasValidDataHash(latest))
    throw new InvalidFileError("a block was altered: its data does not match its hash");
  if (genesis.number !== 0)
    throw new InvalidFileError(`its genesis block is block ${genesis.number}, not block 0`);
  if (genesis.channel !== config.channel || !/^[a-z][a-z0-9.-]*$/.test(config.channel))
    throw new InvalidFileError("its two blocks are not of one channel");
  const { capabilities, ordering } = readChannelConfig(latest);
  if (!capabilities.application.some((one) => /^V[2-9]/.test(one)))
    throw new InvalidFileError(
      "the channel has the legacy chaincode lifecycle; raise its capability to V2_0",
    );
  const former = membersOf(genesis.root, {});
  const members = membersOf(config.root, peers);
  const current = members.flatMap(({ orderers, tlsCas }) =>
    tlsCas ? orderers.map((to) => ({ to, ca: tlsCas })) : [],
  );
  if (current.length === 0)
    throw new InvalidFileError("the channel lists no orderer, or its orderers have no TLS CA");
  // A new peer starts with the endpoints and TLS CAs of block 0.
  const initial = former.flatMap(({ orderers, tlsCas }) => orderers.map((from) => ({ from, ca: tlsCas })));
  const isReachable = initial.some(({ from, ca }) =>
    current.some((one) => one.to === from && ca.includes(one.ca)),
  );
  return {
    channel: config.channel,
    genesisBlock,
    genesisHash: readBlock(first).hash,
    block: { number: config.number, hash: readBlock(latest).hash },
    height,
    consensus: ordering.type,
    capabilities: Object.values(capabilities).flat(),
    policies: Object.fromEntries(
      [...(config.root.getGroupsMap().get("Application")?.getPoliciesMap().keys() ?? [])].map((name) => [
        name,
        endorsementPolicyAt(config.root, `/Channel/Application/${name}`),
      ]),
    ),
    members,
    hosts: Object.fromEntries(
      Object.entries(hosts).filter(([host]) => [...former, ...members].flatMap(hostsOf).includes(host)),
    ),
    overrides: (isReachable ? [] : initial).flatMap(({ from }, index) => {
      const target = current.find(({ to }) => to === from) ?? current[index % current.length];
      return target ? { from, ...target } : [];
    }),
  };
}

/** A member can list any number of anchor peers and orderers, and each becomes a firewall rule. */
const maxEndpointsPerMember = 50;

const isEndpoint = (text: string) => endpointSchema.safeParse(text.toLowerCase()).success;

/** Omits the endpoints that are not safe to write into a node's files. @throws InvalidFileError for such an MSP ID */
function membersOf(root: common.ConfigGroup, peers: InvitationFile["peers"]): ForeignNodes[] {
  const addresses = (group: common.ConfigGroup | undefined, key: string) =>
    decode
      .addresses(bytesOf(group, key))
      .getAddressesList()
      .filter(isEndpoint)
      .slice(0, maxEndpointsPerMember);
  const ordering = organizationsIn(root, "Orderer");
  const isListed = ordering.some(({ group }) => addresses(group, "Endpoints").length > 0);
  return [...mspsOf(root)].map(([id, config]) => {
    const ofOrderer = ordering.find((one) => one.mspId === id)?.group;
    const ofPeers = organizationsIn(root, "Application").find((one) => one.mspId === id)?.group;
    const known = [
      ...(ofPeers ? anchorsOf(ofPeers).slice(0, maxEndpointsPerMember).map(endpointText) : []),
      ...(new Map(Object.entries(peers)).get(id) ?? []),
    ];
    const found = {
      mspId: id,
      peers: [...new Set(known)].filter(isEndpoint),
      orderers:
        ofOrderer && !isListed ? addresses(root, "OrdererAddresses") : addresses(ofOrderer, "Endpoints"),
      consenters: consentersOfOrganization(root, id).filter(isEndpoint),
      tlsCas: tlsCasOf(config),
    };
    if (!mspId.safeParse(id).success)
      throw new InvalidFileError(`${JSON.stringify(id)} is an invalid MSP ID`);
    return found;
  });
}

/** Returns what a channel now has for these organisations, and the file that describes them lacks. */
export function outdatedParts(known: readonly ForeignNodes[], root: common.ConfigGroup): string[] {
  return membersOf(root, {}).flatMap((now) => {
    const was = known.find((one) => one.mspId === now.mspId);
    if (!was) return [];
    const trusted = certificatesIn(was.tlsCas).map(keyFingerprint);
    const hasNewCa = certificatesIn(now.tlsCas).some(
      (one) => one !== "" && !trusted.includes(keyFingerprint(one)),
    );
    const added = [...now.peers, ...now.orderers].filter(
      (one) => ![...was.peers, ...was.orderers].includes(one),
    );
    return [...(hasNewCa ? ["a TLS CA"] : []), ...added.slice(0, 5)].map((part) => `${part} of ${now.mspId}`);
  });
}
