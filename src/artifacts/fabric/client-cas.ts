import { verify, X509Certificate } from "node:crypto";
import { resolve } from "node:path";
import { AsnConvert } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import type { FabricSettings } from "../../config/fabric/schema.js";
import { type Finding, fileFinding, formatPath, type Path } from "../../config/findings.js";
import { FileError } from "../../files/file-error.js";
import { type ClientCas, crlLimits, serialsInCrl } from "../../protocols/fabric/blocks/index.js";
import { fingerprintOf, summarize } from "../../protocols/formats/certificate-summary.js";
import { caServerName, clientCasOf } from "../../topology/fabric/changes/pki/client-cas.js";
import { domainOf } from "../../topology/fabric/changes/pki/issued.js";
import { everyOrganization } from "../../topology/fabric/plan/organizations.js";
import type { CaServer, IntermediateCa } from "../../topology/fabric/plan/types.js";
import { readPemFile } from "../pem-file.js";
import type { PackageReader } from "../reader.js";

/** An invalid file of a client CA. The message is that of the finding. */
class InvalidFile extends Error {}

const expected = {
  certificateFile: "a PEM root CA with its intermediate CAs, each with a Subject Key Identifier",
  crlFile: "PEM CRLs of the CAs in certificateFile, each with an Authority Key Identifier",
  tlsCaFile: "PEM certificates",
};

/** Reads the organisations' client CAs and intermediate CAs. An MSP that Fabric cannot set up would lock the organisation out. */
export const clientCaFiles: PackageReader = {
  async read({ fabric }, directory) {
    const files = new CaFiles(directory);
    const clientCas: Record<string, ClientCas> = {};
    const caServers: Record<string, CaServer[]> = {};
    for (const [organization, settings] of Object.entries(fabric?.organizations ?? {})) {
      const { cas, servers } = readClientCas(organization, settings.clientCas, files);
      if (cas) clientCas[organization] = cas;
      if (servers.length > 0) caServers[organization] = servers;
    }
    const intermediateCas = fabric ? readIntermediateCas(fabric, clientCas, files) : {};
    return { packages: { clientCas, caServers, intermediateCas }, findings: files.findings };
  },
};

/** Reads the CRLs of one organisation's client CAs, whatever is wrong with other files. */
export async function readClientCrls(
  organization: string,
  entries: FabricSettings["organizations"][string]["clientCas"],
  directory: string,
): Promise<{ readonly crls: readonly string[]; readonly findings: readonly Finding[] }> {
  const files = new CaFiles(directory);
  const { cas } = readClientCas(organization, entries, files);
  return { crls: cas?.crls ?? [], findings: files.findings };
}

/** Parses the CA files of one stack, and collects a finding for each invalid one. */
class CaFiles {
  readonly findings: Finding[] = [];
  /** The CAs of the files so far. */
  readonly known = new Set<string>();
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** @param setting the setting that names the file, what it allows, and the section of its guide */
  parse<T>(
    file: string,
    setting: { readonly path: Path; readonly allowed: string; readonly guide: string },
    parse: (text: string) => T,
  ): T | undefined {
    const text = readPemFile(
      resolve(this.#directory, file),
      setting.path.at(-1) === "crlFile" ? "crl" : "x509",
    );
    if (text instanceof FileError) {
      this.findings.push({ ...fileFinding(formatPath(setting.path), text), found: file });
      return undefined;
    }
    try {
      return parse(text);
    } catch (error) {
      this.findings.push({
        path: formatPath(setting.path),
        rule: "malformed",
        severity: "error",
        message: error instanceof InvalidFile ? error.message : "the file cannot be decoded",
        found: file,
        allowed: setting.allowed,
        remedy: `correct the path or the file (${setting.guide})`,
      });
      return undefined;
    }
  }
}

function readClientCas(
  organization: string,
  entries: FabricSettings["organizations"][string]["clientCas"],
  files: CaFiles,
) {
  const own: X509Certificate[] = [];
  const crls: string[] = [];
  const servers: CaServer[] = [];
  for (const [index, entry] of entries.entries()) {
    const read = <T>(key: keyof typeof expected, parse: (text: string) => T) => {
      const file = entry[key];
      const path = ["fabric", "organizations", organization, "clientCas", index, key];
      const guide = "docs/guides/applications.md#trust-your-own-ca";
      return file === undefined
        ? undefined
        : files.parse(file, { path, allowed: expected[key], guide }, parse);
    };
    const cas = read("certificateFile", (text) => parseCas(text, files.known));
    own.push(...(cas ?? []));
    crls.push(...((cas && read("crlFile", (text) => parseCrls(text, cas))) ?? []));
    const { url, caName } = entry;
    const tlsCas = (read("tlsCaFile", parseCertificates) ?? cas ?? []).map(String);
    if (url) servers.push({ name: caServerName(entry), url, ...(caName && { caName }), tlsCas });
  }
  if (own.length === 0) return { servers };
  const roots = own.filter((ca) => isIssuer(ca, ca));
  const intermediates = own.filter((ca) => !roots.includes(ca)).map(String);
  return { cas: { roots: roots.map(String), intermediates, crls }, servers };
}

function readIntermediateCas(
  fabric: FabricSettings,
  clientCas: Readonly<Record<string, ClientCas>>,
  files: CaFiles,
): Record<string, IntermediateCa> {
  const intermediateCas: Record<string, IntermediateCa> = {};
  const organizations = everyOrganization(fabric);
  const domains = organizations.map(({ domain }) => domain);
  for (const [entry, { certificateFile, key: privateKey }] of Object.entries(fabric.intermediateCas ?? {})) {
    const setting = {
      path: ["fabric", "intermediateCas", entry, "certificateFile"],
      allowed: "the PEM certificate of a P-256 CA, followed by its issuers up to the root",
      guide: "docs/guides/certificates.md#use-your-own-root",
    };
    files.parse(certificateFile, setting, (text) => {
      const chain = parseChain(text, domains, files.known);
      const { name, key } = summarize(chain[0] ?? "");
      if (name in intermediateCas) throw new InvalidFile(`another entry has the name ${name}`);
      if (Object.values(intermediateCas).some((other) => summarize(other.chain[0] ?? "").key === key))
        throw new InvalidFile("another entry has the same key");
      const owner = organizations.find(({ domain }) => domain === domainOf(name))?.name ?? "";
      const clientKeys = clientCasOf({ clientCas: clientCas[owner] }).map((pem) => summarize(pem).key);
      // Admins and nodes are restricted to the organisation's own CA only while its MSP has a second root.
      const shared = chain.map(summarize).find((one) => clientKeys.includes(one.key));
      if (shared)
        throw new InvalidFile(
          `${shared.name} is also in the clientCas of ${owner}, which must have another root`,
        );
      intermediateCas[name] = { entry, chain, ...(privateKey === undefined && { isExternal: true }) };
    });
  }
  return intermediateCas;
}

/** Returns the certificates of an identity CA and its issuers. @param known the keys of the client CAs */
function parseChain(text: string, domains: readonly string[], known: ReadonlySet<string>): string[] {
  const chain = parseCas(text, new Set());
  const [ca] = chain;
  if (!ca || chain.length < 2 || !chain.every((one, index) => isIssuer(chain[index + 1] ?? one, one)))
    throw new InvalidFile("each certificate must be followed by its issuer, and the last must be the root");
  const { name, key } = summarize(String(ca));
  if (!/^ca(-([2-9]|[1-9]\d+))?\./.test(name) || !domains.includes(domainOf(name)))
    throw new InvalidFile(
      `the common name is ${name}, but must be ca.DOMAIN or ca-GENERATION.DOMAIN of an organisation`,
    );
  if (keyTypeOf(ca) !== "prime256v1") throw new InvalidFile(`${name} has a key of type ${keyTypeOf(ca)}`);
  if (known.has(key)) throw new InvalidFile(`${name} is also a client CA`);
  for (const [below, one] of chain.entries()) {
    const { extensions } = AsnConvert.parse(one.raw, x509.Certificate).tbsCertificate;
    const [limits, usage] = [x509.id_ce_basicConstraints, x509.id_ce_keyUsage].map((id) =>
      extensionOf(extensions, id),
    );
    const subject = summarize(String(one)).name;
    if (
      ((limits && AsnConvert.parse(limits.extnValue, x509.BasicConstraints).pathLenConstraint) ?? below) <
      below
    )
      throw new InvalidFile(`the path length of ${subject} allows no CA at this depth`);
    if (one === ca && usage && !AsnConvert.parse(usage.extnValue, x509.KeyUsage).toJSON().includes("crlSign"))
      throw new InvalidFile(`${subject} may not sign CRLs`);
  }
  return chain.map(String);
}

/** Returns the content of each PEM block with this label. @throws InvalidFile if there is none */
function blocksOf(text: string, label: string): Buffer[] {
  if (text.includes("PRIVATE KEY"))
    throw new InvalidFile("the file holds a private key, which must stay with the CA");
  const blocks = [...text.matchAll(new RegExp(`-----BEGIN ${label}-----([^-]+)`, "g"))];
  if (blocks.length === 0) throw new InvalidFile(`the file has no BEGIN ${label} block`);
  return blocks.map(([, body = ""]) => Buffer.from(body, "base64"));
}

const parseCertificates = (text: string) =>
  blocksOf(text, "CERTIFICATE").map((der) => new X509Certificate(der));

const isIssuer = (ca: X509Certificate, other: X509Certificate) =>
  other.issuer === ca.subject && other.verify(ca.publicKey);

const extensionOf = (list: readonly x509.Extension[] | undefined, id: string) =>
  list?.find(({ extnID }) => extnID === id);

const keyTypeOf = ({ publicKey }: X509Certificate) =>
  publicKey.asymmetricKeyDetails?.namedCurve ?? publicKey.asymmetricKeyType ?? "unknown";

/** Returns a CA's Subject Key Identifier in hex. */
function keyIdOf(ca: X509Certificate): string | undefined {
  const { extensions } = AsnConvert.parse(ca.raw, x509.Certificate).tbsCertificate;
  const found = extensionOf(extensions, x509.id_ce_subjectKeyIdentifier);
  return found && Buffer.from(AsnConvert.parse(found.extnValue, x509.KeyIdentifier).buffer).toString("hex");
}

/** @param known the keys of the CAs that were read before. This function adds to it */
function parseCas(text: string, known: Set<string>): X509Certificate[] {
  const cas = parseCertificates(text);
  for (const ca of cas) {
    const name = ca.subject.replaceAll("\n", ", ");
    const key = fingerprintOf(ca.publicKey);
    if (!ca.ca) throw new InvalidFile(`${name} is not a CA`);
    if (keyIdOf(ca) === undefined) throw new InvalidFile(`${name} has no Subject Key Identifier`);
    if (!["rsa", "prime256v1", "secp384r1", "secp521r1"].includes(keyTypeOf(ca)))
      throw new InvalidFile(
        `${name} has a key of type ${keyTypeOf(ca)}; Fabric needs RSA, P-256, P-384 or P-521`,
      );
    if (ca.keyUsage?.every((usage) => ![x509.id_kp_serverAuth, x509.anyExtendedKeyUsage].includes(usage)))
      throw new InvalidFile(`${name} has an extended key usage without serverAuth, which Fabric rejects`);
    if (!cas.some((one) => isIssuer(one, ca)))
      throw new InvalidFile(`the issuer of ${name} is not in the file`);
    // Its clients could otherwise act for two organisations.
    if (known.has(key)) throw new InvalidFile(`${name} is listed twice in the stack`);
    known.add(key);
  }
  return cas;
}

/** Fabric ignores a CRL of another CA, and rejects every identity if it cannot decode a CRL's Authority Key Identifier. */
function parseCrls(text: string, cas: readonly X509Certificate[]): string[] {
  return blocksOf(text, "X509 CRL").map((der) => {
    const {
      tbsCertList,
      tbsCertListRaw = new ArrayBuffer(0),
      signature,
    } = AsnConvert.parse(der, x509.CertificateList, crlLimits);
    const [authority, second] = (tbsCertList.crlExtensions ?? []).filter(
      ({ extnID }) => extnID === x509.id_ce_authorityKeyIdentifier,
    );
    const parsed = authority && AsnConvert.parse(authority.extnValue, x509.AuthorityKeyIdentifier);
    const keyId = parsed?.keyIdentifier;
    if (!authority || !keyId) throw new InvalidFile("a CRL has no Authority Key Identifier");
    if (second || !Buffer.from(AsnConvert.serialize(parsed)).equals(Buffer.from(authority.extnValue.buffer)))
      throw new InvalidFile("a CRL's Authority Key Identifier is repeated, or is not in DER");
    const ca = cas.find((one) => keyIdOf(one) === Buffer.from(keyId.buffer).toString("hex"));
    const isSigned = (hash: string) =>
      ca && verify(hash, Buffer.from(tbsCertListRaw), ca.publicKey, Buffer.from(signature));
    if (!["sha256", "sha384", "sha512"].some(isSigned))
      throw new InvalidFile("a CRL is not signed by a CA in certificateFile");
    const pem = `-----BEGIN X509 CRL-----\n${der.toString("base64").replace(/.{1,64}/g, "$&\n")}-----END X509 CRL-----\n`;
    const serials = serialsInCrl(pem, String(ca)).map((serial) => BigInt(`0x${serial}`).toString(16));
    const revoked = cas.find(
      (one) => ca && isIssuer(ca, one) && serials.includes(summarize(String(one)).serial),
    );
    if (revoked)
      throw new InvalidFile(
        `a CRL revokes ${summarize(String(revoked)).name}, which is still in certificateFile`,
      );
    return pem;
  });
}
